import AppCore
import Database

/// Stores the ``ScriptState`` of each conversation.
struct ScriptStates: PersonalData {
    let services: Services

    func read(_ conversation: String, in executor: some SQLExecutor) async throws -> ScriptState {
        try await executor.query("SELECT state FROM script_states WHERE conversation = \(conversation)").first?.json(
            "state")
            ?? ScriptState()
    }

    /// Changes of one conversation run one at a time on all instances, under the lock of its erasure.
    func update(_ conversation: String, _ change: (inout ScriptState) throws -> Void) async throws {
        try await services.database.transaction { transaction in
            try await ErasedConversations.refuse(conversation, in: transaction)
            var state = try await read(conversation, in: transaction)
            try change(&state)
            state.fields = try await services.masked(state.fields) { $0.fields($1) }
            let json = try state.jsonText()
            try await transaction.query(
                """
                INSERT INTO script_states VALUES (\(conversation), \(json)) ON CONFLICT (conversation)
                DO UPDATE SET state = excluded.state
                """)
        }
        services.hub.publish(ConversationSignal.guidance.on(conversation))
    }

    func conversations(after cursor: String, limit: Int) -> SQL {
        "SELECT conversation FROM script_states WHERE conversation > \(cursor) ORDER BY 1 LIMIT \(limit)"
    }

    func erase(_ conversations: [String], in transaction: Transaction) async throws {
        try await transaction.query("DELETE FROM script_states WHERE conversation = ANY(\(conversations))")
    }

    func export(_ conversations: [String], limit: Int) -> KeyValuePairs<String, SQL> {
        [
            "scripts": """
            SELECT to_json(script_states) AS item FROM script_states
            WHERE conversation = ANY(\(conversations)) ORDER BY conversation LIMIT \(limit)
            """
        ]
    }
}
