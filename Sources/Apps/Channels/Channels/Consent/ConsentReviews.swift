import Alerts
import AppCore
import Database
import Foundation
import JSONDocuments

/// The undecided ``ConsentReview``s. A decision deletes its row and stays in the audit log.
package struct ConsentReviews: Sendable {
    static let schema = """
        CREATE TABLE consent_reviews (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            channel text NOT NULL,
            address text NOT NULL,
            text text,
            includes_calls boolean NOT NULL,
            incoming bigint NOT NULL,
            conversation text,
            division text,
            time timestamptz NOT NULL
        );
        CREATE INDEX ON consent_reviews (address);
        CREATE INDEX ON consent_reviews (incoming);
        CREATE INDEX ON consent_reviews (conversation);
        """
    private static let limitPerAddress = 20
    private static let textLimit = 2_000
    /// The agent of the conversation has this long before supervisors get an alert.
    private static let alertDelay: TimeInterval = 3_600
    private static let alertPrefix = "channels/consent-reviews/"

    private let services: Services
    private let database: any SQLExecutor

    package init(_ services: Services, in transaction: Transaction? = nil) {
        self.services = services
        database = transaction ?? services.database
    }

    /// Returns those of the addresses that wait for a decision, on any channel.
    package func undecided(among addresses: [String]) async throws -> [String] {
        try await database.query("SELECT DISTINCT address FROM consent_reviews WHERE address = ANY(\(addresses))")
            .map { try $0.get("address") }
    }

    func add(
        _ message: IncomingMessage, row: Int, about address: String, includesCalls: Bool, _ context: ChannelContext
    ) async throws {
        // A flow may conceal a card number or a PIN in the transcript, so this copy must not have it.
        let text = [message.subject, message.text].compactMap(\.self).joined(separator: "\n").storable(Self.textLimit)
            .replacing(/(?:•••• )?\d(?:[ -]?\d){2,}/, with: "…")
        try await database.query(
            """
            INSERT INTO consent_reviews (channel, address, text, includes_calls, incoming, division, time)
            SELECT \(context.channel), \(address), \(text), \(includesCalls), \(row), \(context.account.division),
                \(services.now)
            WHERE \(Self.limitPerAddress) > (SELECT count(*) FROM consent_reviews WHERE address = \(address))
            """)
    }

    /// Records the conversation that a message has reached.
    func locate(row: Int, in conversation: String, division: String?) async throws {
        try await database.query(
            """
            UPDATE consent_reviews SET conversation = \(conversation), division = nullif(\(division), '')
            WHERE incoming = \(row)
            """)
    }

    /// Returns a page, oldest first.
    func list(for user: Principal, after cursor: Int, limit: Int) async throws -> ItemList<ConsentReview> {
        let rows = try await database.query(
            """
            SELECT * FROM consent_reviews WHERE id > \(cursor) AND \(sql: Self.isVisible(to: user))
            ORDER BY id LIMIT \(limit + 1)
            """)
        return try ItemList(rows: rows, limit: limit, services)
    }

    func list(in conversation: String) async throws -> [ConsentReview] {
        try await database.query(
            """
            SELECT * FROM consent_reviews WHERE conversation = \(conversation) ORDER BY id LIMIT \(Self.limitPerAddress)
            """
        ).decode()
    }

    /// - Parameter conversation: one that the user may read; nil allows the reviews of the user's divisions.
    func decide(
        _ id: String, in conversation: String?, _ decision: ConsentReview.Decision, by user: Principal
    ) async throws {
        let scope: SQL = conversation == nil ? Self.isVisible(to: user) : "conversation = \(conversation)"
        try await services.database.transaction { transaction in
            let closed = try await close("id = \(Int(id) ?? 0) AND \(sql: scope)", decision, by: user, transaction)
            guard let review = closed.first else { throw Problem.notFound("such undecided message") }
            if decision == .optOut {
                try await record(.optedOut, for: review.address, on: review.channel, by: user, transaction)
            } else {
                try await Consents(services, in: transaction).announceChange(for: review.address, on: review.channel)
            }
        }
    }

    /// Records a user's entry in the consent list, which also decides the reviews of its address.
    func record(_ state: Consents.State, for address: String, on channel: String, by user: Principal) async throws {
        try await services.database.transaction { try await record(state, for: address, on: channel, by: user, $0) }
    }

    private func record(
        _ state: Consents.State, for address: String, on channel: String, by user: Principal, _ transaction: Transaction
    ) async throws {
        let decision: ConsentReview.Decision = state == .optedOut ? .optOut : .noOptOut
        _ = try await close("address = \(address) AND channel = \(channel)", decision, by: user, transaction)
        try await Consents(services, in: transaction).set(state, for: address, on: channel, source: "user:\(user.id)")
    }

    /// Raises an alert for each division with overdue reviews, and a new one each day.
    func reconcileAlerts() async throws {
        let rows = try await database.query(
            "SELECT DISTINCT division FROM consent_reviews WHERE time < \(services.now - Self.alertDelay)")
        let day = Int(services.now.timeIntervalSince1970) / 86_400
        let alerts = try rows.map { row in
            let division: String? = try row.optional("division")
            return Alert(
                key: "\(Self.alertPrefix)\(division ?? "")/\(day)", severity: .warning,
                title: "Possible opt-outs wait for a decision",
                detail: "Campaigns hold these contacts back until then.",
                link: "/admin/consent-reviews", audience: .permission(.reviewConsents, division: division))
        }
        try await AlertInbox(services).reconcile(alerts, under: Self.alertPrefix, in: database)
    }

    private func close(
        _ condition: SQL, _ decision: ConsentReview.Decision, by user: Principal, _ transaction: Transaction
    ) async throws -> [ConsentReview] {
        let reviews = try await transaction.query("DELETE FROM consent_reviews WHERE \(sql: condition) RETURNING *")
            .decode(ConsentReview.self)
        for review in reviews {
            // Erasure does not cover the audit log, so it gets neither address nor text.
            let entry = JSONValue.fields([
                "decision": .text(decision.rawValue), "channel": .text(review.channel),
                "conversation": review.conversation.map(JSONValue.text),
            ])
            try await AuditLog.record(
                kind: "consent-reviews", id: review.id, before: nil, after: entry, by: user, at: services.now,
                in: transaction)
            guard decision == .optOut, review.includesCalls else { continue }
            try await Consents(services, in: transaction).set(
                .optedOut, for: review.address, on: "voice", source: "user:\(user.id)")
        }
        return reviews
    }

    private static func isVisible(to user: Principal) -> SQL {
        "(\(user.seesAllDivisions) OR division = ANY(\(user.divisions)))"
    }
}
