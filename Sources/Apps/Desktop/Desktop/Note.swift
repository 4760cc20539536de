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

    let id: String
    let clientId: String
    let kind: Kind
    let author: NoteAuthor
    let text: String
    let time: Date
}
