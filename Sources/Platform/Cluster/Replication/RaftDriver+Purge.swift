internal import Consensus
internal import NodeLog
public import Primitives

/// What entities have forgotten is to be on no disk any more.
public struct PurgeOrder: Sendable, Equatable, WireValue {
    /// A later one has a higher number.
    public var number: UInt64
    /// What each group had committed when it was given: everything before that goes, but for the state.
    public var commits: [UInt64]

    public init(number: UInt64, commits: [UInt64]) { (self.number, self.commits) = (number, commits) }

    func commit(of group: ShardID) -> UInt64 { group.number < commits.count ? commits[Int(group.number)] : 0 }

    public func encode(into writer: inout ByteWriter) {
        writer.write(number)
        writer.writeCount(commits.count)
        for commit in commits { writer.writeVariable(commit) }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        number = try reader.read(UInt64.self)
        commits = []
        for _ in 0..<(try reader.readCount()) { commits.append(try reader.readVariable()) }
    }
}

/// How far a node is with an order.
struct Purge {
    let order: PurgeOrder
    /// The segment with which the log is to be gone; nil until the log goes on in another one.
    var segment: UInt32?
    /// What a snapshot has to cover of each group.
    var targets: [ShardID: UInt64] = [:]
    /// Groups whose older files are being removed, and those of which the newest snapshot is all that there is.
    var tidying: Set<ShardID> = []
    var tidy: Set<ShardID> = []
    var isUnderWay = false
    var isDone = false
}

/// Removing for good: the log goes on in a new file, each group has its state stored anew and lets go of all older files, and then
/// of the log's. Until then everything is as safe as ever; afterwards there is one snapshot of each group where there were two.
extension RaftDriver {
    func purge(_ order: PurgeOrder, _ answer: (Bool) -> Void) {
        guard snapshotStorage != nil else { return answer(true) }
        if purge.map({ $0.order.number < order.number }) ?? true { purge = Purge(order: order) }
        // A later one removes more.
        answer(purge.map { $0.order.number >= order.number && $0.isDone } ?? false)
    }

    /// Ticks between two looks at how far it is.
    private static let purgeTicks: UInt64 = 5

    /// The next step, where none is under way.
    func tickPurge() {
        guard ticks % Self.purgeTicks == 0, let current = purge, !current.isDone, !current.isUnderWay else { return }
        let (give, number) = (give, current.order.number)
        guard let segment = current.segment else {
            // What comes later of before would stand in the new file.
            guard groups.allSatisfy({ $0.map { $0.told >= current.order.commit(of: $0.shard) } ?? true }) else {
                return
            }
            purge?.isUnderWay = true
            return writer.turnOver { give(.turnedOver(number, $0)) }
        }
        let left = groups.compactMap(\.self).filter { !current.tidy.contains($0.shard) }
        for group in left { tidy(group) }
        guard left.isEmpty else { return }
        purge?.isUnderWay = true
        writer.purge(through: segment) { give(.purged(number, $0)) }
    }

    func turnedOver(_ number: UInt64, _ segment: UInt32?) {
        guard purge?.order.number == number else { return }
        purge?.isUnderWay = false
        purge?.segment = segment
        guard segment != nil else { return }
        // What is in the old files, committed or not, has to be behind a snapshot.
        for case .some(let group) in groups { purge?.targets[group.shard] = group.raft.status.last.index }
    }

    private func tidy(_ group: ReplicaGroup) {
        guard let order = purge?.order else { return }
        // What another leader has cut off since then is never told.
        let target = max(
            order.commit(of: group.shard), min(purge?.targets[group.shard] ?? 0, group.raft.status.last.index))
        guard group.snapshots.index >= target else {
            if group.told >= target { queueSnapshot(group) }
            return
        }
        guard group.snapshots.isIdle, purge?.tidying.insert(group.shard).inserted ?? false else { return }
        let (give, shard, index) = (give, group.shard, group.snapshots.index)
        snapshotStorage?.run { files in
            // What a failing disk keeps is tried again.
            give(.tidied(order.number, shard, index, (try? files.purge(group: shard.number)) != nil))
        }
    }

    /// - Parameter index: what the newest snapshot covers, which is now the only one; unless it could not be read.
    func tidied(_ number: UInt64, _ shard: ShardID, _ index: UInt64, _ isTidy: Bool) {
        guard groups[Int(shard.number)] != nil else { return }
        if isTidy, index > 0 { add(.floor(group: shard.number, index: index)) }
        if !isTidy { doubt(index, of: shard) }
        guard purge?.order.number == number else { return }
        purge?.tidying.remove(shard)
        if isTidy { purge?.tidy.insert(shard) }
    }

    func purged(_ number: UInt64, _ isClean: Bool) {
        guard purge?.order.number == number else { return }
        purge?.isUnderWay = false
        purge?.isDone = isClean
        // A group may need more of the log than it did: its next snapshot lets go of that.
        if !isClean { purge?.tidy = [] }
    }
}
