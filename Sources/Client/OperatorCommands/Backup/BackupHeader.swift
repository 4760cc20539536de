import JSONDocuments
import Primitives

/// The first line of a backup file or a file of keys.
package struct BackupHeader: Sendable, Equatable {
    package let cluster: String
    /// The storage format of the records. A newer cluster may name one that this build does not know.
    package let format: UInt32

    package init(cluster: String, format: UInt32) {
        self.cluster = cluster
        self.format = format
    }

    /// Reads the fields that a header shares with a page of the backup API. Format 23 did not name itself.
    init?(fields: JSONValue) {
        let number = (fields["format"] ?? .whole(FormatVersion.v23.rawValue)).number
        guard let cluster = fields["cluster"]?.shown, let format = number.flatMap({ UInt32(exactly: $0) }) else {
            return nil
        }
        self.init(cluster: cluster, format: format)
    }

    /// Parses the first line of a file, and refuses a format that this build does not read.
    init(line: [UInt8], of path: String, _ kind: BackupFile.Kind) throws(CommandFailure) {
        guard let value = try? JSONValue(json: line), value["kind"]?.shown == kind.rawValue,
            let header = BackupHeader(fields: value)
        else { throw CommandFailure(.failed, "\(path) does not begin as a \(kind.rawValue); nothing was done.") }
        guard FormatVersion(rawValue: header.format) != nil else {
            throw CommandFailure(
                .failed,
                "\(path) has format \(header.format), and this release reads formats \(FormatVersion.oldest) to "
                    + "\(FormatVersion.newest). Use the release that wrote it, or a later one; nothing was done.")
        }
        guard value["version"]?.number == header.fileVersion else {
            throw CommandFailure(
                .failed,
                "\(path) has file version \(value["version"]?.shown ?? "none"), which this release does not read "
                    + "with format \(header.format); nothing was done.")
        }
        self = header
    }

    /// The release of format 23 ignores `format`. Version 2 makes it refuse the file.
    private var fileVersion: Double { format > FormatVersion.v23.rawValue ? 2 : 1 }

    func json(_ kind: BackupFile.Kind) -> JSONValue {
        .object([
            "kind": .text(kind.rawValue), "version": .number(fileVersion), "format": .whole(format),
            "cluster": .text(cluster),
        ])
    }
}
