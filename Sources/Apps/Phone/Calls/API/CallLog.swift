import AppCore
import Database
import Desktop
import FlowEngine
import Foundation
import JSONDocuments
import MessageStore
import Payments
import TandemSDK

/// Stores the records of calls, and reports on them.
struct CallLog: AddressKeyedData {
    private struct ConversationCalls: APIModel {
        let calls: [CallRecord]
        let payments: [Payment]
    }

    private struct SpokenMessage: APIModel {
        static let rules = ["from": FieldRule(.choice(["customer", "agent"]))]
        let number: Int
        let time: Date
        let from: String
        let agent: String?
        let text: String
    }

    /// The inbound calls to one number that reached an authenticate step.
    private struct AuthenticationStatistics: APIModel {
        static let rules = [
            "identified": FieldRule(note: "Includes the verified calls."),
            "contained": FieldRule(note: "Identified calls that ended without a queue."),
            "averageAttempts": FieldRule(note: "Entries of an identifier or a code in each call."),
            "failures": FieldRule(note: "By reason: identifier, code, optOut or backend."),
        ]

        let number: String
        let calls: Int
        let identified: Int
        let verified: Int
        let byNumber: Int
        let contained: Int
        let averageAttempts: Double
        let failures: [String: Int]
    }

    let services: Services

    static var routes: [Route] {
        [
            Route(
                .get, "/conversations/{id}/calls",
                "Read the participants, segments and payments of a conversation's calls",
                access: .conversation(nil), handler: calls),
            Route(
                .get, "/conversations/{id}/spoken-messages", "Read the transcript of a call with an agent",
                access: .conversation(nil),
                query: [.optional("after", .integer(0...1_000_000), "The number of the last known message.")],
                handler: transcript),
            Route(
                .get, "/authentication-statistics", "Count identified and verified callers by dialled number",
                access: .permission(.readCalls), query: QueryPeriod.fields, handler: statistics),
        ]
    }

    func save(_ record: CallRecord, of conversation: String, in division: String) async throws {
        try await services.database.transaction { transaction in
            try await ErasedConversations.refuse(conversation, in: transaction)
            try await transaction.query(
                """
                INSERT INTO calls VALUES (\(record.id), \(conversation), \(division), \(record.startedAt), \(try record.json().encodedText))
                ON CONFLICT (id) DO UPDATE SET (division, record) = (excluded.division, excluded.record)
                """)
        }
    }

    /// Returns the newest record of a call that started within the last day. Each of its conversations has one.
    func latestRecord(ofCall id: String) async throws -> (record: CallRecord, conversation: String)? {
        let rows = try await services.database.query(
            """
            SELECT record, conversation FROM calls
            WHERE started_at > \(services.now - 86_400) AND starts_with(id, \(id)) AND conversation <> ''
            ORDER BY started_at DESC LIMIT 1
            """)
        return try rows.first.map { (try $0.json("record"), try $0.get("conversation")) }
    }

    func conversations(after cursor: String, limit: Int) -> SQL {
        "SELECT DISTINCT conversation FROM calls WHERE conversation > \(cursor) ORDER BY 1 LIMIT \(limit)"
    }

    /// The report on authentication keeps its counts.
    func erase(_ conversations: [String], in transaction: Transaction) async throws {
        try await SetAsideFiles.erase(naming: conversations, at: services.now, in: transaction)
        try await CallDetails.anonymize(where: "conversation = ANY(\(conversations))", in: transaction)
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

    func erase(identifiers: [String], in transaction: Transaction) async throws {
        try await SetAsideFiles.erase(naming: identifiers, at: services.now, in: transaction)
        try await CallDetails.anonymize(where: "numbers && \(identifiers)::text[]", in: transaction)
    }

    func export(_ subject: DataSubject, limit: Int) async throws -> KeyValuePairs<String, SQL> {
        let conversations = subject.conversations
        let numbers = try await Calls.numbers(in: conversations, services.database)
        return [
            "calls":
                "SELECT record::json AS item FROM calls WHERE conversation = ANY(\(conversations)) ORDER BY started_at LIMIT \(limit)",
            "callDetails": """
            SELECT detail::json AS item FROM call_details WHERE conversation = ANY(\(conversations)) OR numbers && \(numbers)::text[]
                OR numbers && \(subject.identifiers)::text[] AND \(sql: subject.isVisible("division"))
            ORDER BY began LIMIT \(limit)
            """,
        ]
    }

    @Sendable private static func calls(_ call: Call, _ reader: ConversationReader) async throws -> ConversationCalls {
        let rows = try await call.services.database.query(
            "SELECT record FROM calls WHERE conversation = \(reader.conversation) ORDER BY started_at LIMIT 100")
        var records: [CallRecord] = try rows.map { try $0.json("record") }
        // An agent is not shown who has listened in.
        for index in records.indices where !reader.user.has(.readCalls) {
            records[index].participants.removeAll { $0.role == .supervisor }
        }
        return ConversationCalls(
            calls: records, payments: try await PaymentStore(call.services).payments(of: reader.conversation))
    }

    @Sendable private static func transcript(
        _ call: Call, _ reader: ConversationReader
    ) async throws -> ItemList<SpokenMessage> {
        let messages = try await SpokenMessages(call.services).messages(
            in: reader.conversation, after: call.query["after"].flatMap { Int($0) } ?? 0)
        return ItemList(
            messages.map {
                SpokenMessage(number: $0.number, time: $0.time, from: $0.from, agent: $0.agent, text: $0.text)
            })
    }

    @Sendable private static func statistics(
        _ call: Call, _ user: Principal
    ) async throws -> ItemList<AuthenticationStatistics> {
        let rows = try await call.services.database.query(
            """
            WITH own AS (
                SELECT record ->> 'ownNumber' AS number, facts ->> 'authentication' <> \(Authentication.unknown.rawValue) AS is_identified,
                    facts ->> 'authentication' = \(Authentication.verified.rawValue) AS is_verified,
                    facts ->> 'authenticationMethod' AS method, facts ->> 'authenticationFailure' AS failure,
                    coalesce(substring(facts ->> 'authenticationAttempts' FROM '^[0-9]{1,6}$')::int, 0) AS attempts,
                    record -> 'endedAt' IS NOT NULL AND NOT record -> 'segments' @> '[{"kind": "queue"}]'
                        AND NOT record -> 'segments' @> '[{"kind": "talk"}]' AS is_contained
                FROM calls, LATERAL (SELECT record -> 'authentication' AS facts) found
                WHERE \(sql: try QueryPeriod(call).condition) AND (\(user.seesAllDivisions) OR division = ANY(\(user.divisions)))
                    AND facts -> 'authentication' IS NOT NULL AND record ->> 'direction' = 'inbound')
            SELECT to_json(totals) AS item FROM (
                SELECT number, count(*) AS calls, count(*) FILTER (WHERE is_identified) AS identified,
                    count(*) FILTER (WHERE is_verified) AS verified, count(*) FILTER (WHERE is_identified AND method = 'number') AS "byNumber",
                    count(*) FILTER (WHERE is_identified AND is_contained) AS contained, round(avg(attempts), 2) AS "averageAttempts",
                    (SELECT coalesce(json_object_agg(failure, count), '{}') FROM (
                        SELECT failure, count(*) FROM own same WHERE same.number = own.number AND failure IS NOT NULL GROUP BY 1) counted
                    ) AS failures
                FROM own GROUP BY 1 ORDER BY 1) totals
            """)
        return ItemList(try rows.map { try $0.json("item") })
    }
}
