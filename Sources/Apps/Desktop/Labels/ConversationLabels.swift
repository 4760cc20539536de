import AppCore
import Database
import JSONDocuments
import MessageStore
import TandemSDK

/// A label as a conversation shows it.
package struct ConversationLabel: APIModel {
    package let id: String
    package let name: String
    package let color: String
}

/// Stores the labels of conversations.
package struct ConversationLabels: Sendable {
    /// The most labels of one conversation.
    package static let limit = 20
    /// Changes of conversations share this lock, and the deletion or move of a label takes it alone.
    private static let definitionLock = "label definitions"

    private let services: Services

    package init(_ services: Services) { self.services = services }

    /// Returns an expression for the array of a conversation's label ids. No column of it hides one of the caller's.
    package static func ids(of conversation: String) -> String {
        """
        ARRAY(SELECT label_id FROM conversation_labels AS own_label (labelled, label_id, labelled_at)
            WHERE labelled = \(conversation) ORDER BY labelled_at, label_id)
        """
    }

    /// Returns an expression for a conversation's ``ConversationLabel``s as a JSON array, in the order of adding.
    package static func json(of conversation: SQL) -> SQL {
        """
        (SELECT coalesce(json_agg(json_build_object('id', label, 'name', document->>'name', 'color', document->>'color')
                ORDER BY own_label.time, label), '[]')
            FROM conversation_labels AS own_label JOIN configuration ON kind = 'labels' AND configuration.id = label
            WHERE own_label.conversation = \(sql: conversation))
        """
    }

    /// Returns a query with the columns `conversation` and `label`.
    package static func rows(of conversations: [String]) -> SQL {
        "SELECT conversation, label FROM conversation_labels WHERE conversation = ANY(\(conversations))"
    }

    package func labels(of conversation: String) async throws -> [ConversationLabel] {
        try await labels(of: conversation, in: services.database)
    }

    /// Applies all of the change or nothing, and returns the resulting labels. The caller checks the user's access.
    /// - Parameter audit: receives those labels inside the change's transaction.
    /// - Throws: a 422 ``Problem`` for a label that the conversation cannot have, and a 409 one beyond the limit.
    @discardableResult
    package func change(
        _ change: LabelChange, on conversation: Conversation,
        audit: @Sendable ([ConversationLabel], Transaction) async throws -> Void = { _, _ in }
    ) async throws -> [ConversationLabel] {
        let id = conversation.id
        let labels = try await services.database.transaction { transaction in
            // This also makes the changes of one conversation take turns.
            try await ErasedConversations.refuse(id, in: transaction)
            try await requireUsable(change.add, in: conversation.division, transaction)
            try await transaction.query(
                """
                WITH removed AS (
                    DELETE FROM conversation_labels WHERE conversation = \(id) AND label = ANY(\(change.remove)))
                INSERT INTO conversation_labels SELECT \(id), unnest(\(change.add)::text[]), \(services.now)
                ON CONFLICT DO NOTHING
                """)
            let labels = try await self.labels(of: id, in: transaction)
            guard labels.count <= Self.limit else {
                throw Problem.conflict("A conversation can have at most \(Self.limit) labels. Remove one first.")
            }
            try await services.didChangeText(of: id, in: transaction)
            try await audit(labels, transaction)
            return labels
        }
        services.hub.publish(ConversationSignal.labels.on(id))
        return labels
    }

    func isUsed(_ label: String, in transaction: Transaction) async throws -> Bool {
        try await transaction.lock(Self.definitionLock)
        let rows = try await transaction.query("SELECT FROM conversation_labels WHERE label = \(label) LIMIT 1")
        return rows.isEmpty ? try await LabelReports.retained.contains(label, in: transaction) : true
    }

    func removeEverywhere(_ label: String, in transaction: Transaction) async throws {
        try await transaction.lock(Self.definitionLock)
        try await transaction.query("DELETE FROM conversation_labels WHERE label = \(label)")
        try await LabelReports.retained.remove(label, in: transaction)
    }

    private func labels(of conversation: String, in database: some SQLExecutor) async throws -> [ConversationLabel] {
        try await database.query("SELECT \(sql: Self.json(of: "\(conversation)::text")) AS labels")[0].decode("labels")
    }

    private func requireUsable(_ labels: [String], in division: String, _ transaction: Transaction) async throws {
        guard !labels.isEmpty else { return }
        try await transaction.query("SELECT pg_advisory_xact_lock_shared(hashtextextended(\(Self.definitionLock), 0))")
        let usable: [String] = try await transaction.query(
            """
            SELECT id FROM configuration
            WHERE kind = 'labels' AND id = ANY(\(labels)) AND coalesce(division = \(division), true)
            """
        ).map { try $0.get("id") }
        let problems = labels.enumerated().filter { !usable.contains($1) }.map {
            FieldProblem("/add/\($0.offset)", "names no label that is shared or in the conversation's division")
        }
        guard problems.isEmpty else { throw Problem.invalid(problems) }
    }
}
