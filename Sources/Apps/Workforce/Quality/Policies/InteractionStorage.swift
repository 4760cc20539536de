import AppCore
import Database
import Foundation
import JSONDocuments
import MessageStore
import Recordings
import TandemSDK

/// Deletes, archives and exports what is stored of an interaction.
struct InteractionStorage {
    /// The time of the next work on an interaction.
    struct Next {
        var isDeleted = false
        private(set) var time: Date?

        var outcome: JobKind.Outcome { time.map { .again(at: $0) } ?? .done }

        mutating func add(_ other: Date?) { time = [time, other].compactMap(\.self).min() }
    }

    /// The cluster does not announce the release of a legal hold, so it is read this often.
    private static let holdInterval: TimeInterval = 6 * 3_600

    let stores: QualityStores
    private var services: Services { stores.services }

    func deleteIfDue(_ interaction: QualityInteraction, _ conversation: Conversation) async throws -> Next {
        let (now, screens) = (services.now, ScreenParts(services: services))
        var next = Next()
        let isDue = interaction.deleteAt ?? .distantFuture <= now
        // The next interaction of a reopened conversation has no row before it ends.
        let reopened = conversation.segments.compactMap(\.connectedAt).filter { $0 > interaction.endedAt + 1 }.min()
        let owns: SQL = "\(sql: interaction.owns) AND started_at < \(reopened.map { $0 - 1 } ?? .distantFuture)"
        let hasScreens = try await !screens.all(where: owns).isEmpty
        if !isDue { next.add(interaction.deleteAt) }
        if hasScreens, let time = interaction.screensDeleteAt, time > now { next.add(time) }
        guard isDue || (hasScreens && interaction.screensDeleteAt ?? .distantFuture <= now) else { return next }
        let isHeld = try await stores.cluster.hasLegalHold(on: conversation.customerId)
        try await services.database.transaction { transaction in
            guard
                let current = try await QualityInteraction.all(
                    where: "id = \(interaction.id) FOR UPDATE", in: transaction
                ).first
            else { return }
            func audit(_ action: RecordingAudit.Action) async throws {
                try await RecordingAudit(services).record(
                    action, of: current.conversation, in: current.division, by: "policy", in: transaction)
            }
            guard current.storage == .deleted || (!isHeld && current.protection == nil) else {
                if !current.isHeld { try await audit(.deletionHeld) }
                try await transaction.query("UPDATE quality_interactions SET is_held = true WHERE id = \(current.id)")
                return next.add(now + Self.holdInterval)
            }
            try await screens.delete(where: owns, in: transaction)
            if current.storage != .deleted { try await audit(isDue ? .delete : .deleteScreens) }
            try await transaction.query(
                "UPDATE quality_interactions SET is_held = false, storage = \(isDue ? "deleted" : current.storage.rawValue) WHERE id = \(current.id)"
            )
            guard isDue else { return }
            try await RecordingStore(services).delete(where: owns, in: transaction)
            try await SpokenMessages(services).delete(of: current.conversation, in: transaction)
            try await transaction.query("DELETE FROM quality_transcripts WHERE interaction = \(current.id)")
            try await transaction.query(
                "DELETE FROM evaluation_candidates WHERE interaction = \(current.id) AND NOT is_drawn")
            // A call's last sentences can still be on their way.
            if current.isSpoken, now < current.endedAt + 60 { next.add(current.endedAt + 61) }
            next.isDeleted = true
        }
        return next
    }

    /// Returns the time at which it is due, if that is later.
    func archiveIfDue(_ interaction: QualityInteraction) async throws -> Date? {
        guard let time = interaction.archiveAt, interaction.isSpoken else { return nil }
        guard time <= services.now else { return time }
        try await services.database.transaction { transaction in
            let rows = try await transaction.query(
                "SELECT storage FROM quality_interactions WHERE id = \(interaction.id) AND archive_at <= \(services.now) FOR UPDATE"
            )
            guard try rows.first?.get("storage") ?? "deleted" != "deleted",
                try await RecordingStore(services).setArchived(true, where: interaction.owns, in: transaction) > 0
            else { return }
            try await transaction.query(
                "UPDATE quality_interactions SET storage = 'archived' WHERE id = \(interaction.id)")
            try await RecordingAudit(services).record(
                .archive, of: interaction.conversation, in: interaction.division, by: "policy", in: transaction)
        }
        return nil
    }

    /// Writes the media first, so that a description names only files that exist.
    func export(_ interaction: QualityInteraction) async throws {
        let (store, recordings, screens) = (
            try services.store(for: .exports), RecordingStore(services), ScreenParts(services: services)
        )
        let stem = "\(interaction.conversation)-\(interaction.id)"
        var files: [JSONValue] = []
        /// The key is stored first, so that an erasure finds every file.
        func put(_ content: [UInt8], key: String) async throws {
            let rows = try await services.database.query(
                "UPDATE quality_interactions SET export_keys = array_remove(export_keys, \(key)) || \(key)::text WHERE id = \(interaction.id) RETURNING 1"
            )
            if !rows.isEmpty { try await store.put(content, key: key) }
        }
        func write(_ content: [UInt8], _ name: String, startedAt: Date) async throws {
            try await put(content, key: "\(stem)-\(name)")
            files.append(["name": .text("\(stem)-\(name)"), "startedAt": .text(TandemJSON.text(of: startedAt))])
        }
        for recording in try await recordings.recordings(where: interaction.owns) {
            try await write(recordings.wav(of: recording), "\(recording.id).wav", startedAt: recording.startedAt)
        }
        for part in try await screens.all(where: interaction.owns) {
            var content: [UInt8] = []
            try await screens.read(part) { content += $0 }
            try await write(content, "\(part.id).webm", startedAt: part.startedAt)
        }
        let current =
            try await QualityInteraction.all(where: "id = \(interaction.id)", in: services.database).first
            ?? interaction
        let lines = try await Transcript.read(interaction.id, in: services.database).lines
        let description: JSONValue = try [
            "interaction": current.json(), "transcript": .list(lines.map { try $0.json() }), "files": .list(files),
        ]
        try await put(description.encoded, key: "\(stem).json")
        try await RecordingAudit(services).record(
            .export, of: interaction.conversation, in: interaction.division, by: "policy", in: services.database)
    }
}

extension TandemClient {
    fileprivate func hasLegalHold(on customer: String?) async throws -> Bool {
        guard let customer else { return false }
        do { return try await json("customers/\(customer)/legal-hold")["active"]?.flag == true } catch let error
            as TandemError where error.status == 404
        { return false }
    }
}
