import Alerts
import AppCore
import Database
import FileStorage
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

    /// A user's command.
    enum Change {
        case protect(reason: String)
        case unprotect, restore
    }

    /// A restored recording returns to the archive after this long.
    private static let restoredPeriod: TimeInterval = 7 * 86_400
    /// The cluster does not announce the release of a legal hold, so it is read this often.
    private static let holdInterval: TimeInterval = 6 * 3_600

    let stores: QualityStores
    private var services: Services { stores.services }

    func recordingIDs(of interaction: QualityInteraction) async throws -> [String] {
        try await RecordingStore(services).recordings(where: interaction.owns).map(\.id)
    }

    func change(_ id: Int?, _ change: Change, by user: Principal) async throws -> QualityInteraction {
        let known = try await InteractionStore(services).read(id, for: user)
        return try await services.database.transaction { transaction in
            let store = InteractionStore(services, in: transaction)
            guard let interaction = try await store.lock(known.id), interaction.storage != .deleted else {
                throw Problem.conflict("The interaction's recordings have been deleted.")
            }
            let action: RecordingAudit.Action
            switch change {
            case .protect(let reason):
                action = .protect
                try await store.setProtection(reason, of: known.id)
            case .unprotect:
                action = .unprotect
                try await store.setProtection(nil, of: known.id)
            case .restore:
                guard interaction.storage == .archived else { return interaction }
                action = .restore
                try await RecordingStore(services).setArchived(false, where: interaction.owns, in: transaction)
                try await store.markRestored(known.id, until: services.now + Self.restoredPeriod)
            }
            try await RecordingAudit(services).record(
                action, of: known.conversation, in: known.division, by: user.id, in: transaction)
            if action != .restore {
                try await Revocable.protection.note(
                    ["\(known.conversation) \(known.id)"], services.hub, in: transaction)
                try await services.jobs.schedule(
                    ProtectionJob.name, key: known.conversation, at: services.now, in: transaction)
            }
            try await store.wake(known.id)
            return try await store.read(known.id, for: user)
        }
    }

    func deleteIfDue(_ interaction: QualityInteraction, _ conversation: Conversation) async throws -> Next {
        let now = services.now
        var next = Next()
        let isDue = interaction.deleteAt ?? .distantFuture <= now
        // The next interaction of a reopened conversation has no row before it ends.
        let reopened = conversation.segments.compactMap(\.connectedAt).filter { $0 > interaction.endedAt + 1 }.min()
        let end = reopened.map { $0 - 1 } ?? .distantFuture
        let hasScreens = try await !ScreenStore(services).parts(of: interaction, before: end).isEmpty
        if !isDue { next.add(interaction.deleteAt) }
        if hasScreens, let time = interaction.screensDeleteAt, time > now { next.add(time) }
        guard isDue || (hasScreens && interaction.screensDeleteAt ?? .distantFuture <= now) else { return next }
        try await Revocations(services).awaitLost()
        let isHeld = try await stores.cluster.hasLegalHold(onConversation: conversation.id)
        try await services.database.transaction { transaction in
            let store = InteractionStore(services, in: transaction)
            guard let current = try await store.lock(interaction.id)
            else { return }
            func audit(_ action: RecordingAudit.Action) async throws {
                try await RecordingAudit(services).record(
                    action, of: current.conversation, in: current.division, by: "policy", in: transaction)
            }
            guard current.storage == .deleted || (!isHeld && current.protection == nil) else {
                if !current.isHeld { try await audit(.deletionHeld) }
                try await store.markHeld(current.id)
                return next.add(now + Self.holdInterval)
            }
            try await ScreenStore(services, in: transaction).deleteParts(of: interaction, before: end)
            if current.storage != .deleted { try await audit(isDue ? .delete : .deleteScreens) }
            try await store.endHold(current.id, storage: isDue ? .deleted : current.storage)
            guard isDue else { return }
            try await RecordingStore(services).delete(where: interaction.owns(before: end), in: transaction)
            try await SpokenMessages(services).delete(of: current.conversation, in: transaction)
            try await TranscriptStore(services, in: transaction).delete(current.id)
            if current.isSpoken {
                try await services.didChangeText(of: current.conversation, isRemoved: true, in: transaction)
            }
            try await CandidateStore(services, in: transaction).deleteUndrawn(interaction: current.id)
            try await AutomaticScoreStore(services, in: transaction).deleteWaiting(interaction: current.id)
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
        try await writing(to: "archive") {
            try await services.database.transaction { transaction in
                let store = InteractionStore(services, in: transaction)
                guard let storage = try await store.lockIfArchivingIsDue(interaction.id), storage != .deleted,
                    try await RecordingStore(services).setArchived(true, where: interaction.owns, in: transaction) > 0
                else { return false }
                try await store.markArchived(interaction.id)
                try await RecordingAudit(services).record(
                    .archive, of: interaction.conversation, in: interaction.division, by: "policy", in: transaction)
                return true
            }
        }
        return nil
    }

    /// Writes the media first, so that a description names only files that exist.
    func export(_ interaction: QualityInteraction) async throws {
        let store = try services.store(for: .exports)
        let recordings = RecordingStore(services)
        let screens = ScreenStore(services)
        let stem = "\(interaction.conversation)-\(interaction.id)"
        var files: [JSONValue] = []
        /// The key is stored first, so that an erasure finds every file.
        func put(_ content: [UInt8], key: String) async throws {
            guard try await InteractionStore(services).addExportKey(key, to: interaction.id) else { return }
            try await writing(to: "exports") {
                try await store.put(content, key: key)
                return true
            }
        }
        func write(_ content: [UInt8], _ name: String, startedAt: Date) async throws {
            try await put(content, key: "\(stem)-\(name)")
            files.append(["name": .text("\(stem)-\(name)"), "startedAt": .text(TandemJSON.text(of: startedAt))])
        }
        for recording in try await recordings.recordings(where: interaction.owns) {
            try await write(recordings.wav(of: recording), "\(recording.id).wav", startedAt: recording.startedAt)
        }
        for part in try await screens.parts(of: interaction) {
            var content: [UInt8] = []
            try await screens.read(part) { content += $0 }
            try await write(content, "\(part.id).webm", startedAt: part.startedAt)
        }
        let current =
            try await InteractionStore(services).find(interaction.id)
            ?? interaction
        let lines = try await TranscriptStore(services).read(interaction.id).lines
        let description: JSONValue = try [
            "interaction": current.json(), "transcript": .list(lines.map { try $0.json() }), "files": .list(files),
        ]
        try await put(description.encoded, key: "\(stem).json")
        try await RecordingAudit(services).record(
            .export, of: interaction.conversation, in: interaction.division, by: "policy", in: services.database)
    }

    /// Records the health of a further store. No health check probes it, because other programs pick up its files.
    /// - Parameter write: returns whether it has written a file.
    private func writing(to name: String, _ write: () async throws -> Bool) async throws {
        let health = ProviderHealth(
            services, key: "quality/stores/\(name)", title: "Interactions cannot be written to files.\(name)",
            link: "/quality/policies", audience: .permission(.manageQuality, division: nil))
        do {
            if try await write() { try await health.didSucceed() }
        } catch let error as FileStoreError {
            try await health.didFail(error.isRefusal ? .account : .passing, error.description)
            throw error
        }
    }
}
