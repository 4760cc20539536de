import AppCore
import Database
import Foundation
import JSONDocuments
import MessageStore

/// Internal notes, and talk between consulting agents. They are never in the transcript, so no channel can send them.
enum NoteRoutes {
    private enum Kind: String, Choice {
        case note, consult
    }

    private struct NoteAuthor: APIModel {
        let id: String
        let name: String
    }

    private struct Note: APIModel {
        let id: String
        let clientId: String
        let kind: Kind
        let author: NoteAuthor
        let text: String
        let time: Date

        init(_ row: Row) throws {
            id = try row.get("id")
            clientId = try row.get("client_id")
            text = try row.get("text")
            time = try row.get("time")
            kind = Kind(rawValue: try row.get("kind")) ?? .note
            author = NoteAuthor(id: try row.get("author"), name: try row.get("author_name"))
        }
    }

    private struct NewNote: APIModel {
        static let rules = [
            "kind": FieldRule(note: "consult is talk between the agents of a consult.", standard: "note"),
            "text": FieldRule(.text(1...10_000)),
            "clientId": FieldRule(.identifier, note: "A repetition with the same id returns the first note."),
        ]
        let kind: Kind
        let text: String
        let clientId: String
    }

    private static let notesPerConversation = 1_000
    private static let path = "/conversations/{id}/notes"

    static let routes = [
        Route(
            .get, path, "List a conversation's internal notes, oldest first", access: .conversation(.useNotes),
            handler: list),
        Route(.post, path, "Add an internal note", access: .conversation(.useNotes), statuses: [201], handler: add),
    ]

    @Sendable private static func list(_ call: Call, _ reader: ConversationReader) async throws -> ItemList<Note> {
        let rows = try await call.services.database.query(
            "SELECT * FROM notes WHERE conversation = \(reader.conversation) ORDER BY id")
        return ItemList(try rows.map(Note.init))
    }

    @Sendable private static func add(_ call: Call, _ reader: ConversationReader, _ note: NewNote) async throws -> Note
    {
        let (conversation, user) = (reader.conversation, reader.user)
        let rows = try await call.services.database.transaction { transaction in
            try await ErasedConversations.refuse(conversation, in: transaction)
            return try await transaction.query(
                """
                INSERT INTO notes (conversation, author, author_name, client_id, kind, text, time)
                SELECT \(conversation), \(user.id), \(user.name), \(note.clientId), \(note.kind.rawValue), \(note.text), \(call.services.now)
                WHERE (SELECT count(*) FROM notes WHERE conversation = \(conversation) AND client_id <> \(note.clientId))
                    < \(notesPerConversation)
                ON CONFLICT (conversation, author, client_id) DO UPDATE SET client_id = excluded.client_id RETURNING *
                """)
        }
        guard let row = rows.first else {
            throw Problem.conflict("A conversation can have at most \(notesPerConversation) notes.")
        }
        call.services.hub.publish(ConversationSignal.note.on(conversation))
        return try Note(row)
    }
}
