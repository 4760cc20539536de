public import Foundation

/// A long-running task of the cluster: an erasure, or a change in the placement of shards.
public struct ClusterOperation: Decodable, Sendable {
    public let id: String
    /// `erasure`, `move`, `rebalance`, `drain` or `replace`.
    public let kind: String
    public let state: OperationState
    public let createdAt: Date
    public let endedAt: Date?
}
