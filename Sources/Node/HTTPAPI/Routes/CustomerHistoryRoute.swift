import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// The other conversations and work items of a conversation's customer.
enum CustomerHistoryRoute {
    /// The index is ordered by id, so a page reads all of a customer's conversations, up to this many.
    private static let scanLimit = 5_000
    private static let batch = 500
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
            .required("isComplete", .flag, "False if some are unreadable, or there are more than \(scanLimit)."),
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
        var (views, isComplete) = try await conversations(of: members, for: request.principal, services)
        views.removeAll { $0.id == access.conversation.view.id }
        views.sort {
            ($0.ended == nil ? 1 : 0, $0.created, $0.id.key) > ($1.ended == nil ? 1 : 0, $1.created, $1.id.key)
        }
        let paging = Paging(request, standardLimit: 20)
        let start = paging.after.flatMap { Int($0) } ?? 0
        var bodies: [ConversationBody] = []
        var items: [JSONValue] = []
        for view in views.dropFirst(start).prefix(paging.limit) {
            let body = try await ConversationRoutes.body(of: view, services)
            bodies.append(body)
            items.append(
                .fields(["conversation": body.body, "preview": try await preview(of: view, request, services)]))
        }
        let end = start + items.count
        return APIAnswer(
            200,
            .fields([
                "items": .list(items), "nextCursor": end < views.count ? .text(String(end)) : nil,
                "asOf": .time(began), "total": .integer(Int64(views.count)), "isComplete": .flag(isComplete),
                "names": DisplayNames(of: bodies).body(try await services.rules(), for: request.principal),
            ]))
    }

    private static func conversations(
        of customers: [CustomerID], for principal: Principal, _ services: APIServices
    ) async throws -> (views: [ConversationView], isComplete: Bool) {
        guard !customers.isEmpty else { return ([], true) }
        var query = IndexQuery()
        query.require(anyOf: [.open, .ended])
        query.require(anyOf: customers.map(IndexTerm.customer))
        if let divisions = principal.divisions { query.require(anyOf: divisions.union([""]).map(IndexTerm.division)) }
        let directory = ConversationDirectory(system: services.system)
        var views: [ConversationView] = []
        var isReadable = true
        var last: ConversationID?
        for _ in 0..<scanLimit / batch {
            let candidates = try await directory.candidates(matching: query, limit: batch, after: last)
            isReadable = isReadable && candidates.allSatisfy { $0.view != nil }
            views += candidates.compactMap(\.view).filter {
                $0.work.identification.customer.map(customers.contains) == true
                    && principal.sees(division: $0.work.division)
            }
            if candidates.count < batch { return (views, isReadable) }
            last = candidates.last.map { ConversationID($0.key) }
        }
        return (views, false)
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
