import Alerts
import AppCore
import Database
import Foundation
import TandemSDK

/// Goes through the cluster's conversations after a rollback, and lets each feature mend its rows.
struct RepairJob: Sendable {
    private static let pageSize = 200
    /// The newest messages of one conversation that are checked.
    private static let messageLimit = 2_000
    private static let runTime = Duration.seconds(60)
    private static let retryInterval: TimeInterval = 5
    private static let retention: TimeInterval = 90 * 86_400

    let services: Services

    private var cluster: TandemClient { services.cluster.client(forChannel: Recovery.name) }
    private var features: [any RollbackRepair.Type] { services.providers(of: (any RollbackRepair.Type).self) }

    var kind: JobKind {
        JobKind(
            DatabaseRollbacks.jobName, .atLeastOnce(attempts: .max), ownSlots: 1, timeLimit: 600, isInteractive: true
        ) { job in
            do {
                return try await run(RepairStore(id: job.key, services: services))
            } catch  where !Task.isCancelled {
                services.failures.report("the check of the database against the cluster failed and will resume", error)
                return .again(at: services.now + Self.retryInterval)
            }
        }
    }

    private func run(_ store: RepairStore) async throws -> JobKind.Outcome {
        try await Revocations(services).catchUp()
        let deadline = ContinuousClock.now + Self.runTime
        while .now < deadline {
            guard let (rollback, progress) = try await store.read() else { return .done }
            if rollback.cause == .suspected {
                try await lookForLoss(rollback, after: progress.cursor, store)
            } else if progress.phase == .done {
                return try await followUp(rollback, store)
            } else {
                try await store.save(advance(progress, of: rollback, store), of: rollback)
            }
        }
        return .again(at: services.now)
    }

    private func lookForLoss(_ rollback: DatabaseRollback, after cursor: String?, _ store: RepairStore) async throws {
        let page = try await cluster.conversations(from: rollback.start, after: cursor, limit: Self.pageSize)
        for conversation in page.items where rollback.covers(conversation.createdAt) && !conversation.isErased {
            for feature in features where try await feature.lacksRows(of: conversation, services) {
                guard try await cluster.conversationIfPresent(conversation.id)?.isErased == false else { continue }
                return try await services.database.transaction {
                    try await DatabaseRollbacks(services).record(
                        .lostWrites, id: store.id, since: rollback.since, in: $0)
                }
            }
        }
        guard let next = page.nextCursor else { return try await store.delete(rollback) }
        try await store.save(.init(phase: .start, cursor: next), of: rollback)
    }

    private func advance(
        _ progress: RepairStore.Progress, of rollback: DatabaseRollback, _ store: RepairStore
    ) async throws -> RepairStore.Progress {
        if progress.phase == .start {
            try await AlertInbox(services).raise(rollback.alert, in: services.database)
            try await services.jobs.schedule(ProtectionTransfer.name, key: "", at: services.now)
            for feature in features {
                try await store.add(attempt(feature) { try await feature.repair(after: rollback, services) })
            }
            return .init(phase: .newConversations)
        }
        let isNew = progress.phase == .newConversations
        let page = try await cluster.conversations(
            from: isNew ? rollback.start : nil, after: progress.cursor, limit: Self.pageSize)
        for conversation in page.items
        where conversation.createdAt < (isNew ? rollback.detectedAt : rollback.start)
            && conversation.endedAt ?? .distantFuture >= rollback.start
        {
            try await repair(conversation.id, after: rollback, store)
        }
        if let next = page.nextCursor { return .init(phase: progress.phase, cursor: next) }
        return .init(phase: isNew ? .olderConversations : .done)
    }

    private func repair(_ id: String, after rollback: DatabaseRollback, _ store: RepairStore) async throws {
        guard let conversation = try await cluster.conversationIfPresent(id), !conversation.isErased else {
            return try await store.stopWatching(id)
        }
        let hasMessages = conversation.messageCount ?? 0 > 0
        let messages = hasMessages ? try await cluster.messages(in: id, limit: Self.messageLimit) : []
        var findings: [RepairFinding] = []
        for feature in features {
            findings += try await attempt(feature) {
                try await feature.repair(conversation, messages, after: rollback, services)
            }
        }
        try await store.add(findings, about: id)
        guard let obstacle = findings.first(where: { $0.outcome == .unanswerable }) else { return }
        for message in messages where message.delivery?.state == "pending" {
            let report = DeliveryReport(failure: String(obstacle.detail.prefix(200)))
            try await cluster.reportDelivery(report, of: message.number, in: id)
        }
        if conversation.endedAt != nil { try await store.stopWatching(id) }
    }

    /// Turns a failure into a finding, so that one record cannot stop the repair. An outage is retried instead.
    private func attempt(
        _ feature: any RollbackRepair.Type, _ repair: () async throws -> [RepairFinding]
    ) async throws -> [RepairFinding] {
        do {
            return try await repair()
        } catch  where !Task.isCancelled && !FeedRetryPolicy.isOutage(error) {
            services.failures.report("a repair by \(feature.name) failed", error)
            return [RepairFinding(.needsAttention, "The repair by “\(feature.name)” failed. The log has the cause.")]
        }
    }

    private func followUp(_ rollback: DatabaseRollback, _ store: RepairStore) async throws -> JobKind.Outcome {
        let expiry = (rollback.acceptedAt ?? services.now) + Self.retention
        let watched = try await store.watched(limit: Self.pageSize)
        for id in watched { try await repair(id, after: rollback, store) }
        let rollbacks = try await DatabaseRollbacks(services).detected()
        let isLast = rollbacks.allSatisfy { $0.repairedAt != nil }
        let sweep = FileSweep(services: services)
        let isHeld = try await sweep.mayBeHeld(after: rollbacks)
        if isLast, !isHeld, try await ReplacedFiles(services).deleteBatch() { return .again(at: services.now) }
        guard watched.isEmpty else { return .again(at: services.now + Self.retryInterval) }
        guard !isHeld else { return .again(at: services.now + FileSweep.holdPause) }
        guard services.now >= expiry else { return .again(at: expiry) }
        if try await sweep.isPending(for: rollback) {
            return .again(at: services.now + FileSweep.holdPause)
        }
        try await store.delete(rollback)
        return .done
    }
}
