import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// The other conversations and work items of a conversation's customer.
enum CustomerHistoryRoute {
    private static let scanLimit = 5_000
    private static let previewLength = 200
    private static let entry = Schema.object(
        "HistoryEntry",
        [
            .required("conversation", .conversation),
            .optional("preview", .anyText, "The first \(previewLength) characters of the latest message."),
        ])
    private static let page = Schema.adding(
        [
            .required("names", .conversationNames),
            .required("total", .integer(0...Int64(scanLimit)), "The number of entries on all pages."),
            .required(
                "isComplete", .flag, "False if some of this page are unreadable, or there are more than \(scanLimit)."),
        ], to: .page(entry), as: "CustomerHistory")

    static let route = Route(
        method: "GET", template: "\(Route.base)/conversations/{id}/history",
        summary: "List the customer's other conversations and work items: open ones, then the newest",
        roles: CustomerRoutes.readers + [.agent],
        query: [
            .init(name: "limit", schema: .integer(1...50), note: "Default: 20."),
            .init(name: "cursor", schema: .integer(0...Int64(scanLimit)), note: "The last page's nextCursor."),
        ],
        answers: [.init(status: 200, note: "Only those of your divisions. Empty without a customer.", schema: page)],
        handler: list)

    private static func list(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let began = services.now
        let access = try await ConversationAccess(request, services)
        guard access.agent == nil || request.principal.agentRights.readsHistory else {
            throw Problem.forbidden("You may not read customers' earlier conversations")
        }
        let members = try await CustomerRoutes.group(access, request, services)?.members.map(\.id) ?? []
        try await services.accesses.note(.conversations, of: members, by: request, services)
        let paging = Paging(request, standardLimit: 20)
        let start = paging.after.flatMap { Int($0) } ?? 0
        let end = min(start + paging.limit, scanLimit)
        let (keys, total) = try await keys(
            of: members, besides: access.conversation.view, limit: end, for: request.principal, services)
        let shown = Array(keys.dropFirst(start))
        let candidates = try await ConversationDirectory(system: services.system).read(shown)
        // The index has only hashes of the terms, and only the second in which an evicted conversation was created.
        let views = candidates.compactMap(\.view).filter { belongs($0, to: members, for: request.principal) }.sorted {
            ($0.ended == nil ? 1 : 0, $0.created, $0.id.key) > ($1.ended == nil ? 1 : 0, $1.created, $1.id.key)
        }
        let isComplete = total <= scanLimit && candidates.allSatisfy { $0.view != nil }
        var bodies: [ConversationBody] = []
        var items: [JSONValue] = []
        for view in views {
            let body = try await ConversationRoutes.body(of: view, services)
            bodies.append(body)
            items.append(
                .fields(["conversation": body.body, "preview": try await preview(of: view, request, services)]))
        }
        let listed = min(total, scanLimit)
        return APIAnswer(
            200,
            .fields([
                "items": .list(items), "nextCursor": end < listed ? .text(String(end)) : nil,
                "asOf": .time(began), "total": .integer(Int64(listed)), "isComplete": .flag(isComplete),
                "names": DisplayNames(of: bodies).body(try await services.rules(), for: request.principal),
            ]))
    }

    /// Returns the first keys of the history, and the number of its entries.
    private static func keys(
        of customers: [CustomerID], besides current: ConversationView, limit: Int, for principal: Principal,
        _ services: APIServices
    ) async throws -> (keys: [String], total: Int) {
        guard !customers.isEmpty else { return ([], 0) }
        var query = IndexQuery()
        query.require(anyOf: [.open, .ended])
        query.require(anyOf: customers.map(IndexTerm.customer))
        if let divisions = principal.divisions { query.require(anyOf: divisions.union([""]).map(IndexTerm.division)) }
        let directory = ConversationDirectory(system: services.system)
        let (keys, total) = try await directory.newestKeys(matching: query, limit: limit + 1)
        let own = belongs(current, to: customers, for: principal) ? 1 : 0
        return (Array(keys.filter { $0 != current.id.key }.prefix(limit)), max(0, total - own))
    }

    private static func belongs(_ view: ConversationView, to customers: [CustomerID], for principal: Principal) -> Bool
    {
        view.work.identification.customer.map(customers.contains) == true
            && principal.sees(division: view.work.division)
    }

    private static func preview(
        of view: ConversationView, _ request: APIRequest, _ services: APIServices
    ) async throws -> JSONValue? {
        guard view.transcript != nil, let customer = view.work.identification.customer else { return nil }
        try await services.accesses.note(.messages, of: [customer], by: request, services)
        var budget = TranscriptReader.Budget(messages: 1, bytes: 1)
        let page = try await TranscriptReader(view, services.node).page(from: .start, in: &budget)
        return MessageBody.views(page.messages, in: view).first?["text"]?.text.map {
            .text(String($0.unicodeScalars.prefix(previewLength)))
        }
    }
}
