import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// Creates and edits the customer of a conversation. Only these routes let an agent change a customer's record.
enum CustomerCardRoutes {
    private static let path = "\(Route.base)/conversations/{id}/customer"
    private static let roles = CustomerRoutes.roles + [.agent]
    /// The segment and the divisions decide about routing and access, and consents have their own routes.
    private static let fields: [Schema.Field] = {
        guard case .object(let all) = Schema.customer.unwrapped else { return [] }
        return all.filter { !["segment", "divisions", "consents"].contains($0.name) }
    }()
    private static let newCustomer = Schema.object(
        "NewCardCustomer",
        fields + [
            .optional("replaces", .identifier, "Corrects a verified link: the customer who is linked by mistake.")
        ])
    private static let change = Schema.object(
        "CardCustomerChange",
        fields + [.optional("customer", .identifier, "Refuses the change if another customer is linked by now.")])

    static let routes: [Route] = [
        Route(
            method: "POST", template: path, summary: "Create a customer and link the conversation to it", roles: roles,
            body: .json(newCustomer),
            answers: [.init(status: 201, note: "Created in the conversation's division.", schema: .customerView)],
            handler: create),
        Route(
            method: "PATCH", template: path, summary: "Change the verified customer of a conversation", roles: roles,
            body: .json(change), isConditional: true,
            answers: [.init(status: 200, note: "The primary record. Lists are replaced whole.", schema: .customerView)],
            handler: edit),
    ]

    private static func create(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let access = try await ConversationAccess(request, services)
        try services.require(.v25, for: "creating the customer of a conversation")
        try await access.requireCustomerEditing(request, services)
        try await CustomerLinkRoutes.checkCorrection(access, request, services)
        let work = access.conversation.view.work
        guard work.erasedAt == nil else { throw Problem.conflict("The conversation was erased with its customer") }
        let country = try await services.rules().country()
        let (profile, identifiers) = try CustomerBody.read(request.body, country: country, at: services.now)
        guard profile.name != nil || !identifiers.isEmpty else {
            throw Problem.invalid("/name", "is required for a customer without an address or number")
        }
        let id = CustomerRoutes.newID(for: request)
        if let linked = work.verifiedCustomer, linked != id, linked.key != request.body["replaces"]?.text {
            throw Problem.conflict("The conversation belongs to another customer")
        }
        try await refuseDuplicates(identifiers, of: [id], access, request, services)
        try await services.accesses.note(.created, of: [id], by: request, services)
        let view = try await CustomerRoutes.create(
            id, in: work.division.isEmpty ? [] : [work.division], country: country, request, services)
        _ = try await CustomerLinkRoutes.link(access.conversation.view, to: id, request, services)
        return APIAnswer(201, CustomerBody.view(view, at: services.now))
            .warningOfAssumedNumbers(in: request, country: country)
    }

    private static func edit(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let access = try await ConversationAccess(request, services)
        try await access.requireCustomerEditing(request, services)
        guard !access.conversation.view.work.isUnverified else {
            throw Problem.conflict("The link is unverified. Confirm who the customer is before you change the record")
        }
        let country = try await services.rules().country()
        return try await CustomerRoutes.change(request, services) {
            guard let group = try await CustomerRoutes.group(access, request, services) else {
                throw Problem.notFound("customer linked to this conversation")
            }
            let record = group.primary
            guard request.body["customer"]?.text ?? record.id.key == record.id.key else {
                throw Problem.conflict("The conversation belongs to another customer now. Nothing changed")
            }
            let added = try CustomerBody.read(request.body, over: record, country: country, at: services.now)
                .identifiers.filter { !record.identifiers.contains($0) }
            try await refuseDuplicates(added, of: group.members.map(\.id), access, request, services)
            return record
        }
    }

    /// An identifier that two customers share matches neither, so the first one would no longer be recognised.
    private static func refuseDuplicates(
        _ identifiers: [CustomerIdentifier], of own: [CustomerID], _ access: ConversationAccess, _ request: APIRequest,
        _ services: APIServices
    ) async throws {
        let visible = try await access.customers(request, services)
        for identifier in identifiers {
            let holders = try await CustomerRoutes.holders(of: [identifier], visible, services)
            guard holders.contains(where: { !own.contains($0.id) }) else { continue }
            throw Problem.invalid(
                "/\(CustomerBody.list(of: identifier.kind))",
                "has \(identifier.value), which belongs to another customer. Link that customer instead")
        }
    }
}
