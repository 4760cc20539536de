import AppCore
import Database
import Foundation
import JourneyEvents

/// Moves events from the ``JourneyInbox`` to the store. Any number of instances can run it.
struct InboxTransfer: Sendable {
    private static let batchLimit = 1_000
    private static let tick = Duration.seconds(1)
    /// The inbox is read at each tick for this long after a write, which can be uncommitted or ahead of the feed.
    private static let attention = Duration.seconds(8)
    /// Finds the events that a crash or another instance has left.
    private static let idlePause = Duration.seconds(15)
    /// An event waits this long for its conversation's medium and division from the feed.
    private static let conversationWait: TimeInterval = 86_400

    let services: Services

    @Sendable func run() async {
        var idleUntil = ContinuousClock.now
        let loop = services.scheduler.loop("journey inbox", every: Self.tick, followsClock: true)
        await loop.run {
            let isActive = JourneyInbox.lastWrite.map { .now < $0 + Self.attention } ?? false
            guard isActive || loop.isHurried || .now >= idleUntil else { return }
            idleUntil = .now + Self.idlePause
            while try await !services.database.query(ready(limit: 1)).isEmpty {
                guard try await services.database.transaction(transfer) == Self.batchLimit else { break }
            }
        }
    }

    /// A type that only a later release knows waits for that release.
    private func ready(limit: Int) -> SQL {
        """
        SELECT id FROM journey_inbox inbox WHERE event->>'type' = ANY(\(AnalysisEvent.Kind.allCases.map(\.rawValue)))
            AND (conversation IS NULL OR EXISTS (SELECT FROM journey_conversations WHERE id = inbox.conversation)
                OR (event->>'time')::timestamptz < \(services.now - Self.conversationWait)
                OR EXISTS (SELECT FROM erased_conversations erased WHERE erased.conversation = inbox.conversation))
        ORDER BY id LIMIT \(limit)
        """
    }

    private func transfer(in transaction: Transaction) async throws -> Int {
        try await JourneyEventStore.lock(exclusively: true, in: transaction)
        let rows = try await transaction.query(
            """
            WITH taken AS (DELETE FROM journey_inbox WHERE id IN (\(sql: ready(limit: Self.batchLimit))) RETURNING *)
            SELECT id::text, event || jsonb_build_object('division', coalesce(nullif(event->>'division', ''),
                (SELECT progress->>'division' FROM journey_conversations WHERE id = taken.conversation), '')) AS event
            FROM taken ORDER BY taken.id
            """)
        let events = try rows.decodeReadable(key: "id", services) { try $0.json("event", as: AnalysisEvent.self) }
        try await JourneyEventStore.insert(events, onRepeat: .addProperties, in: transaction)
        let referred = events.filter { $0.type == .webReferralEvent }.compactMap(\.conversation)
        if !referred.isEmpty { try await JourneyEventStore.move(conversations: referred, in: transaction) }
        return rows.count
    }
}
