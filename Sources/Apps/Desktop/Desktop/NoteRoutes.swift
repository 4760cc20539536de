import AppCore
import JSONDocuments
import MessageStore

/// Internal notes, and talk between consulting agents. They are never in the transcript, so no channel can send them.
enum NoteRoutes {

    private struct NewNote: APIModel {
        static let rules = [
            "kind": FieldRule(note: "consult is talk between the agents of a consult.", standard: "note"),
            "text": FieldRule(.text(1...10_000)),
            "clientId": FieldRule(.identifier, note: "A repetition with the same id returns the first note."),
        ]
        let kind: Note.Kind
        let text: String
        let clientId: String
    }

    private static let path = "/conversations/{id}/notes"

    static let routes = [
        Route(
            .get, path, "List a conversation's internal notes, oldest first", access: .conversation(.useNotes),
            handler: list),
        Route(.post, path, "Add an internal note", access: .conversation(.useNotes), statuses: [201], handler: add),
    ]

    @Sendable private static func list(_ call: Call, _ reader: ConversationReader) async throws -> ItemList<Note> {
        ItemList(try await NoteStore(conversation: reader.conversation, services: call.services).notes())
    }

    @Sendable private static func add(_ call: Call, _ reader: ConversationReader, _ note: NewNote) async throws -> Note
    {
        let store = NoteStore(conversation: reader.conversation, services: call.services)
        let stored = try await store.add(note.kind, text: note.text, clientID: note.clientId, by: reader.user)
        call.services.hub.publish(ConversationSignal.note.on(reader.conversation))
        return stored
    }
}
