import JSONDocuments
import TandemSDK

/// A document in a search by name.
package struct DocumentName: APIModel {
    package static let rules = ["detail": FieldRule(note: "A second name, such as a user's username.")]

    let id: String
    let name: String
    let detail: String?

    /// A document without a name is known by its id.
    package init(id: String, name: String?, detail: String? = nil) {
        self.id = id
        self.name = name ?? id
        self.detail = detail
    }
}

/// The names of the configuration documents of both planes, which the web app's search matches in the browser.
struct NameRoutes: Sendable {
    struct KindNames: APIModel {
        static let rules = [
            "isComplete": FieldRule(note: "False if the kind has over \(nameLimit) documents, or cannot be read now.")
        ]

        let kind: String
        let names: [DocumentName]
        let isComplete: Bool
    }

    struct DocumentNameList: APIModel {
        let items: [KindNames]
    }

    private struct Named: Decodable, Sendable {
        let id: String
        let name: String?
    }

    private static let nameLimit = 20_000
    private static let clusterTimeLimit = Duration.seconds(10)
    private static let clusterKinds: [DocumentKind] = [
        .queues, .agents, .skills, .groups, .wrapUpCodes, .schedules, .serviceLines, .treatments, .worktypes, .workbins,
        .rulesSchemas, .decisionTables, .eventTypes,
    ]

    let kinds: [any BatchKind]

    var route: Route {
        Route(
            .get, "/configuration-names", "List the names of the configuration documents that you may read",
            access: .signedIn,
            query: [.optional("kinds", .text(1...4_000), "Only these kinds, separated by commas.")]
        ) { call, user -> DocumentNameList in
            let wanted = call.query["kinds"].map { Set($0.split(separator: ",").map(String.init)) }
            let services = call.services
            async let ofCluster = Self.clusterNames(
                Self.clusterKinds.filter { wanted?.contains($0.rawValue) ?? true }, for: user, services)
            var items: [KindNames] = []
            for store in kinds where user.has(store.permissions.read) {
                let id = store.kindID
                guard wanted?.contains(id) ?? true else { continue }
                let names = try await store.names(limit: Self.nameLimit + 1, for: user)
                items.append(Self.limited(names, of: id))
            }
            items += await ofCluster
            return DocumentNameList(items: items.sorted { $0.kind < $1.kind })
        }
    }

    private static func limited(_ names: [DocumentName], of kind: String) -> KindNames {
        KindNames(kind: kind, names: Array(names.prefix(nameLimit)), isComplete: names.count <= nameLimit)
    }

    /// The cluster checks the user's roles and divisions. Without it, the other names are still returned.
    private static func clusterNames(
        _ kinds: [DocumentKind], for user: Principal, _ services: Services
    ) async -> [KindNames] {
        let cluster = services.cluster.client(for: user)
        return await withTaskGroup(of: KindNames?.self) { group in
            for kind in kinds {
                group.addTask {
                    let unread = KindNames(kind: kind.rawValue, names: [], isComplete: false)
                    do {
                        let names = try await withTimeLimit(clusterTimeLimit) { try await read(kind, from: cluster) }
                        return names.map { limited($0, of: kind.rawValue) } ?? unread
                    } catch let error as TandemError where error.status == 403 {
                        return nil
                    } catch {
                        services.failures.report("the cluster's names cannot be read", error)
                        return unread
                    }
                }
            }
            var items: [KindNames] = []
            for await case let names? in group { items.append(names) }
            return items
        }
    }

    private static func read(_ kind: DocumentKind, from cluster: TandemClient) async throws -> [DocumentName] {
        var names: [DocumentName] = []
        var cursor: String?
        repeat {
            // The export of a table has all its rows. For agents it is cheaper than the list, which has their state.
            if kind == .decisionTables {
                let page = try await cluster.configurations(kind, after: cursor, as: Named.self)
                names += page.items.map { DocumentName(id: $0.id, name: $0.name) }
                cursor = page.nextCursor
            } else {
                let page = try await cluster.exportedDocuments(kind: kind.rawValue, after: cursor)
                names += page.items.map { DocumentName(id: $0.string(at: "id") ?? "", name: $0.string(at: "name")) }
                cursor = page.nextCursor
            }
        } while cursor != nil && names.count <= nameLimit
        return names
    }
}
