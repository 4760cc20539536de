import AppCore
import Database

/// The values that deleted and erased conversations had in a dimension with a lookup. They last as long as the facts.
package struct RetainedValues: Sendable {
    static let schema = """
        CREATE TABLE report_retained_values (
            dimension text, conversation text COLLATE "C", value text, time timestamptz,
            PRIMARY KEY (conversation, dimension, value, time)
        );
        CREATE INDEX ON report_retained_values (dimension, value);
        """

    static let expiry = ExpiryRule("report_retained_values", heldBy: []) {
        """
        time < \($0)
            AND NOT EXISTS (SELECT FROM report_interactions WHERE conversation = report_retained_values.conversation)
        """
    }

    private let dimension: String

    package init(dimension: String) { self.dimension = dimension }

    /// Returns an expression for the array of a fact's present and retained values, oldest first.
    ///
    /// A value does not count for another ``ReportedConversation`` with the same id.
    /// - Parameters:
    ///   - present: a query of the feature's own conversations, values and the times at which they were set.
    ///   - fact: the alias and a full stop, if the fact's columns `conversation` and `began` need one.
    package func lookup(present: String, fact: String = "") -> String {
        """
        ARRAY(SELECT own_value FROM (
                \(present) UNION ALL
                SELECT conversation, value, time FROM report_retained_values WHERE dimension = '\(dimension)'
            ) AS own (own_conversation, own_value, set_at)
            WHERE own_conversation = \(fact)conversation AND NOT EXISTS (
                SELECT FROM (SELECT conversation, began FROM report_interactions WHERE number > 0 AND dormant IS NULL)
                    AS reuse (reused_id, reused_at)
                WHERE reused_id = own_conversation AND reused_at > least(set_at, \(fact)began)
                    AND reused_at <= greatest(set_at, \(fact)began))
            ORDER BY set_at, own_value)
        """
    }

    /// Runs a deletion that returns conversations, values and times, and retains those.
    package func add(deleting deletion: SQL, in transaction: Transaction) async throws {
        try await transaction.query(
            """
            WITH deleted AS (\(sql: deletion))
            INSERT INTO report_retained_values SELECT \(dimension), * FROM deleted ON CONFLICT DO NOTHING
            """)
    }

    package func contains(_ value: String, in transaction: Transaction) async throws -> Bool {
        try await !transaction.query("SELECT FROM \(sql: rows(of: value)) LIMIT 1").isEmpty
    }

    package func remove(_ value: String, in transaction: Transaction) async throws {
        try await transaction.query("DELETE FROM \(sql: rows(of: value))")
    }

    private func rows(of value: String) -> SQL {
        "report_retained_values WHERE dimension = \(dimension) AND value = \(value)"
    }
}
