import TandemSDK

/// The quick reply or card button behind a token. Providers get tokens, because they allow only short payloads.
struct SelectedButton {
    let conversation: String
    let label: String
    let choice: MessageChoice

    /// Returns the token of a payload in the message that has this row in `channel_outgoing`.
    static func token(of payload: String, outgoing: Int) -> String { "\(outgoing)-\(payload.digest.prefix(10))" }

    /// Returns nil unless the token was sent to this thread.
    init?(_ token: String?, in thread: ChannelThread, _ context: ChannelContext) async throws {
        guard let token, let outgoing = Int(token.prefix { $0 != "-" }) else { return nil }
        let store = OutgoingStore(database: context.services.database)
        guard let posted = try await store.posted(outgoing, in: thread.id),
            let message = try await context.cluster.message(posted.number, in: posted.conversation)
        else { return nil }
        let onCards = (message.cards ?? []).flatMap(\.buttons).compactMap { button in
            button.payload.map { QuickReply(button.label, payload: $0) }
        }
        let buttons = onCards + (message.quickReplies ?? [])
        guard let button = buttons.first(where: { Self.token(of: $0.payload, outgoing: outgoing) == token }) else {
            return nil
        }
        conversation = posted.conversation
        label = button.label
        choice = MessageChoice(message: message.number, payload: button.payload)
    }
}

extension TandemClient {
    /// Returns a message, or nil if it is erased or not among the newest 5,000.
    package func message(_ number: Int, in conversation: String) async throws -> Message? {
        do {
            return try await messages(in: conversation, after: number - 1, limit: 5_000).first { $0.number == number }
        } catch let error as TandemError where error.status == 404 {
            return nil
        }
    }
}
