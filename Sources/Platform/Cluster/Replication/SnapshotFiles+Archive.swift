internal import NodeLog

/// The archives of a node's groups, as the node uses them.
extension SnapshotFiles {
    enum Fetched {
        case next(UInt64)
        /// The file is whole and in its place.
        case complete
        case failed
    }

    /// - Returns: false where it waits in memory, since it could not be written.
    mutating func store(_ part: ArchivePart, group: UInt32) -> Bool {
        archive.store(part.entries, part: part.number, group: group)
    }

    /// Goes on merging: as far as a new part makes work, or one step.
    mutating func tidy(after part: ArchivePart? = nil) {
        archive.tidy(inReturnFor: part?.entries.reduce(0) { $0 + $1.size } ?? 0)
    }

    /// A file whose damage somebody has found; what cannot be renamed is found again.
    mutating func distrust(_ name: ArchiveName, group: UInt32) {
        try? archive.distrust(name, group: group)
        lacking.insert(group)
    }

    /// Tries again what waits for a full disk; true when nothing waits any more.
    mutating func settle(group: UInt32) -> Bool { (try? archive.settle(group: group)) != nil }

    /// Retention has let go of what came before this part.
    package mutating func retain(from part: UInt64, group: UInt32) {
        try? archive.letGo(before: part, group: group)
        retained[group, default: [:]][ArchiveSeries(part: part)] = part
    }

    func retainedParts(of parts: Range<UInt64>, group: UInt32) -> Range<UInt64> {
        parts.clamped(to: (retained[group]?[ArchiveSeries(part: parts.lowerBound)] ?? 0)..<UInt64.max)
    }

    /// The first of these that is missing: nil where none is, or the disk does not say.
    func missingPart(group: UInt32, of parts: Range<UInt64>) -> UInt64? {
        (try? archive.missing(group: group, of: parts)).flatMap(\.self)
    }

    /// Reads all of the file that holds a part.
    /// - Returns: the first part behind it; nil where it is missing or damaged.
    mutating func prove(_ part: UInt64, group: UInt32) -> UInt64? {
        let end = archivePiece(holding: part, group: group, at: 0)?.name.parts.upperBound
        if end == nil { lacking.insert(group) }
        return end
    }

    /// Nil where the part is not here, either.
    func archivePiece(holding part: UInt64, group: UInt32, at offset: UInt64) -> ArchivePiece? {
        guard let piece = try? archive.piece(holding: part, group: group, at: offset) else { return nil }
        return ArchivePiece(name: piece.name, total: piece.total, bytes: piece.bytes)
    }

    mutating func take(_ piece: ArchivePiece, at offset: UInt64, group: UInt32) -> Fetched {
        do throws(ArchiveError) {
            let next = try archive.take(
                piece.bytes, of: piece.name, at: offset, total: piece.total, group: group)
            return next.map { .next($0) } ?? .complete
        } catch .misplaced(let expected) {
            return expected == offset ? .failed : .next(expected)
        } catch {
            return .failed
        }
    }
}
