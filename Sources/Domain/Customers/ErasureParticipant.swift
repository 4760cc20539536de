public import Primitives

/// A system outside the cluster that stores customers' data, and whose confirmation every erasure waits for.
public struct ErasureParticipant: Sendable, Equatable, WireValue {  // wire: since=24
    public static let limit = 16
    /// The id under which every release of the applications registers.
    package static let applications = "tandem-apps"

    public let id: String
    /// The subject of the token that registered it. Only this subject can confirm.
    public let owner: String
    /// The numbers of the erasures that the cluster has purged and the participant has not confirmed, oldest first.
    public internal(set) var unconfirmed: [UInt64] = []  // wire: limit=ErasureState.pendingLimit
}
