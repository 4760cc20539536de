/// Replacing a file of entities' entries that no replica has whole.
///
/// The new file has an extra entry that marks the gap. It is copied, merged and deleted like any other entry.
extension ArchiveStore {
    /// The owner of the marks, which sorts after every entity. A mark's number is the last part of its file.
    package static let gapOwner = "~gap"

    package func hasDamagedCopy(of part: UInt64, group: UInt32) throws(ArchiveError) -> Bool {
        try damagedCopy(of: part, group: group) != nil
    }

    /// Writes a file for a missing part, with the intact blocks of its quarantined copy. That copy stays.
    /// - Parameter time: in microseconds since 1970.
    /// - Returns: the position of the mark, or nil if nothing was lost.
    package mutating func replace(_ part: UInt64, group: UInt32, at time: Int64) throws(ArchiveError) -> ArchivePlace? {
        guard try missing(group: group, of: part..<part + 1) != nil else { return nil }
        let copy = try damagedCopy(of: part, group: group)
        let place = ArchivePlace(time: time, number: copy?.name.parts.last ?? part)
        var marks = [ArchivedEntry(owner: Self.gapOwner, place: place, content: [])]
        guard let copy else {
            store(marks, part: part, group: group)
            return place
        }
        // Both would write to the same file.
        guard !isMerging(into: copy.name, group: group) else { throw .missing(part: part) }
        let writer = try ArchiveWriter(disk, copy.name, in: group)
        var isWhole = true
        do throws(ArchiveError) {
            for number in copy.directory.blocks.indices {
                do throws(ArchiveError) {
                    for entry in try copy.block(number, on: disk) {
                        if entry.owner == Self.gapOwner { marks.append(entry) } else { try writer.append(entry) }
                    }
                } catch .damaged { isWhole = false }
            }
            for mark in marks.dropFirst(isWhole ? 1 : 0).sorted(by: ArchivedEntry.precedes) { try writer.append(mark) }
            try writer.finish()
        } catch {
            writer.cancel()
            throw error
        }
        return isWhole ? nil : place
    }

    /// Returns the largest quarantined file that has the part and a readable directory.
    private func damagedCopy(of part: UInt64, group: UInt32) throws(ArchiveError) -> ArchiveFile? {
        let files = try ArchiveError.onDisk { () throws(DiskError) in try disk.list(ArchiveName.folder(of: group)) }
        let names = files.filter { $0.hasSuffix(LogPath.damaged) }
            .compactMap { ArchiveName(file: String($0.dropLast(LogPath.damaged.count))) }
        for name in names.sorted() where name.parts.contains(part) {
            do throws(ArchiveError) {
                return try ArchiveFile(disk, name, in: group, isQuarantined: true)
            } catch .damaged { continue }
        }
        return nil
    }
}
