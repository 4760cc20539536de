import AppCore
import Database
import Foundation
import MessageStore
import TandemSDK

/// One account, with everything that its adapter may do. Each call returns after its commit and is safe to repeat.
package struct ChannelContext: Sendable {
    /// A received file that reaches no conversation is deleted after this long.
    package static let fileLifetime: TimeInterval = 35 * 86_400
    /// Keeps outside ids and addresses within the size of an index entry.
    static let idLimit = 600
    /// The name of the one value in `channel_state` that is not an adapter's, and is not encrypted.
    static let connectionTime = "account.connectedAt"

    package let id: String
    package let account: any ChannelAccount
    package let services: Services

    package init(_ account: any ChannelAccount, id: String, _ services: Services) {
        self.account = account
        self.id = id
        self.services = services
    }

    package var kind: String { type(of: account).info.path }
    package var channel: String { type(of: account).channel }
    /// Names the account among those of all kinds.
    package var key: String { "\(kind)/\(id)" }
    package var health: ChannelHealth { ChannelHealth(context: self) }
    package var webhookURL: String { "\(services.settings.apiURL)/channels/\(key)/webhook" }
    var cluster: TandemClient { services.cluster.client(forChannel: channel) }

    /// Stores a customer's message for routing. Returns false for a duplicate, whose stored files are deleted.
    @discardableResult
    package func receive(_ message: IncomingMessage) async throws -> Bool {
        try await services.database.transaction { try await Inbox(context: self).add(message, in: $0) }
    }

    @discardableResult
    package func receive(_ message: IncomingMessage, in transaction: Transaction) async throws -> Bool {
        try await Inbox(context: self).add(message, in: transaction)
    }

    /// Returns whether a message is a duplicate that may be acknowledged, so that its files need not be stored again.
    package func hasReceived(_ externalId: String) async throws -> Bool {
        let rows = try await services.database.query(
            "SELECT FROM channel_incoming WHERE account = \(key) AND external_id = \(externalId.digest)")
        if !rows.isEmpty { try await services.database.fence() }
        return !rows.isEmpty
    }

    /// Stores a receipt for the part with this id. It may arrive before the part's request has returned.
    package func report(_ state: ReceiptState, of externalId: String) async throws {
        try await ReceiptJob.add(state, of: externalId.storable(Self.idLimit), self)
    }

    /// Puts the recipient of a notice on the suppression list. Does nothing for the id of another message.
    /// - Parameter expected: if given, a recipient with another address stays off the list.
    package func suppressRecipient(ofNotice externalId: String, ifAt expected: String?, source: String) async throws {
        let rows = try await services.database.query(
            """
            SELECT address FROM channel_parts JOIN channel_outgoing ON channel_outgoing.id = outgoing
            JOIN channel_threads ON channel_threads.id = thread
            WHERE external_id = \(externalId.storable(Self.idLimit)) AND channel_parts.account = \(key) AND is_notice
            """)
        for row in rows {
            let address: String = try row.get("address")
            guard expected == nil || expected == address else { continue }
            try await Consents(services).set(.optedOut, for: address, on: channel, source: source)
        }
    }

    /// Reports that the customer has read everything that was sent to the thread until this time.
    package func reportRead(threadKey: String, until time: Date) async throws {
        let rows = try await services.database.query(
            """
            SELECT external_id FROM channel_parts JOIN channel_outgoing ON id = outgoing
            WHERE thread = \(sql: threadID(threadKey)) AND time <= \(time) AND external_id IS NOT NULL
            ORDER BY id DESC, part DESC LIMIT 1
            """)
        if let row = rows.first { try await report(.read, of: row.get("external_id")) }
    }

    /// Returns the thread's newest conversation, which may have ended.
    package func conversation(ofThread threadKey: String) async throws -> String? {
        try await ChannelThread.read(key: threadKey, self)?.conversation
    }

    package static func storedName(_ name: String) -> String {
        FileType.safeName(name).nonBlank.map { String($0.unicodeScalars.suffix(200)) } ?? "file"
    }

    /// - Parameter isMasked: whether the caller has masked the cards in the content.
    /// - Throws: a rejection for a text that cannot be checked for cards.
    package func store(
        _ given: [UInt8], name: String, contentType: String, id: String = Signer.randomID(), isMasked: Bool = false
    ) async throws -> StoredFile {
        guard let content = isMasked ? given : try await TextFileMasking.masked(given, services) else {
            throw ChannelFailure.rejected("The file \(TextFileMasking.objection).")
        }
        let name = Self.storedName(name)
        return try await Attachments(services).store(
            content, name: name, type: FileType.contentType(ofReceived: content, name: name, declared: contentType),
            owner: "channel:\(key)", lifetime: Self.fileLifetime, id: id)
    }

    package func content(of file: StoredFile) async throws -> [UInt8] {
        guard let content = try await Attachments(services).content(of: file.id) else {
            throw ChannelFailure.rejected("An attached file no longer exists.")
        }
        return content
    }

    /// Returns a value of the adapter, such as a cursor or a token.
    /// A change of the account's address deletes all values.
    package func state(_ name: String) async throws -> String? {
        try await services.database.query("SELECT value FROM channel_state WHERE account = \(key) AND name = \(name)")
            .first.flatMap { services.openOrReport(try $0.get("value"), for: "\(key)/state") }
    }

    /// Returns when the account was created or its address changed. A poller imports nothing older.
    package func connectedAt() async throws -> Date {
        try await services.database.query(
            "SELECT value::timestamptz FROM channel_state WHERE account = \(key) AND name = \(Self.connectionTime)"
        ).first?.get("value") ?? services.now
    }

    package func setState(_ name: String, to value: String) async throws {
        try await services.database.query(
            """
            INSERT INTO channel_state VALUES (\(key), \(name), \(services.secrets.seal(value, for: "\(key)/state")))
            ON CONFLICT (account, name) DO UPDATE SET value = excluded.value
            """)
    }

    /// Retries the account's waiting messages now, for example after a reconnection.
    package func retrySending() async throws { try await AccountGate.open(key, services, in: services.database) }

    /// Offers a thread's waiting messages again, because one may have become ``OutgoingPart/isFree``.
    package func retryBlockedSending(to threadKey: String) async throws {
        guard try await health.block() != nil else { return }
        let rows = try await services.database.query("SELECT \(sql: threadID(threadKey)) AS id")
        try await SendJob.wake(rows[0].get("id"), services, in: services.database)
    }

    /// Returns an expression for the id of the thread with this key, which can also be a ``SenderAlias``.
    func threadID(_ threadKey: String) -> SQL {
        let given = threadKey.storable(Self.idLimit)
        return """
            coalesce((
                SELECT linked.id FROM channel_threads linked
                WHERE linked.account = \(key) AND linked.alias IS NOT NULL
                    AND (linked.alias = \(given) OR linked.address = \(given))
                ORDER BY linked.received_at DESC NULLS LAST, linked.used_at DESC LIMIT 1
            ), \(String("\(key) \(given)".digest.prefix(40))))
            """
    }
}
