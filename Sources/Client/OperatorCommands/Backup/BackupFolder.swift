package import Foundation

/// The scheduled backups in a folder, which are named by their time. Other files are ignored.
package struct BackupFolder {
    package struct Entry: Equatable {
        package let name: String
        package let time: Date
    }

    private static let format = Date.ISO8601FormatStyle(timeSeparator: .omitted)
    /// Keeps a daily backup in its hour, although a timer's runs are not exactly an hour apart.
    private static let tolerance: TimeInterval = 1_800

    /// Oldest first.
    private let entries: [Entry]
    private let now: Date

    package init(names: [String], now: Date) {
        self.now = now
        entries = names.sorted().compactMap { name in
            guard let time = try? Self.format.parse(String(name.trimmingPrefix("tandem-").dropLast(4))),
                name == Self.name(at: time), names.contains(name + ApplicationBackup.suffix)
            else { return nil }
            return Entry(name: name, time: time)
        }
    }

    init(_ path: String) throws {
        self.init(names: try FileManager.default.contentsOfDirectory(atPath: path), now: Date())
    }

    package static func name(at time: Date) -> String { "tandem-\(format.format(time)).age" }

    /// A backup from the future, after a wrong clock, does not count.
    package var newest: Entry? { entries.last { $0.time <= now + Self.tolerance } }

    package func isDue(everyHours: Int) -> Bool {
        newest.map { now >= $0.time + Double(everyHours) * 3_600 - Self.tolerance } ?? true
    }

    /// Never includes the newest backup. A gap that would expire all earlier backups at once may be a step of the
    /// clock, so it does not add to their age.
    package func expired(keepDays: Int, everyHours: Int) -> [Entry] {
        let period = Double(keepDays) * 86_400
        let longestGap = max(period, Double(everyHours) * 2 * 3_600)
        var cutoff = now - period
        var later = now
        for entry in entries.reversed() where entry.time < now && later >= cutoff {
            let gap = later.timeIntervalSince(entry.time)
            if gap > longestGap { cutoff -= gap }
            later = entry.time
        }
        return entries.filter { $0.time < cutoff && $0 != newest }
    }

    /// Returns the last backup before each gap of the newest one. It may have the only copy of that entity.
    package func lastCopies(gaps: (Entry) throws -> Set<String>) rethrows -> [Entry] {
        guard let newest else { return [] }
        var missing = try gaps(newest)
        return try entries.reversed().drop { $0 != newest }.filter { entry in
            let before = missing.count
            missing.formIntersection(try gaps(entry))
            return missing.count < before
        }
    }

    /// Returns the newest backup of a folder, and any other path as it is.
    static func resolve(_ path: String) throws -> String {
        guard let folder = try? BackupFolder(path) else { return path }
        guard let newest = folder.newest ?? folder.entries.last else {
            throw CommandFailure(.failed, "\(path) has no scheduled backup. Name the file; nothing was done.")
        }
        return URL(filePath: path).appending(component: newest.name).path
    }
}
