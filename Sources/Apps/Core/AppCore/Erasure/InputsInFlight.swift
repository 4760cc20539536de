import Database
import Foundation
import TandemSDK

/// Extends an erasure to the messages and tasks that were received before it, and are routed while it runs.
///
/// Such input creates the customer again. So routing stores each sender's hash, an erasure stores its time, and
/// whichever comes second starts a ``LateErasure``.
package struct InputsInFlight: Sendable {
    /// A row with a `locator` stands for deleted input whose conversation is unknown, and has a random id for it.
    /// `customer` is the record through which a ``LateErasure`` erases the conversation. A row without a digest
    /// stands for a record that late input has created.
    static let schema = """
        CREATE TABLE routed_inputs (
            conversation text,
            digest text,
            received_at timestamptz NOT NULL,
            routed_at timestamptz NOT NULL,
            is_late boolean NOT NULL DEFAULT false,
            is_awaited boolean NOT NULL DEFAULT true,
            locator text,
            customer text,
            PRIMARY KEY (conversation, digest)
        );
        CREATE INDEX ON routed_inputs (digest);
        """
    /// As long as the event feed can delay an erasure by default.
    static let days = 7
    static let expiry = ExpiryRule("routed_inputs", fixedDays: days, heldBy: []) {
        "routed_at < \($0) AND NOT (is_late AND is_awaited)"
    }
    private static let searchJob = "erasure.locate"
    /// No job that routes input runs for longer.
    private static let routingLimit: TimeInterval = 900

    private let services: Services
    private var digests: ErasureDigests { ErasureDigests(services: services) }

    package init(_ services: Services) { self.services = services }

    /// Returns the condition that the sender of an input was erased after it was received.
    package func isErased(_ identifiers: [String], receivedAt time: Date?) -> SQL {
        guard let time else { return "false" }
        return """
            EXISTS (SELECT FROM erasure_digests
                WHERE digest IN (\(sql: digests.digests(of: identifiers))) AND erased_at >= \(time))
            """
    }

    /// Records that an input has opened a conversation or work item.
    package func didOpen(
        _ conversation: String, from identifiers: [String], receivedAt time: Date, in database: some SQLExecutor
    ) async throws {
        guard !identifiers.isEmpty else { return }
        let rows = try await database.query(
            """
            WITH added AS (
                INSERT INTO routed_inputs SELECT \(conversation), digest, \(time), \(services.now)
                FROM (\(sql: digests.digests(of: identifiers))) AS sender GROUP BY digest
                ON CONFLICT (conversation, digest) DO UPDATE SET routed_at = excluded.routed_at,
                    received_at = greatest(routed_inputs.received_at, excluded.received_at))
            SELECT WHERE \(sql: isErased(identifiers, receivedAt: time))
            """)
        if !rows.isEmpty { try await scheduleLate(where: "conversation = \(conversation)", in: database) }
    }

    /// Records that an erasure has deleted input, which may have opened a conversation without a call of `didOpen`.
    package func didDelete(
        _ locator: InputLocator, from identifiers: [String], receivedAt time: Date, in transaction: Transaction
    ) async throws {
        let sealed = services.secrets.seal(try locator.jsonText(), for: Self.searchJob)
        try await transaction.query(
            """
            INSERT INTO routed_inputs (conversation, digest, received_at, routed_at, locator)
            SELECT \(Signer.randomID()), digest, \(time), \(services.now), \(sealed)
            FROM (\(sql: digests.digests(of: identifiers))) AS sender ON CONFLICT DO NOTHING
            """)
    }

    /// Records that a ``LateErasure`` is about to erase a customer, to which a stalled job can still link newer input.
    func willErase(recreated customer: String) async throws {
        try await services.database.query(
            """
            INSERT INTO routed_inputs (conversation, digest, received_at, routed_at, customer)
            VALUES (\(customer), '', \(services.now), \(services.now), \(customer)) ON CONFLICT DO NOTHING
            """)
    }

    /// Returns the conversations or customers whose erasure extends to the sender's other input. For a late one, the
    /// first erasure has covered that, and anything newer must stay.
    func withoutLate(_ conversations: [String], in transaction: Transaction) async throws -> [String] {
        guard !conversations.isEmpty else { return [] }
        return try await transaction.query(
            """
            SELECT unnest(\(conversations)::text[]) AS conversation
            EXCEPT SELECT conversation FROM routed_inputs WHERE conversation = ANY(\(conversations)) AND customer IS NOT NULL
            """
        ).map { try $0.get("conversation") }
    }

    /// - Parameter identifiers: those that no other customer has. They must be in ``ErasureDigests``.
    func didErase(_ identifiers: [String], of customer: String, at time: Date, in transaction: Transaction) async throws
    {
        try await transaction.query(
            """
            UPDATE erasure_digests SET erased_at = greatest(erased_at, \(time)), unconfirmed_customer = \(customer)
            WHERE digest IN (\(sql: digests.digests(of: identifiers)))
            """)
    }

    func remove(_ conversations: [String], in database: some SQLExecutor) async throws {
        try await database.query("DELETE FROM routed_inputs WHERE conversation = ANY(\(conversations))")
    }

    /// Starts to erase the conversations that an erasure has missed. Returns whether none is left.
    func finish(_ erasure: AwaitedErasure) async throws -> Bool {
        let isOwn: SQL = "unconfirmed_customer = ANY(\(erasure.customers))"
        guard try await scheduleLate(where: isOwn, in: services.database) == 0 else { return false }
        try await services.database.query("UPDATE erasure_digests SET unconfirmed_customer = NULL WHERE \(sql: isOwn)")
        return true
    }

    var jobs: [JobKind] {
        [LateErasure(services: services).job, JobKind(Self.searchJob, .atLeastOnce(attempts: .max), run: search)]
    }

    /// Looks for the conversation of deleted input: at once, and again when no instance can still be routing it.
    @Sendable private func search(_ job: Job) async throws -> JobKind.Outcome {
        let database = services.database
        let rows = try await database.query("SELECT * FROM routed_inputs WHERE conversation = \(job.key)")
        guard let row = rows.first else { return .done }
        let deletedAt: Date = try row.get("routed_at")
        let isLast = services.now >= deletedAt + Self.routingLimit
        if let json = services.secrets.open(try row.get("locator"), for: Self.searchJob) {
            let locator = try TandemJSON.decode(InputLocator.self, from: Array(json.utf8))
            let found = try await locator.conversations(receivedAt: row.get("received_at"), services)
            for conversation in found where !conversation.isErased {
                guard try await mark(conversation, for: job.key), case .thread = locator else { continue }
                // It has no message, and no agent could answer it. If this fails, an agent ends it.
                _ = try? await services.erasureClient.abandonConversation(conversation.id)
            }
            if found.isEmpty, !isLast {
                try await database.query("UPDATE routed_inputs SET is_awaited = false WHERE conversation = \(job.key)")
                return .again(at: deletedAt + Self.routingLimit)
            }
        }
        try await remove([job.key], in: database)
        return .done
    }

    /// Returns false if the conversation is recorded already, or is anonymous without the sender's address.
    private func mark(_ conversation: Conversation, for input: String) async throws -> Bool {
        let given = Array((conversation.customer ?? [:]).values)
        let senders = digests.digests(of: given + given.map { $0.lowercased() })
        return try await services.database.transaction { transaction in
            let added = try await transaction.query(
                """
                INSERT INTO routed_inputs SELECT \(conversation.id), digest, received_at, routed_at FROM routed_inputs
                WHERE conversation = \(input) AND (\(conversation.customerId != nil) OR digest IN (\(sql: senders)))
                    AND NOT EXISTS (SELECT FROM routed_inputs WHERE conversation = \(conversation.id))
                ON CONFLICT DO NOTHING RETURNING digest
                """)
            try await scheduleLate(where: "conversation = \(conversation.id)", in: transaction)
            return !added.isEmpty
        }
    }

    /// Returns the number of rows that the erasure must wait for.
    @discardableResult
    private func scheduleLate(where condition: SQL, in database: some SQLExecutor) async throws -> Int {
        // A restore replaces the jobs, but not these rows.
        let rows = try await database.query(
            """
            SELECT conversation, locator, EXISTS (SELECT FROM jobs WHERE key = routed_inputs.conversation
                AND kind = ANY(\([LateErasure.name, Self.searchJob])) AND state = 'pending') AS has_job
            FROM routed_inputs JOIN erasure_digests USING (digest)
            WHERE \(sql: condition) AND received_at <= erased_at AND is_awaited
            """)
        for row in rows where try !row.get("has_job", as: Bool.self) {
            let conversation: String = try row.get("conversation")
            let kind = try row.optional("locator", as: String.self) == nil ? LateErasure.name : Self.searchJob
            try await services.jobs.schedule(kind, key: conversation, at: services.now, in: database)
            try await database.query("UPDATE routed_inputs SET is_late = true WHERE conversation = \(conversation)")
        }
        return rows.count
    }
}
