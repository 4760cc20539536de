import AppCore
import JSONDocuments

/// The users of a document, the broken documents, and the fields that refer.
enum ReferenceRoutes {
    struct DocumentUser: APIModel {
        static let rules = [
            "singular": FieldRule(note: "Its kind in words."), "link": FieldRule(note: "Its page in the web app."),
            "pointers": FieldRule(note: "The first places where it names the document."),
            "preventsDeletion": FieldRule(note: "Whether a deletion without force is refused for it."),
        ]

        let kind: String
        let id: String
        let name: String
        let singular: String
        let link: String
        let pointers: [String]
        let preventsDeletion: Bool
    }

    struct DocumentUse: APIModel {
        static let rules = [
            "usedBy": FieldRule(note: "The first 200 users that you may read."),
            "count": FieldRule(note: "All users."), "hidden": FieldRule(note: "The users that you may not read."),
            "preventsDeletion": FieldRule(note: "Whether a deletion without force is refused."),
            "canBeUsed": FieldRule(note: "Whether any field can name a document of its kind."),
            "causes": FieldRule(note: "Why the document itself is broken, in sentences."),
        ]

        let usedBy: [DocumentUser]
        let count: Int
        let hidden: Int
        let canBeUsed: Bool
        let preventsDeletion: Bool
        let causes: [String]
    }

    struct ReferringField: APIModel {
        static let rules = [
            "path": FieldRule(note: "A star stands for the items of a list."),
            "target": FieldRule(note: "The kind that it names."),
        ]

        let kind: String
        let path: String
        let target: String
    }

    private static let userLimit = 200
    private static let pointerLimit = 10
    /// The most broken documents that one request looks at.
    private static let scanLimit = 5_000

    static let routes = [
        Route(
            .get, "/references", "List the documents that use one", access: .signedIn,
            query: [.required("kind", .identifier), .required("id", .identifier)], handler: use),
        Route(
            .get, "/broken-documents", "List the broken documents that you may read", access: .signedIn,
            query: [.optional("kind", .identifier)] + Route.paging, handler: broken),
        Route(.get, "/reference-fields", "List the fields that name other documents", access: .signedIn) {
            (call: Call, _: Principal) in
            ItemList(
                ReferenceGraph(call.services).sources.flatMap { source in
                    source.referenceFields.map {
                        ReferringField(kind: source.kind.id, path: $0.path, target: $0.target)
                    }
                })
        },
    ]

    /// A document that does not exist and one that the user may not read both have no users.
    @Sendable private static func use(_ call: Call, _ user: Principal) async throws -> DocumentUse {
        let inspection = Inspection(call.services)
        let graph = inspection.graph
        guard let document = try await graph.outline("\(call.query["kind"] ?? "")/\(call.query["id"] ?? "")"),
            graph.allows(user, toRead: document)
        else {
            return DocumentUse(usedBy: [], count: 0, hidden: 0, canBeUsed: false, preventsDeletion: false, causes: [])
        }
        let users = try await graph.users(of: [document.name], includesCluster: true, includesMembers: true)
        let prevents = { ChangeCheck.preventsDeletion($0, of: document.kind) }
        let visible = users.filter { graph.allows(user, toRead: $0) }
        let first = (visible.filter(prevents) + visible.filter { !prevents($0) }).prefix(userLimit)
        let listed = try await namingProfiles(Array(first), graph).map {
            DocumentUser(
                kind: $0.kind, id: $0.id, name: $0.title ?? $0.id, singular: graph.singular($0.kind),
                link: DocumentPage.path($0.kind, $0.id), pointers: $0.references.prefix(pointerLimit).map(\.pointer),
                preventsDeletion: prevents($0))
        }
        let faults = graph.source(document.kind) is ClusterKind ? [] : try await inspection.lastingFaults(of: document)
        return DocumentUse(
            usedBy: listed, count: users.count, hidden: users.count - visible.count,
            canBeUsed: !users.isEmpty
                || graph.sources.flatMap(\.referenceFields).contains { $0.target == document.kind },
            preventsDeletion: users.contains(where: prevents), causes: faults.map(\.sentence))
    }

    /// A staff profile has no name of its own, and shares the id of its user.
    private static func namingProfiles(
        _ documents: [DocumentOutline], _ graph: ReferenceGraph
    ) async throws -> [DocumentOutline] {
        let profiles = documents.indices.filter { documents[$0].kind == "staff-profiles" }
        let users = try await graph.outlines(profiles.map { "users/\(documents[$0].id)" })
        var named = documents
        for index in profiles { named[index].title = users.first { $0.id == named[index].id }?.title }
        return named
    }

    @Sendable private static func broken(_ call: Call, _ user: Principal) async throws -> ItemList<BrokenDocument> {
        let graph = ReferenceGraph(call.services)
        let stored = try await BreakageStore(database: call.services.database).broken(
            startingWith: call.query["kind"].map { $0 + "/" } ?? "", after: call.query["cursor"] ?? "", limit: scanLimit
        )
        let causes = Dictionary(stored) { first, _ in first }
        let visible = try await graph.outlines(stored.map(\.name)).filter { graph.allows(user, toRead: $0) }
        let items = visible.prefix(call.limit + 1).map { BrokenDocument($0, causes: causes[$0.name] ?? [], graph) }
        return ItemList(items, limit: call.limit) { "\($0.kind)/\($0.id)" }
    }
}
