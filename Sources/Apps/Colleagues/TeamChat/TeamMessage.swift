import AppCore
import Database
import Foundation

/// A message in a chat, or the record of a change to the chat.
struct TeamMessage: APIModel {
    enum Kind: String, Choice {
        case text, deleted, created, renamed, added, removed, left, meeting
    }

    static let rules = [
        "kind": FieldRule(
            note: "For created and renamed the text is the group's name, and for added and removed the member's."),
        "author": FieldRule(note: "Absent once the user is deleted."),
        "conversation": FieldRule(
            note: "A customer's conversation. If the sender may share, members of its division can read it."),
    ]
    /// The files of a row of `team_messages` named `message`, as JSON.
    static let files: SQL = """
        to_json(ARRAY(
            SELECT json_build_object('id', file.id, 'name', file.name, 'contentType', content_type, 'size', size)
            FROM team_files AS file WHERE file.chat = message.chat AND file.message = message.number
            ORDER BY file.name))
        """
    /// A row of `team_messages` named `message`, as JSON.
    static let json: SQL = """
        json_build_object(
            'number', number, 'kind', kind, 'author', author, 'authorName', author_name, 'clientId', client_id,
            'text', text, 'conversation', conversation, 'time', time, 'editedAt', edited_at, 'files', \(sql: files))
        """

    let number: Int
    let kind: Kind
    let author: String?
    let authorName: String
    let clientId: String?
    let text: String
    let conversation: String?
    let files: [TeamFile]
    let time: Date
    let editedAt: Date?
}
