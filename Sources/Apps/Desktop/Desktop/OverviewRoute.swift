import AppCore
import JSONDocuments
import MessageStore
import TandemSDK

/// Reads what the work list shows of several conversations, so that a desktop reloads in few requests.
struct OverviewRoute: Sendable {
    private struct ConversationOverview: APIModel {
        static let rules = [
            "messages": FieldRule(note: "The first page of /conversations/{id}/messages."),
            "names": FieldRule(note: "As from /conversations/{id}/names."),
            "customer": FieldRule(note: "As from /conversations/{id}/customer."),
            "parts": FieldRule(
                note:
                    "channel is as from /conversations/{id}/channel. unrecordedSegment is the id of your segment if no "
                    + "policy records its screens."),
        ]
        let id: String
        let messages: JSONValue
        let names: [String: [String: String]]?
        let customer: JSONValue?
        let notes: [Note]?
        let marks: ReadMarks?
        let parts: [String: JSONValue]
    }

    private static let conversationLimit = 20
    private static let messageLimit = 50

    private let parts: [OverviewPart]

    init(_ services: Services) {
        parts = services.providers(of: (any OverviewSource.Type).self).map { $0.overviewPart(services) }
    }

    var route: Route {
        Route(
            .get, "/conversation-overviews", "Read the newest messages, notes and customers of several conversations",
            access: .permission(.useDesktop),
            query: [
                .optional(
                    "ids", .text(1...65 * Self.conversationLimit),
                    "Up to \(Self.conversationLimit) conversation ids, separated by commas. A conversation or part that "
                        + "cannot be read is left out; its own route gives the reason.")
            ], handler: list)
    }

    @Sendable private func list(_ call: Call, _ user: Principal) async throws -> ItemList<ConversationOverview> {
        let ids = Set((call.query["ids"] ?? "").split(separator: ",").map(String.init))
        guard ids.count <= Self.conversationLimit, ids.allSatisfy(\.isIdentifier) else {
            throw Problem.malformed(
                "The query parameter 'ids' must list at most \(Self.conversationLimit) conversation ids.")
        }
        let services = call.services
        let items = await withTaskGroup(of: ConversationOverview?.self) { group in
            for id in ids { group.addTask { try? await overview(of: id, for: user, services) } }
            return await group.reduce(into: [ConversationOverview]()) { if let item = $1 { $0.append(item) } }
        }
        return ItemList(items.sorted { $0.id < $1.id })
    }

    /// Reading the messages with the user's own token is the access check, as in ``ConversationReader``.
    private func overview(
        of id: String, for user: Principal, _ services: Services
    ) async throws -> ConversationOverview {
        let cluster = services.cluster.client(for: user)
        let messages = try await cluster.document(.messages(conversation: id, after: 0, limit: Self.messageLimit))
        async let names = cluster.names(inConversation: id)
        async let customer = cluster.document(.customerOfConversation(id))
        let notes = user.has(.useNotes) ? try? await NoteStore(conversation: id, services: services).notes() : nil
        let marks = notes == nil ? nil : try? await ReadMarks.of(id, services)
        var added: [String: JSONValue] = [:]
        for part in parts { added[part.name] = try? await part.read(id, user) }
        return await ConversationOverview(
            id: id, messages: messages, names: try? names.byKind, customer: try? customer, notes: notes, marks: marks,
            parts: added)
    }
}

extension ConversationNames {
    fileprivate var byKind: [String: [String: String]] {
        ["agents": agents, "queues": queues, "skills": skills, "wrapUpCodes": wrapUpCodes]
    }
}

/// For JSON that another route describes.
extension JSONValue: SchemaLeaf {
    package static func describe(with probe: SchemaProbe) -> (Schema, Any) { (.anything, JSONValue.null) }
}
