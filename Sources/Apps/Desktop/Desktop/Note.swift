import AppCore
import Foundation

/// An internal note, or a message between consulting agents.
struct Note: APIModel {
    enum Kind: String, Choice {
        case note, consult
    }

    struct NoteAuthor: APIModel {
        let id: String
        let name: String
    }

    struct NoteMention: APIModel {
        static let rules = ["text": FieldRule(note: "The mention as the note has it, with its @.")]
        let id: String
        let name: String
        let text: String
    }

    static let rules = ["mentions": FieldRule(note: "The colleagues who were notified. Absent if there are none.")]

    let id: String
    let clientId: String
    let kind: Kind
    let author: NoteAuthor
    let text: String
    let time: Date
    let mentions: [NoteMention]?
}
