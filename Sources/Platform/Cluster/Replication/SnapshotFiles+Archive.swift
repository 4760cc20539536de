internal import NodeLog

/// The node's operations on its groups' archives.
extension SnapshotFiles {
    enum Fetched {
        case next(UInt64)
        /// The file is complete and installed.
        case complete
        case failed
    }

    /// - Returns: false if the part could not be written, and waits in memory.
    mutating func store(_ part: ArchivePart, group: UInt32) -> Bool {
        archive.store(part.entries, part: part.number, group: group)
    }

    /// Continues merging files: in proportion to the size of a new part, or by one step.
    mutating func tidy(after part: ArchivePart? = nil) {
        archive.tidy(inReturnFor: part?.entries.reduce(0) { $0 + $1.size } ?? 0)
    }

    /// Marks a file as damaged. If it cannot be renamed, the damage is detected again later.
    mutating func quarantine(_ name: ArchiveName, group: UInt32) {
        try? archive.quarantine(name, group: group)
        lacking.insert(group)
    }

    mutating func noteFailedRead(_ error: ArchiveError, group: UInt32) {
        if case .damaged(let name) = error { quarantine(name, group: group) }
        noteBlocked(group)
    }

    mutating func noteBlocked(_ group: UInt32) {
        lacking.insert(group)
        blocked.insert(group)
    }

    /// Retries the writes that a full disk refused. Returns true if none is left.
    mutating func settle(group: UInt32) -> Bool { (try? archive.settle(group: group)) != nil }

    /// Deletes the parts before this one, whose retention has expired.
    package mutating func retain(from part: UInt64, group: UInt32) {
        try? archive.drop(before: part, group: group)
        retained[group, default: [:]][ArchiveSeries(part: part)] = part
    }

    func retainedParts(of parts: Range<UInt64>, group: UInt32) -> Range<UInt64> {
        parts.clamped(to: (retained[group]?[ArchiveSeries(part: parts.lowerBound)] ?? 0)..<UInt64.max)
    }

    /// Returns the first missing part in the range. Returns nil if none is missing, or the disk cannot be read.
    func missingPart(group: UInt32, of parts: Range<UInt64>) -> UInt64? {
        (try? archive.missing(group: group, of: parts)).flatMap(\.self)
    }

    /// Verifies the whole file that contains a part.
    /// - Returns: the first part after that file, or nil if the file is missing or damaged.
    mutating func verify(_ part: UInt64, group: UInt32) -> UInt64? {
        let end = archivePiece(holding: part, group: group, at: 0)?.name.parts.upperBound
        if end == nil { noteBlocked(group) }
        return end
    }

    /// Returns nil if this node does not have the part either.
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
