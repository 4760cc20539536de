import ContactCentre
internal import JSONDocuments
import Routing

/// The customer of a conversation. Agents have no access to `/customers`: they reach customers only through these
/// routes.
extension CustomerRoutes {
    private static let conversation = "\(Route.base)/conversations/{id}"

    static let ofConversation: [Route] = [
        Route(
            method: "GET", template: "\(conversation)/customer", summary: "Read the customer of a conversation",
            roles: roles + [.agent],
            query: [
                .init(name: "merged", schema: .choice(["true", "false"]), note: "False: the primary record alone.")
            ],
            isConditional: true,
            answers: [
                .init(
                    status: 200, note: "Includes merged customers; 404 without a customer that you may see.",
                    schema: .customerView)
            ],
            handler: readCustomer),
        Route(
            method: "GET", template: "\(conversation)/journey",
            summary: "Read the journey of a conversation's customer, newest first", roles: roles + [.agent],
            query: journeyQuery, answers: [.init(status: 200, note: journeyPageNote, schema: .conversationJourney)],
            handler: UnreadableItems.namingGaps(readJourney)),
        Route(
            method: "GET", template: "\(conversation)/customer-matches",
            summary: "Find customers to whom a conversation can be linked", roles: roles + [.agent],
            query: identifierQuery, queryRule: oneIdentifier,
            answers: [
                .init(status: 200, note: "The customers who have exactly this identifier.", schema: .customerMatches)
            ],
            handler: readMatches),
    ]

    /// Nil if the conversation is anonymous, or its customer was erased or is hidden from the caller.
    static func group(
        _ access: ConversationAccess, _ request: APIRequest, _ services: APIServices
    ) async throws -> CustomerGroup? {
        let work = access.conversation.view.work
        guard let id = work.identification.customer, let group = try await CustomerGroup(of: id, services.system) else {
            return nil
        }
        guard work.isUnverified else { return group }
        return try await access.customers(request, services).sees(group.primary) ? group : nil
    }

    private static func readCustomer(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        guard let group = try await group(ConversationAccess(request, services), request, services) else {
            throw Problem.notFound("customer linked to this conversation")
        }
        try await services.accesses.note(.read, of: group.members.map(\.id), by: request, services)
        guard request.query["merged"] == "false" else {
            return APIAnswer(200, CustomerBody.view(group.whole, at: services.now))
        }
        return APIAnswer(200, CustomerBody.view(group.primary, at: services.now)).tagged(group.primary.revision)
    }

    private static func readJourney(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let began = services.now
        let access = try await ConversationAccess(request, services)
        guard !access.isLookUp || request.principal.agentRights.readsHistory else {
            throw Problem.forbidden("Only this conversation was shared with you, and not its customer's journey")
        }
        let members = try await group(access, request, services)?.members ?? []
        let page = try await journey(
            of: members, access.customers(request, services), handling: access.conversation.view.id, asOf: began,
            request, services)
        let names = DisplayNames(of: page.events).body(try await services.rules(), for: request.principal)
        return APIAnswer(
            200,
            .fields([
                "items": .list(page.events.map(JourneyBody.view)), "nextCursor": page.next.map { .text($0.text) },
                "asOf": .time(began), "names": names,
            ]))
    }

    /// Returns the customers to whom the caller may link the conversation in the path.
    static func linkingAccess(_ request: APIRequest, _ services: APIServices) async throws -> CustomerAccess {
        let access = try await ConversationAccess(request, services)
        // Otherwise one past conversation would let an agent look up any customer for ever.
        if access.agent != nil, try await access.slots(services).isEmpty {
            throw Problem.forbidden("An agent can look for the customer only until the conversation is wrapped up")
        }
        return try await access.customers(request, services)
    }

    private static func readMatches(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        var matches: [CustomerView] = []
        for holder in try await holders(request, linkingAccess(request, services), services) {
            guard let group = try await CustomerGroup(of: holder.id, services.system),
                !matches.contains(where: { $0.id == group.whole.id })
            else { continue }
            try await services.accesses.note(.found, of: group.members.map(\.id), by: request, services)
            matches.append(group.whole)
        }
        return APIAnswer(200, ["items": .list(matches.map(CustomerBody.match))])
    }
}
