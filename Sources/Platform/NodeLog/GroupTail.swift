/// The writer's state for a group: enough to validate and frame the next items, and to know when a segment can be
/// freed.
struct GroupTail: Sendable {
    var state = GroupState()
    var terms = TermIndex()
    /// The segment with the newest state record of the group.
    var stateSegment: UInt32 = 0
    /// Its block in the votes file; `nil` before the first vote.
    var voteBlock: Int?
    var voteSequence: UInt64 = 0
}
