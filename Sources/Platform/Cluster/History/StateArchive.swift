internal import NodeLog
internal import Primitives

/// The replicated index of one archive series with the states of evicted entities.
///
/// Entries are numbered from 1. Parts end at the same entry on every replica, so replicas can copy files.
struct StateArchive: WireValue {  // wire: since=25
    var deletedParts: UInt64 = 0
    var completed: [ShardHistory.Part] = []  // wire: limit=100000000
    var current: ShardHistory.Part = ShardHistory.Part(lastEntry: 0, liveCount: 0)
    /// The sealed states of the current part.
    var states: [[UInt8]] = []  // wire: limit=1000000
}

extension StateArchive {
    /// Returns the numbers of the completed parts.
    func parts(in series: ArchiveSeries) -> Range<UInt64> {
        let first = series.firstPart + deletedParts
        return first..<first + UInt64(completed.count)
    }

    /// The entries of the current part. They have no owner, so no file names an entity.
    var currentEntries: [ArchivedEntry] {
        let first = UInt64(current.lastEntry) + 1 &- UInt64(states.count)
        return states.enumerated().map { offset, state in
            ArchivedEntry(owner: "", place: ArchivePlace(time: 0, number: first &+ UInt64(offset)), content: state)
        }
    }

    /// Returns the completed part that has an entry, if there is one.
    func part(of entry: UInt32, in series: ArchiveSeries) -> UInt64? {
        completedIndex(of: entry).map { parts(in: series).lowerBound + UInt64($0) }
    }

    /// Returns the entry numbers of a completed part. Those of the oldest one include the deleted parts' numbers.
    func entries(of part: UInt64, in series: ArchiveSeries) -> ClosedRange<UInt64>? {
        guard parts(in: series).contains(part) else { return nil }
        let index = Int(part - parts(in: series).lowerBound)
        return (index > 0 ? UInt64(completed[index - 1].lastEntry) + 1 : 1)...UInt64(completed[index].lastEntry)
    }

    func estimatedBytes(partBytes: Int) -> Int { completed.count * partBytes + currentBytes }

    /// Adds an entry, and returns the current part if the entry completes it.
    mutating func add(_ sealedState: [UInt8], in series: ArchiveSeries, partBytes: Int) -> ArchivePart? {
        current.lastEntry += 1
        current.liveCount += 1
        states.append(sealedState)
        guard currentBytes >= partBytes else { return nil }
        let part = ArchivePart(number: parts(in: series).upperBound, entries: currentEntries)
        completed.append(current)
        current.liveCount = 0
        states = []
        return part
    }

    mutating func release(_ entry: UInt32) {
        if let index = completedIndex(of: entry) {
            completed[index].liveCount -= 1
        } else {
            current.liveCount -= 1
        }
    }

    /// Drops the parts before the first one that a stub refers to.
    mutating func dropUnusedParts() {
        let unused = completed.prefix { $0.liveCount == 0 }.count
        completed.removeFirst(unused)
        deletedParts += UInt64(unused)
    }

    private var currentBytes: Int { states.reduce(0) { $0 + $1.count } }

    private func completedIndex(of entry: UInt32) -> Int? {
        let index = completed.firstPlace { $0.lastEntry >= entry }
        return index < completed.count ? index : nil
    }
}
