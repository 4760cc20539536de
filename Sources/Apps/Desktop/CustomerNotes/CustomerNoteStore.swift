import AppCore
import Database
import JSONDocuments

/// Stores customers' notes. Changes are audited without their text, which erasure would not reach there.
struct CustomerNoteStore: PersonalData {
    static let noteLimit = 200

    let services: Services

    /// Returns the newest first.
    func notes(of customer: NotedCustomer) async throws -> [CustomerNote] {
        try await services.database.query(
            "SELECT * FROM customer_notes WHERE \(sql: Self.isVisible(for: customer)) ORDER BY id DESC"
        ).decodeReadable(CustomerNote.self, services)
    }

    /// Returns the new note, or the author's earlier one with this `clientID`.
    func add(_ text: String, clientID: String, to customer: NotedCustomer) async throws -> CustomerNote {
        let user = customer.user
        return try await services.database.transaction { transaction in
            try await Self.lock(customer.id, in: transaction)
            // An erasure that this check misses waits for the lock, and then deletes the note.
            guard
                try await !services.cluster.client(forChannel: "customer-notes").customerRecords([customer.id]).isEmpty
            else { throw Problem.conflict("This customer was erased. Nothing can be added.") }
            let text = try await services.masked(text)
            let rows = try await transaction.query(
                """
                INSERT INTO customer_notes (customer, divisions, author, author_name, client_id, text, time)
                SELECT \(customer.id), \(customer.writtenDivisions)::text[], \(user.id), \(user.name), \(clientID),
                    \(text), \(services.now)
                WHERE (SELECT count(*) FROM customer_notes WHERE customer = \(customer.id) AND client_id <> \(clientID))
                    < \(Self.noteLimit)
                ON CONFLICT (customer, author, client_id) DO UPDATE SET client_id = excluded.client_id
                RETURNING *, xmax = 0 AS is_new
                """)
            guard let row = rows.first else {
                throw Problem.conflict("A customer can have at most \(Self.noteLimit) notes. Delete an older one.")
            }
            let note: CustomerNote = try row.decode()
            if try row.get("is_new") { try await audit(customer, after: ["note": .text(note.id)], in: transaction) }
            return note
        }
    }

    /// - Parameter author: nil for any.
    /// - Returns: false if the user sees no such note.
    func delete(_ id: Int, by author: String?, of customer: NotedCustomer) async throws -> Bool {
        try await services.database.transaction { transaction in
            let rows = try await transaction.query(
                """
                DELETE FROM customer_notes WHERE id = \(id) AND \(sql: Self.isVisible(for: customer))
                    AND (\(author == nil) OR author = \(author)) RETURNING id
                """)
            if !rows.isEmpty { try await audit(customer, before: ["note": .text(String(id))], in: transaction) }
            return !rows.isEmpty
        }
    }

    func removeAuthor(_ user: String, in transaction: Transaction) async throws {
        try await transaction.query("UPDATE customer_notes SET author = NULL WHERE author = \(user)")
    }

    private func audit(
        _ customer: NotedCustomer, before: JSONValue? = nil, after: JSONValue? = nil, in transaction: Transaction
    ) async throws {
        try await AuditLog.record(
            kind: "customer-notes", id: customer.id, before: before, after: after, by: customer.user, at: services.now,
            in: transaction)
    }

    private static func isVisible(for customer: NotedCustomer) -> SQL {
        """
        customer = ANY(\(customer.records)) AND (\(customer.readDivisions == nil) OR divisions = '{}'
            OR divisions && \(customer.readDivisions ?? [])::text[])
        """
    }

    private static func lock(_ customer: String, in transaction: Transaction) async throws {
        try await transaction.lock("customer notes \(customer)")
    }

    // MARK: personal data

    func conversations(after cursor: String, limit: Int) -> SQL { "SELECT '' AS conversation WHERE false" }

    func erase(_ conversations: [String], in transaction: Transaction) async throws {}

    func export(_ conversations: [String], limit: Int) -> KeyValuePairs<String, SQL> { [:] }

    func customers(after cursor: String, limit: Int) -> SQL? {
        "SELECT DISTINCT customer FROM customer_notes WHERE customer > \(cursor) ORDER BY 1 LIMIT \(limit)"
    }

    func erase(customers: [String], in transaction: Transaction) async throws {
        for customer in customers.sorted() { try await Self.lock(customer, in: transaction) }
        try await transaction.query("DELETE FROM customer_notes WHERE customer = ANY(\(customers))")
    }

    func export(customers: [String], limit: Int) -> KeyValuePairs<String, SQL> {
        [
            "customerNotes": """
            SELECT json_build_object('author', author, 'text', text, 'time', time) AS item
            FROM customer_notes WHERE customer = ANY(\(customers)) ORDER BY id LIMIT \(limit)
            """
        ]
    }
}
