package import JSONDocuments
import Routing

/// The messages of conversations.
extension Schema {
    /// Other schemes could run code in the browser of a user who clicks the link.
    static let attachmentAddress = "^https://[!-~]+$"

    private static let sender = Schema.choice(["customer", "agent", "system"])
    private static let words = Schema.text(0...32_768)
    private static let attachments = Schema.list(
        .object(
            "Attachment",
            [
                .required("name", .text(1...255)), .required("contentType", .text(1...127), "As image/png."),
                .required(
                    "url", .text(9...2_048, attachmentAddress), "The file's location. The cluster never fetches it."),
                .optional("redacted", .flag, "Set by Tandem on the placeholder of a redacted file."),
            ]), 0...MessageContent.attachmentLimit, unique: nil)

    /// An https address without credentials, which could disguise its host.
    static let linkAddress = "^https://[A-Za-z0-9][A-Za-z0-9.-]*(:[0-9]{1,5})?([/?#][!-~]*)?$"
    private static let link = Schema.text(9...2_048, linkAddress)
    private static let buttonLabel = Schema.text(1...80)
    private static let payload = Schema.text(1...1_000)
    private static let messageNumber = Schema.integer(1...Int64.max)

    private static let quickReplies = Schema.list(
        .object(
            "QuickReply", [.required("label", buttonLabel), .required("payload", payload, "Unique in the message.")]),
        0...MessageContent.quickReplyLimit, unique: nil)
    private static let cardButton = Schema.object(
        "CardButton",
        [.required("label", buttonLabel), .optional("payload", payload, "Either this or url."), .optional("url", link)])
    private static let card = Schema.object(
        "Card",
        [
            .required("title", .text(1...200)), .optional("text", .text(1...1_000)), .optional("imageUrl", link),
            .optional("imageDescription", .text(1...200), "The text alternative. Leave it out for a decorative image."),
            .optional("buttons", .list(cardButton, 0...MessageCard.buttonLimit, unique: nil)),
        ])
    private static let cards = Schema.list(card, 0...MessageContent.cardLimit, unique: nil)
    private static let newChoice = Schema.object(
        "MessageChoiceInput",
        [.required("message", messageNumber, "The message that offered it."), .required("payload", payload)])

    private static let outsidePayload = Field.optional(
        "payload", payload, "Of a selected button that no message of the conversation offered. It is not checked.")

    private static let deliveryState = Schema.choice(DeliveryState.allCases.map(\.rawValue))
    private static let failureReason = Field.optional(
        "reason", .text(1...200), "The cause of a failure, for the agent.")
    static let deliveryReport = Schema.object(
        "DeliveryReport",
        [
            .required("state", .choice(["sent", "delivered", "read", "failed"])), failureReason,
            .optional(
                "includeEarlier", .flag, standard: false, "Also covers all earlier messages that have not failed."),
        ])
    static let deliveryResult = Schema.object(
        "DeliveryResult", [.optional("state", deliveryState, "The state of the message after all reports so far.")])

    static let newMessage = Schema.object(
        "MessageInput",
        [
            .optional(
                "from", sender,
                """
                An integration writes as the customer unless it sends system. An admin must set it. Other \
                callers write as their own agent.
                """
            ),
            .required(
                "text", words,
                "Plain text, stored unchanged except for card numbers: escape it for display. Can be empty only with attachments."
            ),
            .optional("attachments", attachments),
            .optional("quickReplies", quickReplies), .optional("cards", cards, "Several cards form a carousel."),
            .optional("choice", newChoice, "The quick reply or card button that the customer selected."),
            outsidePayload,
            .optional("lease", leaseNumber, "Refuses the message unless the caller still holds this lease."),
            .optional(
                "ticket", .integer(1...Int64(UInt32.max)),
                "Refuses the message unless this is still the conversation's ticket, and no agent is connected."),
            .optional("afterEnd", .flag, "Accepts the message also for a day after the end, which it does not undo."),
            .optional("forward", .flag, "An agent's message to a third party, which does not count as a reply."),
        ])

    package static let message = Schema.object(
        "Message",
        [
            .required("number", .integer(1...Int64.max), "The message's position in the conversation, without gaps."),
            .required("time", .time), .required("from", sender), .optional("agent", .text(1...255)),
            .required("text", words), .required("attachments", attachments),
            .optional("quickReplies", quickReplies), .optional("cards", cards),
            .optional("fallbackText", .text(1...262_144), "The text, cards and quick replies as plain text."),
            .optional("choice", adding([.required("label", buttonLabel)], to: newChoice, as: "MessageChoice")),
            outsidePayload,
            .optional(
                "delivery", .object("MessageDelivery", [.required("state", deliveryState), failureReason]),
                "Present on messages to the customer."),
            .optional("redacted", .flag, "The text is a placeholder. Each file has its own flag."),
        ])

    static let transcript = Schema.object(
        "Transcript",
        [
            .required("conversation", .identifier), .required("messages", .list(message), "Newest first."),
        ])
}
