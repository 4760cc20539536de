/// Merges eight adjacent files into one. It works in small steps, because its thread has other work too.
final class ArchiveMerge {
    /// Reads one of the files from its beginning to its end.
    private struct Source {
        let file: ArchiveFile
        let open: any DiskFile
        var block = 0
        var entries: ArraySlice<ArchivedEntry> = []

        mutating func next() throws(ArchiveError) -> ArchivedEntry? {
            while entries.isEmpty, block < file.directory.blocks.count {
                entries = try file.block(block, of: open)[...]
                block += 1
            }
            return entries.first
        }
    }

    /// Raw bytes that one step writes.
    static let stepBytes = 128 << 10

    let name: ArchiveName
    let group: UInt32
    private let writer: ArchiveWriter
    private var sources: [Source] = []

    init(_ disk: any Disk, _ name: ArchiveName, in group: UInt32) throws(ArchiveError) {
        self.name = name
        self.group = group
        for source in name.sources {
            let open = try ArchiveError.onDisk { () throws(DiskError) in
                try disk.open(source.path(in: group), creating: false)
            }
            sources.append(Source(file: try ArchiveFile(disk, source, in: group), open: open))
        }
        writer = try ArchiveWriter(disk, name, in: group)
    }

    /// - Returns: false once the merged file is installed.
    func step() throws(ArchiveError) -> Bool {
        var written = 0
        while written < Self.stepBytes {
            var first: (place: Int, entry: ArchivedEntry)?
            for place in sources.indices {
                guard let entry = try sources[place].next() else { continue }
                if first.map({ ArchivedEntry.precedes(entry, $0.entry) }) ?? true { first = (place, entry) }
            }
            guard let first else {
                close()
                try writer.finish()
                return false
            }
            sources[first.place].entries.removeFirst()
            written += try writer.append(first.entry)
        }
        return true
    }

    func cancel() {
        close()
        writer.cancel()
    }

    private func close() { for source in sources { source.open.close() } }
}
