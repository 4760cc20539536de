package import JSONDocuments
internal import NodeLog

/// A node's archive files.
package struct ArchiveListing {
    private let files: [(group: UInt32, summary: ArchiveStore.Summary)]

    /// - Parameter group: lists only this group.
    package init(_ directory: LogDirectory, group: UInt32? = nil) throws(CommandFailure) {
        let store = ArchiveStore(directory.disk)
        var files: [(UInt32, ArchiveStore.Summary)] = []
        do throws(ArchiveError) {
            for other in try store.groups().sorted() where group.map({ $0 == other }) ?? true {
                for name in try store.names(group: other) {
                    files.append((other, try store.summary(name, group: other)))
                }
            }
        } catch {
            throw CommandFailure(.failed, "\(directory.path): \(error). tandemctl log verify looks at all files.")
        }
        self.files = files
    }

    package var lines: [String] {
        var table = TextTable("GROUP", "PARTS", "ENTRIES", "BLOCKS", "BYTES", "CONTENT")
        for (group, file) in files {
            let parts = file.name.displayedParts
            table.add([
                "\(group)", "\(parts.lowerBound) to \(parts.upperBound - 1)", "\(file.entries)",
                "\(file.blocks)", "\(file.bytes)", "\(file.name.series)",
            ])
        }
        let sum = files.reduce(0) { $0 + $1.summary.entries }
        return table.lines + ["\(files.count) files, \(sum) entries"]
    }

    package var json: JSONValue {
        .list(
            files.map { group, file in
                let numbers: [(String, Double)] = [
                    ("group", Double(group)), ("firstPart", Double(file.name.displayedParts.lowerBound)),
                    ("parts", Double(file.name.parts.count)), ("entries", Double(file.entries)),
                    ("blocks", Double(file.blocks)), ("bytes", Double(file.bytes)),
                ]
                var fields = Dictionary(numbers.map { ($0, JSONValue.number($1)) }) { $1 }
                fields["content"] = .text("\(file.name.series)")
                return .object(fields)
            })
    }
}
