import AppCore
import JSONDocuments
import MessageStore

/// Internal notes, and talk between consulting agents. They are never in the transcript, so no channel can send them.
enum NoteRoutes {

    private struct NewNote: APIModel {
        static let rules = [
            "kind": FieldRule(note: "consult is talk between the agents of a consult.", standard: "note"),
            "text": FieldRule(.text(1...10_000), note: "@ and a colleague's name or username notifies the colleague."),
            "clientId": FieldRule(.identifier, note: "A repetition with the same id returns the first note."),
        ]
        let kind: Note.Kind
        let text: String
        let clientId: String
    }

    private struct MentionChoice: APIModel {
        static let rules = ["handle": FieldRule(note: "The text to write after @.")]
        let id: String
        let name: String
        let handle: String
    }

    private static let path = "/conversations/{id}/notes"
    private static let mentionLimit = 20
    private static let choiceLimit = 8
    private static let access = Access.conversation(.useNotes, admitsLookUp: true)

    static let routes = [
        Route(.get, path, "List a conversation's internal notes, oldest first", access: access, handler: list),
        Route(.post, path, "Add an internal note", access: access, statuses: [201], handler: add),
        Route(
            .get, "/conversations/{id}/mention-choices", "Find the colleagues whom a note can mention",
            access: .conversation(.shareConversations, admitsLookUp: true), query: [Route.search], handler: choices),
    ]

    @Sendable private static func list(_ call: Call, _ reader: ConversationReader) async throws -> ItemList<Note> {
        ItemList(try await NoteStore(conversation: reader.conversation, services: call.services).notes())
    }

    @Sendable private static func add(_ call: Call, _ reader: ConversationReader, _ note: NewNote) async throws -> Note
    {
        let store = NoteStore(conversation: reader.conversation, services: call.services)
        let mentions = try await mentions(in: note.text, by: reader, call.services)
        let stored = try await store.add(
            note.kind, text: store.masked(note.text, by: reader.user.id), mentions: mentions, clientID: note.clientId,
            by: reader)
        call.services.hub.publish(ConversationSignal.note.on(reader.conversation))
        return stored
    }

    private static func mentions(
        in text: String, by reader: ConversationReader, _ services: Services
    ) async throws -> [Note.NoteMention] {
        guard text.contains("@"), reader.user.has(.shareConversations) else { return [] }
        let found = try await colleagues(.mentioned(in: text), of: reader, services).find(in: text)
            .filter { $0.colleague.id != reader.user.id }
        guard found.count <= mentionLimit else {
            throw Problem.invalid("/text", "may mention at most \(mentionLimit) colleagues")
        }
        return found.map { Note.NoteMention(id: $0.colleague.id, name: $0.colleague.name, text: $0.text) }
    }

    @Sendable private static func choices(
        _ call: Call, _ reader: ConversationReader
    ) async throws -> ItemList<MentionChoice> {
        let query = (call.query["q"] ?? "").searchKey
        let mentions = try await colleagues(.containing(query), of: reader, call.services)
        let others = mentions.colleagues.filter { $0.id != reader.user.id }
        func begins(_ colleague: Mentions.Colleague) -> Bool { " \(colleague.name)".searchKey.contains(" \(query)") }
        return ItemList(
            (others.filter(begins) + others.filter { !begins($0) }).prefix(choiceLimit).map {
                MentionChoice(id: $0.id, name: $0.name, handle: mentions.handle(of: $0))
            })
    }

    private static func colleagues(
        _ search: UserSearch, of reader: ConversationReader, _ services: Services
    ) async throws -> Mentions {
        let found = try await services.sessions.users(matching: search, with: .useNotes, in: reader.division(services))
        return Mentions(colleagues: found.map { .init(id: $0.user.id, name: $0.user.name, username: $0.username) })
    }
}
