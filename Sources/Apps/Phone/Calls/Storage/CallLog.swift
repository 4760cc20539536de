import AppCore
import Database
import FlowEngine
import Foundation
import JSONDocuments
import TandemSDK

/// Stores the records of calls, and erases and exports all stored data of calls.
struct CallLog: AddressKeyedData {
    struct Entry: Decodable {
        let record: CallRecord
        let conversation: String
    }

    let services: Services

    func save(_ record: CallRecord, of conversation: String, in division: String) async throws {
        try await services.database.transaction { transaction in
            try await ErasedConversations.refuse(conversation, in: transaction)
            try await transaction.query(
                """
                INSERT INTO calls VALUES (
                    \(record.id), \(conversation), \(division), \(record.startedAt), \(try record.json().encodedText))
                ON CONFLICT (id) DO UPDATE SET division = excluded.division, record = excluded.record
                """)
        }
    }

    /// Returns the newest record of a call that started within the last day. Each of its conversations has one.
    func latestRecord(ofCall id: String) async throws -> Entry? {
        let rows = try await services.database.query(
            """
            SELECT record, conversation FROM calls
            WHERE started_at > \(services.now - 86_400) AND starts_with(id, \(id)) AND conversation <> ''
            ORDER BY started_at DESC LIMIT 1
            """)
        return try rows.first?.decode(Entry.self)
    }

    /// Returns the records of a conversation's calls, oldest first.
    func records(of conversation: String) async throws -> [CallRecord] {
        try await services.database.query(
            """
            SELECT id, record, conversation FROM calls WHERE conversation = \(conversation)
            ORDER BY started_at LIMIT 100
            """
        ).decodeReadable(Entry.self, services).map(\.record)
    }

    static func records(of conversation: String, in transaction: Transaction) async throws -> [CallRecord] {
        try await transaction.query("SELECT record FROM calls WHERE conversation = \(conversation) LIMIT 100")
            .map { try $0.decode("record") }
    }

    static func numbers(in conversations: [String], _ database: some SQLExecutor) async throws -> [String] {
        try await database.query(
            "SELECT record->>'number' AS number FROM calls WHERE conversation = ANY(\(conversations))"
        )
        .compactMap { try $0.optional("number") }
    }

    func conversations(after cursor: String, limit: Int) -> SQL {
        "SELECT DISTINCT conversation FROM calls WHERE conversation > \(cursor) ORDER BY 1 LIMIT \(limit)"
    }

    /// The report on authentication keeps its counts.
    func erase(_ conversations: [String], in transaction: Transaction) async throws {
        try await SetAsideFiles.erase(naming: conversations, at: services.now, in: transaction)
        try await CallDetails.anonymize(conversations: conversations, in: transaction)
        try await transaction.query(
            """
            UPDATE calls SET conversation = '', record = record - 'number' - 'participants' - 'attributes'
            WHERE conversation = ANY(\(conversations))
            """)
    }

    func storedIdentifiers(in transaction: Transaction) -> SQL {
        "SELECT unnest(numbers) AS identifier FROM call_details"
    }

    func hasFinished(_ erasure: AwaitedErasure) async throws -> Bool {
        try await !SetAsideFiles.hasErasedFolders(since: erasure.createdAt, in: services.database)
    }

    func erase(identifiers: [String], receivedBy time: Date, in transaction: Transaction) async throws {
        try await SetAsideFiles.erase(naming: identifiers, writtenBy: time, at: services.now, in: transaction)
        try await CallDetails.anonymize(numbers: identifiers, begunBy: time, in: transaction)
    }

    func export(_ subject: DataSubject, limit: Int) async throws -> KeyValuePairs<String, SQL> {
        let conversations = subject.conversations
        let numbers = try await Self.numbers(in: conversations, services.database)
        return [
            "calls": """
            SELECT record::json AS item FROM calls WHERE conversation = ANY(\(conversations))
            ORDER BY started_at LIMIT \(limit)
            """,
            "callDetails": """
            SELECT detail::json AS item FROM call_details
            WHERE conversation = ANY(\(conversations)) OR numbers && \(numbers)::text[]
                OR numbers && \(subject.identifiers)::text[] AND \(sql: subject.isVisible("division"))
            ORDER BY began LIMIT \(limit)
            """,
        ]
    }

    func authenticationStatistics(
        in period: QueryPeriod, for user: Principal
    ) async throws -> [AuthenticationStatistics] {
        try await services.database.query(
            """
            WITH own AS (
                SELECT record ->> 'ownNumber' AS number,
                    facts ->> 'authentication' <> \(Authentication.unknown.rawValue) AS is_identified,
                    facts ->> 'authentication' = \(Authentication.verified.rawValue) AS is_verified,
                    facts ->> 'authenticationMethod' AS method, facts ->> 'authenticationFailure' AS failure,
                    coalesce(substring(facts ->> 'authenticationAttempts' FROM '^[0-9]{1,6}$')::int, 0) AS attempts,
                    record -> 'endedAt' IS NOT NULL AND NOT record -> 'segments' @> '[{"kind": "queue"}]'
                        AND NOT record -> 'segments' @> '[{"kind": "talk"}]' AS is_contained
                FROM calls, LATERAL (SELECT record -> 'authentication' AS facts) found
                WHERE \(sql: period.condition) AND (\(user.seesAllDivisions) OR division = ANY(\(user.divisions)))
                    AND facts -> 'authentication' IS NOT NULL AND record ->> 'direction' = 'inbound')
            SELECT to_json(totals) AS item FROM (
                SELECT number, count(*) AS calls, count(*) FILTER (WHERE is_identified) AS identified,
                    count(*) FILTER (WHERE is_verified) AS verified,
                    count(*) FILTER (WHERE is_identified AND method = 'number') AS "byNumber",
                    count(*) FILTER (WHERE is_identified AND is_contained) AS contained,
                    round(avg(attempts), 2) AS "averageAttempts",
                    (SELECT coalesce(json_object_agg(failure, count), '{}') FROM (
                        SELECT failure, count(*) FROM own same
                        WHERE same.number = own.number AND failure IS NOT NULL GROUP BY 1) counted
                    ) AS failures
                FROM own GROUP BY 1 ORDER BY 1) totals
            """
        ).map { try $0.decode("item") }
    }
}
