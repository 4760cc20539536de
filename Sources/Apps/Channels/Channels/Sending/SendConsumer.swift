import AppCore
import Database
import Foundation
import JSONDocuments
import TandemSDK

/// Queues every message that an agent or the system posts to a channel's conversation. Notes are not in the feed.
struct SendConsumer: FeedConsumer {
    struct Posted {
        let conversation: String
        let number: Int
        let time: Date
        var traceId: String?
    }

    /// A resynchronization covers the threads that were used within this time.
    private static let recentPeriod: TimeInterval = 30 * 86_400

    let name = "channels"
    let eventTypes: EventSelection = ["conversation.messagePosted"]
    let batchInterval = Duration.milliseconds(150)
    let services: Services

    func isAffected(by events: [TandemEvent], in database: Database) async throws -> Bool {
        try await !ChannelConversation.among(Self.posted(in: events).map(\.conversation), in: database).isEmpty
    }

    func apply(_ events: [TandemEvent], in transaction: Transaction) async throws {
        try await queue(Self.posted(in: events), in: transaction)
    }

    private static func posted(in events: [TandemEvent]) -> [Posted] {
        events.compactMap { event -> Posted? in
            guard event.type == "com.tandem.conversation.messagePosted.v1", let data = event.document["data"],
                data["from"]?.text != "customer", let number = data["number"]?.integer
            else { return nil }
            return Posted(
                conversation: String(event.subject.trimmingPrefix("conversation/")), number: Int(number),
                time: event.time, traceId: event.traceId)
        }
    }

    func resynchronize(in database: Database) async throws {
        let cluster = services.cluster.client(forChannel: name)
        var page = [""]
        while let cursor = page.last {
            page = try await database.query(
                """
                SELECT conversation FROM channel_threads
                WHERE conversation > \(cursor) AND used_at > \(services.now - Self.recentPeriod) ORDER BY 1 LIMIT 50
                """
            ).map { try $0.get("conversation") }
            for id in page where try await cluster.conversationIfPresent(id) != nil {
                var unsent: [Posted] = []
                for message in try await cluster.messages(in: id) where message.delivery?.state == "pending" {
                    try await failIfOptionsAreLost(message, in: id)
                    unsent.append(Posted(conversation: id, number: message.number, time: message.time))
                }
                try await database.transaction { try await queue(unsent, in: $0) }
            }
        }
    }

    /// A restored database can be older than the cluster. Without its options, a private reply could become public.
    private func failIfOptionsAreLost(_ message: Message, in conversation: String) async throws {
        let options = try await ReplyLog(conversation: conversation, services: services).options(of: message)
        guard message.agent != nil, options.visibility == nil,
            // The repair of a rollback decides on these, and lists them.
            try await DatabaseRollbacks(services).detected(after: message.time).isEmpty
        else { return }
        try await services.report(
            .failed("Its recipients are unknown after a restore or a long outage. Send it again."), of: message.number,
            in: conversation)
    }

    func queue(_ posted: [Posted], in transaction: Transaction) async throws {
        for conversation in try await ChannelConversation.among(posted.map(\.conversation), in: transaction) {
            for message in posted where message.conversation == conversation.id {
                let trace = Trace(id: message.traceId)
                await trace.run { services.logStep("message queued", ["conversation": "\(conversation.id)"]) }
                let place: SQL = "conversation = \(conversation.id) AND number = \(message.number)"
                // A cluster that was restored from a backup gives out some numbers a second time.
                try await transaction.query(
                    "DELETE FROM channel_outgoing WHERE \(sql: place) AND time < \(message.time - 10) AND NOT is_notice"
                )
                try await transaction.query(
                    """
                    INSERT INTO channel_outgoing (thread, conversation, number, time, trace_id)
                    VALUES (\(conversation.thread.id), \(conversation.id), \(message.number), \(message.time),
                        \(trace.id))
                    ON CONFLICT DO NOTHING
                    """)
            }
            try await conversation.resumeSending(services, in: transaction)
        }
    }
}
