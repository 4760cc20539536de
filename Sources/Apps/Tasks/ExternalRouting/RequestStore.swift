import AppCore
import Database
import JSONDocuments

/// Adds and finds the routing requests of one case system. `RequestTracker` changes them.
struct RequestStore {
    struct Stored: Decodable {
        let number: String
        let request: RoutingRequest
    }

    let link: SystemLink

    func find(_ externalID: String) async throws -> Stored? {
        try await row(externalID)?.decode(Stored.self)
    }

    func number(of externalID: String) async throws -> String? {
        try await row(externalID)?.get("number")
    }

    /// Stores the request before the cluster has it, with a job that completes the creation after a crash.
    /// Returns false if its external id is taken.
    func add(_ request: RoutingRequest, submission: JSONValue) async throws -> Bool {
        let submission = try await link.services.masked(submission) { $0.request($1) }
        return try await link.services.database.transaction { transaction in
            let keys: [String] = try await transaction.query(
                """
                INSERT INTO case_requests (system, external_id, submission, request)
                VALUES (\(link.id), \(request.externalId), \(submission.encodedText),
                    \(try request.json().encodedText))
                ON CONFLICT DO NOTHING RETURNING system || '/' || number AS key
                """
            ).map { try $0.get("key") }
            try await SystemJob.request.schedule(
                keys, after: RequestTracker.recheckDelay, link.services, in: transaction)
            return !keys.isEmpty
        }
    }

    func page(
        states: [String], externalID: String?, before cursor: Int, limit: Int
    ) async throws -> ItemList<RoutingRequest> {
        let named: SQL = externalID.map { "external_id = \($0)" } ?? "true"
        // One subquery for each state, so that the index by state can supply the order.
        let rows = try await link.services.database.query(
            """
            SELECT page.* FROM unnest(\(states)::text[]) AS wanted, LATERAL (
                SELECT number, request FROM case_requests
                WHERE system = \(link.id) AND state = wanted AND number < \(cursor) AND \(sql: named)
                ORDER BY number DESC LIMIT \(limit + 1)) AS page
            ORDER BY number DESC LIMIT \(limit + 1)
            """)
        return try ItemList(rows: rows, limit: limit, key: "number", link.services) {
            try $0.decode("request")
        }
    }

    private func row(_ externalID: String) async throws -> Row? {
        try await link.services.database.query(
            "SELECT number, request FROM case_requests WHERE system = \(link.id) AND external_id = \(externalID)"
        ).first
    }
}
