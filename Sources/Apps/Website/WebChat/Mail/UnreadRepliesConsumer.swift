import JSONDocuments
import Foundation
import AppCore
import Database
import TandemSDK

/// Starts an ``UnreadRepliesJob`` when an agent writes to a visitor who may get mail.
struct UnreadRepliesConsumer: FeedConsumer {
    let name = "webChat"
    let eventTypes: EventSelection = ["conversation.messagePosted"]
    let batchInterval = Duration.seconds(2)
    let services: Services

    func isAffected(by events: [TandemEvent], in database: Database) async throws -> Bool {
        try await !conversations(of: events, in: database).isEmpty
    }

    func apply(_ events: [TandemEvent], in transaction: Transaction) async throws {
        try await schedule(conversations(of: events, in: transaction), in: transaction)
    }

    func resynchronize(in database: Database) async throws {
        try await database.transaction { try await schedule(VisitorMailStore(database: $0).mailable(nil), in: $0) }
    }

    private func conversations(of events: [TandemEvent], in database: any SQLExecutor) async throws -> [String] {
        let ids = events.filter { $0.document["data"]?["from"]?.text == "agent" }
            .map { String($0.subject.trimmingPrefix("conversation/")) }
        return ids.isEmpty ? [] : try await VisitorMailStore(database: database).mailable(ids)
    }

    private func schedule(_ conversations: [String], in transaction: Transaction) async throws {
        try await services.jobs.schedule(
            UnreadRepliesJob.name, keys: conversations, at: services.now + UnreadReplies.pauseWhileAway,
            in: transaction)
    }
}
