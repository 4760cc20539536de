package import JSONDocuments
import Routing

/// What is written in conversations.
extension Schema {
    /// Others could run something in the browser of whoever clicks.
    static let attachmentAddress = "^https://[!-~]+$"

    private static let sender = Schema.choice(["customer", "agent", "system"])
    private static let words = Schema.text(0...32_768)
    private static let attachments = Schema.list(
        .object(
            "Attachment",
            [
                .required("name", .text(1...255)), .required("contentType", .text(1...127), "As image/png."),
                .required(
                    "url", .text(9...2_048, attachmentAddress), "Where the file lies; the cluster never fetches it."),
            ]), 0...MessageContent.attachmentLimit, unique: nil)

    static let newMessage = Schema.object(
        "MessageInput",
        [
            .optional(
                "from", sender,
                "An integration writes for the customer unless it says system; an admin says for whom. Others write as the agent that they are."
            ),
            .required(
                "text", words, "Plain text, kept as it is: whoever shows it escapes it. Empty only with attachments."),
            .optional("attachments", attachments),
        ])

    package static let message = Schema.object(
        "Message",
        [
            .required("number", .integer(1...Int64.max), "Its place in the conversation, without gaps."),
            .required("time", .time), .required("from", sender), .optional("agent", .text(1...255)),
            .required("text", words), .required("attachments", attachments),
        ])

    static let transcript = Schema.object(
        "Transcript",
        [
            .required("conversation", .identifier), .required("messages", .list(message), "The newest first."),
        ])
}
