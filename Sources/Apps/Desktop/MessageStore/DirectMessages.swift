import AppCore
import Cryptography
import Database
import TandemSDK

/// Posts customers' messages while PostgreSQL is unavailable, and writes their rows when it has returned.
///
/// It uses the same idempotency key as ``InboundMessages``, so a repetition has no effect on either path or on any
/// instance, with or without the row. The row extends that beyond the lifetime of the key.
package final class DirectMessages: Sendable {
    /// The most keys that a message tries. It leaves some attempts to ``InboundMessages``.
    private static let attemptLimit = 3
    private static let rebuildInterval = Duration.seconds(1)

    private let channel: String
    private let services: Services
    private let missing: MissingRows

    package init(channel: String, _ services: Services) {
        self.channel = channel
        self.services = services
        missing = MissingRows(channel: channel, services)
    }

    /// Returns the message's number, or nil if it was posted in another form and only its row has the number.
    /// - Parameter wasOpen: whether the conversation is known to be open, so that a refusal may be a cached one.
    package func post(
        _ message: NewMessage, _ outsideID: String, in thread: String, conversation: String, wasOpen: Bool
    ) async throws -> Int? {
        let id = Self.rowID(channel, thread, outsideID)
        do {
            let cluster = services.cluster.client(forChannel: channel)
            let posted = try await InboundMessages.withKeys(row: id, attempts: 1...(wasOpen ? Self.attemptLimit : 1)) {
                try await cluster.postMessage(message, in: conversation, key: $0)
            }
            missing.add(.init(thread: thread, outsideID: outsideID, conversation: conversation, number: posted.number))
            return posted.number
        } catch let error as TandemError where error.isKeyReused {
            return nil
        }
    }

    /// Writes the missing rows until the task is cancelled.
    @Sendable package func rebuildRows() async {
        await services.scheduler.loop("missing rows", every: Self.rebuildInterval).run {
            for row in missing.all {
                guard services.hasDatabase, !Task.isCancelled else { break }
                do {
                    try await insert(row)
                } catch DatabaseError.unavailable {
                    break
                } catch let problem as Problem where problem.status == 409 {
                    // The conversation was erased.
                } catch {
                    services.failures.report("the row of a message cannot be rebuilt", error)
                }
                missing.remove(row)
            }
        }
    }

    /// Returns a UUID as PostgreSQL prints it. The derivation never changes, because all instances must agree on it.
    static func rowID(_ channel: String, _ thread: String, _ outsideID: String) -> String {
        let digest = Digest.of("\(channel)\0\(thread)\0\(outsideID)")
        return [0..<4, 4..<6, 6..<8, 8..<10, 10..<16].map { Secrets.hex(Array(digest[$0])) }.joined(separator: "-")
    }

    private func insert(_ row: MissingRows.Entry) async throws {
        let id = Self.rowID(channel, row.thread, row.outsideID)
        try await services.database.transaction { transaction in
            try await ErasedConversations.refuse(row.conversation, in: transaction)
            try await transaction.query(
                """
                INSERT INTO inbound_messages (id, channel, thread, outside_id, conversation, number)
                VALUES (\(id), \(channel), \(row.thread), \(row.outsideID), \(row.conversation), \(row.number))
                ON CONFLICT (channel, thread, outside_id) DO UPDATE
                SET conversation = excluded.conversation, number = excluded.number WHERE inbound_messages.number IS NULL
                """)
        }
    }
}

extension TandemError {
    package var isKeyReused: Bool {
        if case .refused(let problem) = self { problem.type.hasSuffix("idempotency-key-reused") } else { false }
    }
}
