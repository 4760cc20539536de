import AppCore

/// The options with which a message of a conversation was sent.
struct SentReply: APIModel {
    let number: Int
    let options: ReplyOptions
}
