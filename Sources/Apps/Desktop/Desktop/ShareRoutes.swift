import AppCore
import MessageStore

/// Lists and withdraws a conversation's shares. A user who could give a share can also withdraw one.
enum ShareRoutes {
    private static let path = "/conversations/{id}/shares"
    private static let access = Access.conversation(.shareConversations, admitsLookUp: true)

    static let routes = [
        Route(.get, path, "List the colleagues with whom a conversation is shared, newest first", access: access) {
            call, reader in
            ItemList(try await ConversationShares.shares(of: reader.conversation, call.services))
        },
        Route(.delete, path + "/{userId}", "Withdraw a colleague's share", access: access, handler: withdraw),
    ]

    @Sendable private static func withdraw(_ call: Call, _ reader: ConversationReader) async throws -> NoContent {
        try await ConversationShares.withdraw(from: call["userId"], by: reader, call.services)
        // The colleague's open page loads the conversation again, and so loses it.
        call.services.hub.publish(ConversationSignal.note.on(reader.conversation))
        return NoContent()
    }
}
