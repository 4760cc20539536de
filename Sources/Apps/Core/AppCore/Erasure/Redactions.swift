import Database
import Foundation
import TandemSDK

/// Applies the cluster's redactions to every feature's copies.
package struct Redactions: Sendable {
    /// A job that read a message before its redaction has stored its result after this long.
    package static let settlingTime: TimeInterval = 120
    private static let jobKind = "redactions.apply"

    private let services: Services
    private var cluster: TandemClient { services.erasureClient }

    package init(_ services: Services) { self.services = services }

    /// Runs at once, and again after ``settlingTime``.
    package var job: JobKind {
        JobKind(Self.jobKind, .atLeastOnce(attempts: 100), ownSlots: 2, timeLimit: 300, isInteractive: true) { job in
            let began = services.now
            guard let redactions = try await cluster.ifPresent({ try await $0.redactions(of: job.key) }),
                let newest = redactions.map(\.time).max()
            else { return .done }
            try await services.database.transaction { transaction in
                guard try await !ErasedConversations.contains(job.key, in: transaction) else { return }
                try await apply(redactions, of: job.key, in: transaction)
            }
            for signal in [ConversationSignal.channel, .note, .spoken, .assist] {
                services.hub.publish(signal.on(job.key))
            }
            let settled = newest + Self.settlingTime
            return began < settled ? .again(at: settled) : .done
        }
    }

    func schedule(_ conversations: [String], in transaction: Transaction) async throws {
        guard !conversations.isEmpty else { return }
        try await services.jobs.schedule(Self.jobKind, keys: conversations, at: services.now, in: transaction)
    }

    /// Catches up after a gap in the feed.
    func scheduleAll(in database: Database) async throws {
        try await eachPage { page in
            try await database.transaction { try await schedule(page.map(\.conversation), in: $0) }
        }
    }

    /// Applies all redactions to a backup's rows, before they are served and before its files are stored.
    func applyToRestored(in transaction: Transaction) async throws {
        try await eachPage { page in
            for (conversation, redactions) in Dictionary(grouping: page, by: \.conversation) {
                try await apply(redactions, of: conversation, in: transaction)
            }
        }
    }

    private func apply(_ redactions: [Redaction], of conversation: String, in transaction: Transaction) async throws {
        for data in services.personalData { try await data.redact(redactions, of: conversation, in: transaction) }
    }

    private func eachPage(_ body: ([Redaction]) async throws -> Void) async throws {
        var cursor: String?
        repeat {
            // A node of an earlier release lacks the route, and its cluster has no redactions.
            let page = try await cluster.ifPresent { try await $0.redactions(after: cursor) }
            if let items = page?.items, !items.isEmpty { try await body(items) }
            cursor = page?.nextCursor
        } while cursor != nil
    }
}

extension [Redaction] {
    /// The kind of record for a line of a call's transcript.
    package static let spoken = "spoken"

    /// The numbers of the messages whose text has changed.
    package var textNumbers: [Int] { filter { $0.file == nil }.compactMap(\.message) }

    /// The numbers of the messages that have lost their whole text.
    package var wholeTextNumbers: [Int] { filter { $0.only != "passage" }.textNumbers }

    /// When the transcript's text last changed; nil if only files and notes were redacted.
    package var lastTextChange: Date? {
        filter { ($0.message != nil && $0.file == nil) || $0.record(of: Self.spoken) != nil }.map(\.time).max()
    }

    /// Returns the ids of the records of one kind.
    package func records(of kind: String) -> [String] { compactMap { $0.record(of: kind) } }
}
