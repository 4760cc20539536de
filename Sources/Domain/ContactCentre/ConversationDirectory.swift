public import Cluster
public import Primitives
public import Routing

/// Lists conversations over all shards: keys first, then each conversation from its own log.
public struct ConversationDirectory: Sendable {
    private let system: TandemSystem

    public init(system: TandemSystem) { self.system = system }

    /// Returns candidates in the order of their ids; the caller checks that each one matches.
    /// - Returns: fewer than `limit` only at the end of the list.
    public func list(matching query: IndexQuery, limit: Int, after: ConversationID?) async throws -> [ConversationView]
    {
        let keys = try await system.node.keys(of: .conversation, matching: query, after: after?.key ?? "", limit: limit)
        var views: [String: ConversationView] = [:]
        try await withThrowingTaskGroup(of: ConversationView?.self) { group in
            for key in keys {
                group.addTask { try await system.conversation(ConversationID(key)).view() }
            }
            for try await case .some(let view) in group { views[view.id.key] = view }
        }
        return keys.compactMap { views[$0] }
    }
}
