import NodeLog

/// A whole data directory, read as a node reads it at its start (docs/log-format.md).
///
/// The input is parts, each behind two bytes for its length: the votes, then up to three segments. What begins a page
/// stands there without the zeros behind it. The first byte says whether older segments were let go, and what a snapshot
/// of each group covers.
enum Directories {
    private static let identity = NodeIdentity(cluster: "c", node: "n", generation: 1, forms: 1)

    static func recover(_ bytes: [UInt8]) throws(FuzzTarget.Finding) {
        guard let shape = bytes.first else { return }
        var rest = bytes.dropFirst()
        var files = [LogPath.votes: votes(part(of: &rest))]
        var chain: UInt32 = 0
        for number in (1...3 as ClosedRange<UInt32>).map({ $0 + UInt32(shape & 1) }) where !rest.isEmpty {
            files[LogPath.segment(number)] = segment(part(of: &rest), number, chain: &chain)
        }
        let marks = shape < 4 ? [] : [StoredMark(index: UInt64(shape >> 2), term: UInt64(shape >> 1 & 1) + 1)]
        let snapshots = Dictionary(uniqueKeysWithValues: (0...3 as ClosedRange<UInt32>).map { ($0, marks) })
        guard
            let log = try? LogRecovery.read(ReadOnlyDisk(files), identity: identity, fault: .none, snapshots: snapshots)
        else { return }
        for group in log.recovered.groups {
            let indices = [group.snapshot?.index ?? 0] + group.entries.map(\.index)
            guard zip(indices, indices.dropFirst()).allSatisfy({ $0 + 1 == $1 }) else {
                throw FuzzTarget.Finding(description: "a group is recovered with a gap in its log")
            }
            guard indices.contains(where: { $0 >= group.hardState.commit }) else {
                throw FuzzTarget.Finding(description: "a group is recovered with more committed than it has")
            }
        }
    }

    private static func part(of rest: inout ArraySlice<UInt8>) -> [UInt8] {
        let length = rest.prefix(2).reversed().reduce(0) { $0 << 8 | Int($1) }
        defer { rest = rest.dropFirst(2 + length) }
        return Array(rest.dropFirst(2).prefix(length))
    }

    /// The header, two marks, an empty page, and the slots of up to four groups.
    private static func votes(_ cells: [UInt8]) -> [UInt8] {
        stride(from: 0, to: cells.count, by: VoteSlot.size).prefix(12).enumerated().flatMap { number, start in
            var page = Array(cells[start...].prefix(VoteSlot.size)).asPage
            if number == 0 { page.mend(8, to: identity.checksum) }
            page.mend(behind: 0..<(number == 0 ? 12 : number < 3 ? 24 : VoteSlot.size - 4))
            return page
        }
    }

    private static func segment(_ content: [UInt8], _ number: UInt32, chain: inout UInt32) -> [UInt8] {
        var bytes = Array(content.prefix(SegmentHeader.size)).asPage + content.dropFirst(SegmentHeader.size)
        bytes.mend(8, to: number)
        bytes.mend(12, to: identity.checksum)
        bytes.mend(behind: 0..<16)
        bytes.mendRecords(segment: number, chain: &chain)
        return bytes
    }
}
