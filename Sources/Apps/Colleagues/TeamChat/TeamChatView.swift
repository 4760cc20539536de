import AppCore

/// A chat, as one member sees it.
struct TeamChatView: APIModel {
    struct TeamMember: APIModel {
        let id: String
        let name: String
    }

    static let schemaName = "TeamChat"
    static let rules = [
        "name": FieldRule(note: "Absent in a chat of two."), "members": FieldRule(note: "Without disabled users."),
        "read": FieldRule(note: "The number of the last message that you have read."),
        "inMeeting": FieldRule(note: "The users who are in its video call."),
    ]

    let id: String
    let name: String?
    let members: [TeamMember]
    let read: Int
    let unread: Int
    let lastMessage: TeamMessage?
    let inMeeting: [String]
}
