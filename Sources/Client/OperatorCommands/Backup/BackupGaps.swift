import Foundation

/// The ids that a backup lacks because the cluster could not read them. A file beside the backup has one on each line.
struct BackupGaps {
    static let suffix = ".unreadable"
    private static let shownLimit = 10
    /// A lost journey file never returns. If it failed backups for longer, it would hide other failures.
    private static let lostFileSeconds: TimeInterval = 7 * 86_400

    var ids: Set<String> = []

    func write(beside backup: String) throws {
        let path = backup + Self.suffix
        guard ids.isEmpty else {
            return try PrivateFile.replace(path, with: Array(ids.sorted().map { $0 + "\n" }.joined().utf8))
        }
        if FileManager.default.fileExists(atPath: path) { try FileManager.default.removeItem(atPath: path) }
    }

    /// Returns the warning, unless the backup lacks only files that were lost over a week ago.
    func failure(for backup: String, at now: Date) -> String? {
        let isOld = ids.allSatisfy { id in
            guard id.hasPrefix("journeys/"), let time = id.split(separator: "/").last.flatMap(TimeInterval.init) else {
                return false
            }
            return now.timeIntervalSince1970 - time > Self.lostFileSeconds
        }
        return isOld ? nil : warning(for: backup)
    }

    /// Returns nil if the backup lacks nothing.
    func warning(for backup: String) -> String? {
        guard !ids.isEmpty else { return nil }
        let shown = ids.sorted().prefix(Self.shownLimit).joined(separator: ", ")
        return "\(backup) lacks data that no replica could read, such as \(shown). "
            + "\(backup)\(Self.suffix) lists all \(ids.count). The rest can be restored; keep an older backup for these."
    }
}

extension BackupGaps {
    init(beside backup: String) throws {
        let path = backup + Self.suffix
        let text = FileManager.default.fileExists(atPath: path) ? try String(contentsOfFile: path, encoding: .utf8) : ""
        self.init(ids: Set(text.split(separator: "\n").map(String.init)))
    }
}
