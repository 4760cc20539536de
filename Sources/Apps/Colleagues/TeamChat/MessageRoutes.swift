import AppCore
import Desktop
import JSONDocuments
import TandemSDK

/// The messages of a chat.
struct MessageRoutes: Sendable {
    private struct NewTeamMessage: APIModel {
        static let rules = [
            "clientId": FieldRule(
                .identifier, note: "Chosen by the sender. A repetition with it has no further effect."),
            "text": FieldRule(.text(0...lengthLimit), standard: ""),
            "files": FieldRule(
                .identifier, note: "Ids of files that you uploaded to this chat.", standard: [], count: 0...5,
                unique: ""),
            "conversation": FieldRule(
                .identifier,
                note:
                    "Links to a conversation that you may read, and shares it if you may. Its erasure deletes the message."
            ),
        ]

        let clientId: String
        let text: String
        let files: [String]
        let conversation: String?

        func problems() -> [FieldProblem] {
            text.allSatisfy(\.isWhitespace) && files.isEmpty && conversation == nil
                ? [FieldProblem("/text", "may be blank only with files or a link")] : []
        }
    }

    private struct TeamMessageEdit: APIModel {
        static let rules = ["text": FieldRule(.text(1...lengthLimit))]
        let text: String
    }

    private static let lengthLimit = 10_000
    private static let sending = RateLimiter(120, per: 60, of: "messages")

    let services: Services

    private var store: TeamMessageStore { TeamMessageStore(services: services) }

    var routes: [Route] {
        let path = "/team-chats/{id}/messages"
        return [
            Route(
                .get, path, "Read a chat's messages, newest first", access: .member,
                query: Route.paging + [Route.search]
            ) { call, member in
                try await store.messages(
                    in: member.chat, containing: call.query["q"] ?? "", before: call.descendingCursor(),
                    limit: call.limit)
            },
            Route(.post, path, "Send a message", access: .member, statuses: [201], handler: send),
            Route(.put, path + "/{number}", "Edit your message", access: .member) {
                (call: Call, member: ChatMember, edit: TeamMessageEdit) in
                try await store.edit(Int(call["number"]) ?? 0, to: edit.text, by: member)
                return NoContent()
            },
            Route(.delete, path + "/{number}", "Delete your message", access: .member) { call, member in
                try await store.delete(Int(call["number"]) ?? 0, by: member)
                return NoContent()
            },
        ]
    }

    @Sendable private func send(_ call: Call, _ member: ChatMember, _ input: NewTeamMessage) async throws -> TeamMessage
    {
        let user = member.user
        try Self.sending.take(user.id, now: services.now)
        if let conversation = input.conversation {
            do {
                _ = try await services.reading(conversation, as: user) { try await $0.conversation(conversation) }
            } catch let error as TandemError where [403, 404].contains(error.status) {
                throw Problem.invalid("/conversation", "is not a conversation that you may read")
            }
        }
        return try await store.send(
            input.text, files: input.files, conversation: input.conversation,
            sharedBy: sharer(user, of: input.conversation), clientID: input.clientId, by: member)
    }

    /// Nil unless the user may read the transcript and share it. An agent who declined the offer can only link to it.
    private func sharer(_ user: Principal, of conversation: String?) async throws -> ConversationReader? {
        guard let conversation, user.has(.shareConversations) else { return nil }
        do {
            return try await ConversationReader(user, of: conversation, admitsLookUp: true, services)
        } catch let error as TandemError where [403, 404].contains(error.status) {
            return nil
        }
    }
}
