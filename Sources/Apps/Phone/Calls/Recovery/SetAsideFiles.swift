import Alerts
import AppCore
import Asterisk
import Database
import Foundation
import Recordings
import PhoneSetup

/// The retention and erasure of the folders under `unreadable`.
///
/// Any instance can run an erasure, but only one has the files. A table therefore lists the conversations and numbers
/// that each folder names. An erasure clears that list and sets the time, and waits for the next sweep to delete the
/// folder.
struct SetAsideFiles {
    private struct Entry: Decodable {
        let name: String
        let isDue: Bool
    }

    static let schema = """
        CREATE TABLE set_aside_files (
            name text PRIMARY KEY, subjects text[], time timestamptz NOT NULL, written_at timestamptz NOT NULL)
        """
    private static let retentionDays = 7
    /// Enough for the file, recording and detail of every call. Beyond it, the oldest folders are deleted.
    private static let folderLimit = 3 * Exchange.callLimit
    private static let namesInAlert = 10
    /// The most numbers of a new folder that are compared with earlier erasures.
    private static let numberLimit = 100
    /// Allows for the difference between the clocks of nodes and instances.
    private static let clockTolerance: TimeInterval = 60

    let folder: AsteriskFolder
    let services: Services

    /// - Parameter subjects: ids of conversations, or phone numbers.
    static func erase(
        naming subjects: [String], writtenBy limit: Date = .distantFuture, at time: Date, in transaction: Transaction
    ) async throws {
        try await transaction.query(
            """
            UPDATE set_aside_files SET subjects = NULL, time = \(time)
            WHERE subjects && \(subjects)::text[] AND written_at <= \(limit)
            """)
    }

    /// Whether a folder that was erased since this time is still on disk.
    static func hasErasedFolders(since time: Date, in database: Database) async throws -> Bool {
        try await !database.query(
            "SELECT FROM set_aside_files WHERE subjects IS NULL AND time > \(time - clockTolerance) LIMIT 1"
        ).isEmpty
    }

    /// Registers new folders and deletes those that are due. Returns an alert while any remain.
    func sweep() async throws -> Alert? {
        let names = folder.names(in: .unreadable)
        let known: [String] = try await services.database.query(
            """
            WITH gone AS (DELETE FROM set_aside_files WHERE name <> ALL(\(names)::text[]))
            SELECT name FROM set_aside_files
            """
        ).map { try $0.get("name") }
        guard !names.isEmpty else { return nil }
        for name in Set(names).subtracting(known) { try await register(name) }
        let oldest = services.now - TimeInterval(Self.retentionDays * 86_400)
        var isOld: SQL = "time < \(oldest)"
        if try await !services.database.query("SELECT FROM set_aside_files WHERE \(sql: isOld)").isEmpty {
            let isHeld = try await LegalHolds(services)
                .cover([.condition { "subjects && \($0.conversations + $0.identifiers)::text[]" }])
            isOld = "\(sql: isOld) AND NOT \(sql: isHeld)"
        }
        let rows = try await services.database.query(
            "SELECT name, subjects IS NULL OR \(sql: isOld) AS is_due FROM set_aside_files ORDER BY time DESC, name")
        var kept: [String] = []
        for row in rows {
            let entry: Entry = try row.decode()
            let name = entry.name
            let isEmpty = folder.names(in: .unreadable, name).isEmpty
            if entry.isDue || isEmpty || kept.count == Self.folderLimit {
                try await delete(name)
            } else {
                kept.append(name)
            }
        }
        guard let newest = kept.first else { return nil }
        let listed = kept.prefix(Self.namesInAlert).joined(separator: ", ")
        return Alert(
            key: "voice/unreadable/\(newest)", severity: .warning, title: "Files of calls cannot be read",
            detail:
                "They stay in the folder \"unreadable\" of voice.directory for \(Self.retentionDays) days, and the log "
                + "has the causes. The newest: \(listed).",
            link: "/admin/telephony", audience: .permission(.readTelephony, division: nil))
    }

    private func register(_ name: String) async throws {
        let files = folder.names(in: .unreadable, name)
        // The file may still be on its way into a new folder.
        guard !files.isEmpty else { return }
        let texts = files.filter { !RecordingIntake.isAudio($0) }.map {
            QuotedTexts(folder.read(.unreadable, "\(name)/\($0)") ?? [])
        }
        let conversations = texts.flatMap(\.conversations).sorted()
        let numbers = texts.flatMap(\.numbers)
        let writtenAt = files.compactMap { modificationTime(of: "\(name)/\($0)") }.min() ?? services.now
        try await services.database.transaction { transaction in
            var subjects: [String]? = conversations + numbers
            for number in numbers.prefix(Self.numberLimit) {
                if try await ErasedIdentifiers(services).covers(number, at: writtenAt, in: transaction) {
                    subjects = nil
                }
            }
            do {
                for conversation in conversations {
                    try await ErasedConversations.refuse(conversation, in: transaction)
                }
            } catch let problem as Problem where problem.status == 409 {
                subjects = nil
            }
            try await transaction.query(
                "INSERT INTO set_aside_files VALUES (\(name), \(subjects), \(services.now), \(writtenAt))")
        }
    }

    /// Returns the time on the applications' clock.
    private func modificationTime(of file: String) -> Date? {
        let attributes = try? FileManager.default.attributesOfItem(atPath: folder.path(.unreadable, file))
        return (attributes?[.modificationDate] as? Date).map { services.now + $0.timeIntervalSinceNow }
    }

    private func delete(_ name: String) async throws {
        do {
            try FileManager.default.removeItem(atPath: folder.path(.unreadable, name))
        } catch {
            return services.failures.report("a file that was set aside cannot be deleted", error, ["file": "\(name)"])
        }
        try await services.database.query("DELETE FROM set_aside_files WHERE name = \(name)")
    }
}
