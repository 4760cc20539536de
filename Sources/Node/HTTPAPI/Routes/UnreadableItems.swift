import Cluster
internal import JSONDocuments
import Synchronization

/// Collects the ids that a page leaves out because no replica can read their entities.
final class UnreadableItems: Sendable {
    static let field = Schema.Field.optional(
        "unreadable", .list(.text(1...512)), "The ids that are left out because their stored data is damaged.")

    static let gapsField = Schema.Field.optional(
        "unreadable", .list(.text(1...512)), "The lost files or messages that this response may lack entries from.")

    /// Returns a handler that adds ``gapsField`` to its JSON object if it has read an archive with gaps.
    static func namingGaps(_ handler: @escaping Route.Handler) -> Route.Handler {
        { request, services in
            let read = try await ArchiveGaps.collect { try await handler(request, services) }
            guard !read.gaps.isEmpty, case .json(let body) = read.value.content, let members = body.members else {
                return read.value
            }
            var answer = read.value
            let names = read.gaps.map(\.name).sorted().map(JSONValue.text)
            answer.content = .json(.object(members + [.init(gapsField.name, .list(names))]))
            return answer
        }
    }

    private let ids = Mutex<Set<String>>([])
    private let isStrict: Bool

    /// - Parameter isStrict: whether an unreadable item fails the request instead.
    init(isStrict: Bool) { self.isStrict = isStrict }

    /// - Parameter lookUps: the query parameters with which a request fails instead. Their callers conclude from an
    ///   absent item that it does not exist.
    convenience init(_ request: APIRequest, failingWith lookUps: [String] = ["externalId", "customer"]) {
        self.init(isStrict: lookUps.contains { request.query[$0] != nil })
    }

    /// The value of ``field``.
    var json: JSONValue? { ids.withLock { $0.isEmpty ? nil : JSONValue.list($0.sorted().map(JSONValue.text)) } }

    func add(_ id: String) throws {
        guard !isStrict else { throw CallError.notExecuted(.unreadable) }
        ids.withLock { _ = $0.insert(id) }
    }

    /// Returns nil for an unreadable item, and notes its id.
    func read<Item>(_ id: String, _ body: () async throws -> Item?) async throws -> Item? {
        do { return try await body() } catch CallError.notExecuted(.unreadable) { try add(id) }
        return nil
    }
}
