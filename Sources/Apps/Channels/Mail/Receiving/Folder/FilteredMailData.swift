import AppCore
import Channels
import Database
import Foundation
import MailFormat
import TandemSDK

/// Erases and exports filtered mail: by the customer that it is linked to, and by the addresses of the
/// profile and its conversations. It also covers spooled mail.
struct FilteredMailData: WaitingData, ConversationAddressData {
    let kind = "filteredMail"
    let services: Services

    /// No row belongs to a conversation.
    func conversations(after cursor: String, limit: Int) -> SQL { "SELECT '' AS conversation WHERE false" }

    func erase(_ conversations: [String], in transaction: Transaction) async throws {}

    func addresses(of conversation: String, in transaction: Transaction) async throws -> [String] {
        let condition = try await Self.isParty(of: [conversation], in: transaction)
        return try await transaction.query("SELECT DISTINCT party FROM mail_filtered WHERE \(sql: condition)")
            .map { try $0.get("party") }
    }

    func erase(address: String, receivedBy time: Date, in transaction: Transaction) async throws {
        try await erase(identifiers: services.withoutHeld([address]), receivedBy: time, in: transaction)
    }

    func arrivals(under address: String) -> SQL { "SELECT time FROM mail_filtered WHERE party = \(address)" }

    func storedIdentifiers(in transaction: Transaction) async throws -> SQL {
        let spooled = try await SpooledSenders(services: services, transaction: transaction).all()
        return "SELECT party AS identifier FROM mail_filtered UNION ALL SELECT unnest(\(spooled)::text[])"
    }

    func eraseWaiting(from identifiers: [String], receivedBy time: Date, in transaction: Transaction) async throws {
        try await SpooledSenders(services: services, transaction: transaction).erase(
            from: identifiers, acceptedBy: time)
    }

    func storedSpelling(of identifier: String) -> String? { Self.party(identifier) }

    func willRestore(file: String, content: [UInt8]) async throws {
        try await PartyBackfill(services: services).read(file: file, content: content)
    }

    func hasFinished(_ erasure: AwaitedErasure) async throws -> Bool {
        try await PartyBackfill(services: services).readBatch()
    }

    func erase(identifiers: [String], receivedBy time: Date, in transaction: Transaction) async throws {
        guard !identifiers.isEmpty else { return }
        // With this lock, either the deletion sees a party that is being read, or its reader sees this erasure.
        try await transaction.query("SELECT FROM mail_filtered WHERE party_due IS NOT NULL ORDER BY id FOR UPDATE")
        try await FilteredFolder(services: services).delete(
            where: "party = ANY(\(identifiers.map(Self.party))) AND time <= \(time)", in: transaction)
    }

    func export(_ subject: DataSubject, limit: Int) async throws -> KeyValuePairs<String, SQL> {
        let isParty = try await Self.isParty(of: subject.conversations, in: services.database)
        let condition: SQL =
            """
            (\(sql: isParty) OR party = ANY(\(subject.identifiers.map(Self.party)))
                AND \(sql: subject.isVisible("division")))
            """
        let spooled = try await services.database.transaction {
            try await SpooledSenders(services: services, transaction: $0).mails(
                from: subject.identifiers.map(Self.party))
        }
        let isVisible = subject.isVisible(document: "\(Mailbox.info.path)::text || '/' || mailbox")
        return [
            "filteredMailByAddress": Self.items(where: "customer IS NULL AND \(sql: condition)", limit: limit),
            "spooledMail": """
            SELECT json_build_object('mailbox', mailbox, 'time', accepted_at, 'originalBase64', content) AS item
            FROM mail_spool WHERE id = ANY(\(Array(spooled.values.joined()))) AND \(sql: isVisible)
            ORDER BY id LIMIT \(limit)
            """,
        ]
    }

    func customers(after cursor: String, limit: Int) -> SQL? {
        "SELECT DISTINCT customer FROM mail_filtered WHERE customer > \(cursor) ORDER BY 1 LIMIT \(limit)"
    }

    func erase(customers: [String], in transaction: Transaction) async throws {
        try await FilteredFolder(services: services).delete(where: "customer = ANY(\(customers))", in: transaction)
    }

    func export(customers: [String], limit: Int) -> KeyValuePairs<String, SQL> {
        ["filteredMail": Self.items(where: "customer = ANY(\(customers))", limit: limit)]
    }

    /// Mail has its domains in ASCII, and the cluster in Unicode.
    private static func party(_ identifier: String) -> String { MailParty.normalized(identifier) ?? identifier }

    private static func isParty(of conversations: [String], in database: some SQLExecutor) async throws -> SQL {
        let addresses = try await ChannelConversation.among(conversations, in: database).map(\.thread.address)
        return "party = ANY(\(addresses))"
    }

    private static func items(where condition: SQL, limit: Int) -> SQL {
        """
        SELECT json_build_object(
            'id', id::text, 'from', sender, 'fromName', sender_name, 'subject', subject, 'reason', reason,
            'time', time) AS item
        FROM mail_filtered WHERE \(sql: condition) ORDER BY id LIMIT \(limit)
        """
    }
}
