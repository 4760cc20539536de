import AppCore
import Database
import Foundation
import JSONDocuments
import PhoneNumbers
import TandemSDK

/// Links tasks without an item to their customers ahead of an erasure, whose events name only a customer's id.
///
/// A job looks up each task that stays pending, and again each one that a new or changed customer may match.
struct CustomerMatcher: FeedConsumer {
    struct WaitingTask {
        let id: String
        let customer: String?
        let division: String?
        let contact: JSONValue
        let receivedAt: Date
    }

    private static let kind = "capture.match"
    /// Most tasks have their item by then, and need no look-up.
    private static let delay: TimeInterval = 1
    private static let rowsPerRun = 100
    private static let identifierBytes = 320
    private static let phoneDigits = 6
    private static let unmatched: SQL = "contact IS NOT NULL AND customer IS NULL"

    let name = "workCapture"
    let eventTypes: EventSelection = ["customer", "conversation.identified"]
    let batchInterval = Duration.milliseconds(500)
    let services: Services

    /// Returns the value of the column `contact`, or nil if the fields name no customer.
    static func contact(in fields: JSONValue) -> JSONValue? {
        let identifiers = (fields.nested["customer"]?.members ?? []).filter { member in
            let bytes = (member.value.text ?? "").utf8
            return (1...identifierBytes).contains(bytes.count) && !bytes.contains(0)
        }
        guard !identifiers.isEmpty else { return nil }
        let keys: [JSONValue] = identifiers.map { .text(key($0.value.text ?? "")) }
        return ["identifiers": .object(identifiers), "keys": .list(keys)]
    }

    /// Returns the part that the spellings of an identifier share. It only selects the tasks to look up.
    static func key(_ identifier: String) -> String {
        let text = String(identifier.lowercased().prefix { $0 != "\0" })
        if let end = text.dropFirst().firstIndex(of: "@") { return String(text[..<end]) }
        let digits: String = text.filter(\.isWholeNumber)
        return digits.count < phoneDigits ? text : String(digits.suffix(phoneDigits))
    }

    /// Finds the customer among those that the task's division can see.
    func customer(of contact: JSONValue?, division: String?) async throws -> String? {
        for identifier in contact?["identifiers"]?.members ?? [] {
            do {
                let found = try await services.captureClient(division: division)
                    .resolveCustomer(document: .object([identifier]))
                if let id = found["customer"]?["id"]?.text { return id }
            } catch let error as TandemError where error.isFinal {
                continue
            }
        }
        return nil
    }

    /// Returns the tasks without an item that name one of these identifiers, in any spelling.
    func waitingTasks(naming identifiers: [String], in database: some SQLExecutor) async throws -> [WaitingTask] {
        let rows = try await database.query(
            """
            SELECT id, customer, contact, division, received_at FROM captured_tasks
            WHERE (\(sql: Self.unmatched) OR customer IS NOT NULL)
                AND contact->'keys' ?| \(identifiers.map(Self.key))::text[]
            """)
        guard !rows.isEmpty else { return [] }
        let country = try await country()
        return try rows.compactMap { row in
            let contact = try row.document("contact")
            guard Self.identifiers(in: contact, country: country).contains(where: identifiers.contains) else {
                return nil
            }
            return try WaitingTask(
                id: row.get("id"), customer: row.optional("customer"), division: row.optional("division"),
                contact: contact,
                receivedAt: row.get("received_at"))
        }
    }

    /// Returns the identifiers of all tasks without a customer, as the cluster spells them.
    func unmatchedIdentifiers(in database: some SQLExecutor) async throws -> [String] {
        let rows = try await database.query("SELECT contact FROM captured_tasks WHERE \(sql: Self.unmatched)")
        guard !rows.isEmpty else { return [] }
        let country = try await country()
        return try rows.flatMap { Self.identifiers(in: try $0.document("contact"), country: country) }
    }

    private func country() async throws -> String? {
        try await services.captureClient(division: nil).organization().country
    }

    static func identifiers(in contact: JSONValue, country: String?) -> [String] {
        (contact["identifiers"]?.members ?? []).flatMap { readings(of: $0, country: country) }
    }

    /// An ambiguous number matches no customer, but an erasure must reach its task.
    private static func readings(of identifier: JSONValue.Member, country: String?) -> [String] {
        guard let text = identifier.value.text else { return [] }
        return switch identifier.name {
        case "phone": PhoneReading(text, country: country).candidates.map(\.e164)
        case "email": [text.lowercased()]
        default: [text]
        }
    }

    func wake(_ batch: String, in transaction: any SQLExecutor) async throws {
        try await services.jobs.schedule(Self.kind, key: batch, at: services.now + Self.delay, in: transaction)
    }

    var job: JobKind {
        JobKind(Self.kind, .atLeastOnce(attempts: .max), ownSlots: 2) { job in
            do {
                return try await match(job.key)
            } catch is TandemError {
                return .again(at: services.now + TaskWorker.outagePause)
            }
        }
    }

    func apply(_ events: [TandemEvent], in transaction: Transaction) async throws {
        let customers = events.compactMap { event -> String? in
            if event.type.hasPrefix("com.tandem.customer.") { return String(event.subject.trimmingPrefix("customer/")) }
            // A first conversation in a division makes the customer visible there.
            guard event.type == "com.tandem.conversation.identified.v1" else { return nil }
            return event.document["data"]?["customerId"]?.text
        }
        guard !customers.isEmpty,
            try await !transaction.query("SELECT FROM captured_tasks WHERE \(sql: Self.unmatched) LIMIT 1").isEmpty
        else { return }
        let records = try await services.captureClient(division: nil).customerRecords(Array(Set(customers)))
        let keys: [String] = records.flatMap(\.identifiers).map(Self.key)
        try await requestMatch(where: "contact->'keys' ?| \(keys)::text[]", in: transaction)
    }

    func resynchronize(in database: Database) async throws { try await requestMatch(where: "true", in: database) }

    private func requestMatch(where condition: SQL, in database: any SQLExecutor) async throws {
        let rows = try await database.query(
            """
            WITH due AS (
                UPDATE captured_tasks SET match_requests = match_requests + 1
                WHERE \(sql: Self.unmatched) AND \(sql: condition) RETURNING batch)
            SELECT DISTINCT batch FROM due
            """)
        for row in rows { try await wake(row.get("batch"), in: database) }
    }

    /// Starts with the last rows, which wait longest for their items. A request during a look-up repeats it.
    private func match(_ batch: String) async throws -> JobKind.Outcome {
        let rows = try await services.database.query(
            """
            SELECT id, contact, division, match_requests FROM captured_tasks
            WHERE batch = \(batch) AND \(sql: Self.unmatched) AND match_requests > 0
            ORDER BY id DESC LIMIT \(Self.rowsPerRun)
            """)
        for row in rows {
            let id: Int = try row.get("id")
            let requests: Int = try row.get("match_requests")
            let found = try await customer(of: row.document("contact"), division: row.optional("division"))
            try await services.database.query(
                """
                UPDATE captured_tasks SET customer = \(found), match_requests = 0
                WHERE id = \(id) AND \(sql: Self.unmatched) AND match_requests = \(requests)
                """)
        }
        return rows.isEmpty ? .done : .again(at: services.now)
    }
}
