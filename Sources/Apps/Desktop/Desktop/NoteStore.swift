import AppCore
import Database

/// Stores the notes of one conversation.
struct NoteStore {
    private static let noteLimit = 1_000
    private static let columns: SQL =
        "id, client_id, kind, json_build_object('id', author, 'name', author_name) AS author, text, time"

    let conversation: String
    let services: Services

    /// Returns the oldest first.
    func notes() async throws -> [Note] {
        try await services.database.query(
            "SELECT \(sql: Self.columns) FROM notes WHERE conversation = \(conversation) ORDER BY id"
        ).decodeReadable(Note.self, services)
    }

    /// Returns the new note, or the author's earlier one with this `clientID`.
    func add(_ kind: Note.Kind, text: String, clientID: String, by user: Principal) async throws -> Note {
        let rows = try await services.database.transaction { transaction in
            try await ErasedConversations.refuse(conversation, in: transaction)
            return try await transaction.query(
                """
                INSERT INTO notes (conversation, author, author_name, client_id, kind, text, time)
                SELECT \(conversation), \(user.id), \(user.name), \(clientID), \(kind.rawValue), \(text),
                    \(services.now)
                WHERE (SELECT count(*) FROM notes WHERE conversation = \(conversation) AND client_id <> \(clientID))
                    < \(Self.noteLimit)
                ON CONFLICT (conversation, author, client_id) DO UPDATE SET client_id = excluded.client_id
                RETURNING \(sql: Self.columns)
                """)
        }
        guard let row = rows.first else {
            throw Problem.conflict("A conversation can have at most \(Self.noteLimit) notes.")
        }
        return try row.decode()
    }
}
