internal import Primitives

/// The time that a suspected member has to refute the suspicion. It starts long, and shortens with each other node that
/// also suspects the member (Lifeguard, section IV-B).
struct Suspicion: Sendable, Hashable {
    /// The progress from the longest to the shortest timeout, in thousandths, indexed by the confirmations needed and
    /// received: `log(confirmations + 1) / log(needed + 1)`.
    private static let progress: [[Int64]] = [[1_000], [0, 1_000], [0, 631, 1_000]]

    private var began: Instant
    /// The nodes that suspect the member, in order of arrival. The first one started the suspicion.
    private(set) var accusers: [NodeID]
    /// The number of accusers after the first that shorten the timeout.
    let needed: Int
    let shortest: TimeSpan
    let longest: TimeSpan
    /// Whether the confirmation has already been reported to this node.
    var isConfirmed = false

    /// - Parameter members: the number of active members, including the suspect and this node.
    init(by accuser: NodeID, members: Int, settings: SwimSettings, at now: Instant) {
        began = now
        accusers = [accuser]
        needed = settings.isLifeguard ? min(2, max(0, members - 2)) : 0
        shortest = settings.shortestSuspicion(members: members)
        longest = shortest * settings.suspicionMaximum
    }

    var deadline: Instant {
        let confirmations = min(needed, accusers.count - 1)
        let saved = (longest.microseconds - shortest.microseconds) / 1_000 * Self.progress[needed][confirmations]
        return began + TimeSpan(microseconds: longest.microseconds - saved)
    }

    /// - Parameter own: this node, whose accusation is recorded however many others came first.
    /// - Returns: whether the accusation is new, and must be gossiped.
    mutating func confirm(by accuser: NodeID, own: NodeID) -> Bool {
        guard accusers.count < needed + 1 || accuser == own, !accusers.contains(accuser) else { return false }
        accusers.append(accuser)
        return true
    }

    /// Whether this node and enough others accuse it.
    func isConfirmed(for node: NodeID) -> Bool { accusers.contains(node) && accusers.count > needed }

    /// Extends the deadline by a time in which this node was paused, and could not receive a refutation.
    mutating func prolong(by span: TimeSpan) { began = began + span }
}
