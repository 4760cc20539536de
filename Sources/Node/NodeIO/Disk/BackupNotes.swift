internal import Glibc
internal import NodeLog
internal import Primitives

/// The records that a restore needs but that the key file may still lack, as files in a machine's folder of backups.
///
/// Nodes write them. `tandemctl` reads them, and deletes them once the key file has them.
package struct BackupNotes: Sendable {
    private static let name = "redactions"
    private static let suffix = ".jsonl"
    /// Far above the records of one conversation.
    private static let sizeLimit = 4 << 20

    private let backups: String
    private var path: String { "\(backups)/\(Self.name)" }

    package init(in backups: String) { self.backups = backups }

    /// Stores a note durably. A machine without the folder of backups has nothing to restore, and stores nothing.
    package func add(_ note: [UInt8]) throws {
        guard access(backups, F_OK) == 0 else { return }
        let disk = try POSIXDisk(root: path)
        let name = String(StableHash.of(note), radix: 16)
        let file = try disk.open("\(name).part", creating: true)
        defer { file.close() }
        try file.write(note, at: 0)
        try file.sync()
        try disk.rename("\(name).part", to: name + Self.suffix)
        for folder in ["", ".."] { try disk.syncDirectory(folder) }
    }

    /// Returns the notes by their paths. It skips those that another process deletes meanwhile.
    package func all() throws -> [String: [UInt8]] {
        guard access(path, F_OK) == 0 else { return [:] }
        var notes: [String: [UInt8]] = [:]
        for name in try POSIXDisk(root: path).list("") where name.hasSuffix(Self.suffix) {
            notes["\(path)/\(name)"] = try Self.read("\(path)/\(name)")
        }
        return notes
    }

    /// Needs no right to write, because a restore can read from a read-only copy.
    private static func read(_ path: String) throws(DiskError) -> [UInt8]? {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 || errno == ENOENT else { throw POSIXDisk.error("opening", path) }
        guard descriptor >= 0 else { return nil }
        let file = POSIXFile(descriptor: descriptor, path: path, fullPath: path)
        defer { file.close() }
        return try file.read(at: 0, count: min(Int(clamping: try file.size()), sizeLimit))
    }
}
