import AppCore
import Database
import Foundation
import JSONDocuments
import TandemSDK

struct TeamMessage: APIModel {
    enum Kind: String, Choice {
        case text, deleted, created, renamed, added, removed, left, meeting
    }

    static let rules = [
        "kind": FieldRule(
            note: "For created and renamed the text is the group's name, and for added and removed the member's."),
        "author": FieldRule(note: "Absent once the user is deleted."),
        "conversation": FieldRule(note: "A customer's conversation. The link gives no right to read it."),
    ]
    /// For a row of `team_messages` named `message`.
    static let json: SQL = """
        json_build_object(
            'number', number, 'kind', kind, 'author', author, 'authorName', author_name, 'clientId', client_id, 'text', text,
            'conversation', conversation, 'time', time, 'editedAt', edited_at, 'files', ARRAY(
                SELECT json_build_object('id', file.id, 'name', file.name, 'contentType', content_type, 'size', size)
                FROM team_files AS file WHERE file.chat = message.chat AND file.message = message.number ORDER BY file.name))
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
                .identifier, note: "Links to a conversation that you may read. Its erasure deletes the message."),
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

    var routes: [Route] {
        let path = "/team-chats/{id}/messages"
        return [
            Route(
                .get, path, "Read a chat's messages, newest first", access: .member,
                query: Route.paging + [Route.search]
            ) { call, member in
                let found = try await messages(
                    where:
                        "chat = \(member.chat.id) AND number < \(try call.descendingCursor()) AND text ILIKE \(SQL.containing(call.query["q"] ?? ""))",
                    limit: call.limit + 1, in: services.database)
                return ItemList(found, limit: call.limit) { "\($0.number)" }
            },
            Route(.post, path, "Send a message", access: .member, statuses: [201], handler: send),
            Route(.put, path + "/{number}", "Edit your message", access: .member) {
                (call: Call, member: ChatMember, edit: TeamMessageEdit) in
                try await changeOwn(call, member) { own, transaction in
                    try await transaction.query(
                        "UPDATE team_messages SET text = \(edit.text), edited_at = \(services.now) WHERE \(sql: own)")
                    try await member.chat.announce(in: transaction)
                }
            },
            Route(.delete, path + "/{number}", "Delete your message", access: .member) { call, member in
                try await changeOwn(call, member) { try await delete(where: $0, in: $1) }
            },
        ]
    }

    /// Leaves a mark in the place of each message.
    func delete(where condition: SQL, in transaction: Transaction) async throws {
        for row in try await transaction.query(
            "UPDATE team_messages SET kind = 'deleted', text = '', conversation = NULL WHERE \(sql: condition) RETURNING chat, number"
        ) {
            let (chat, number): (String, Int) = (try row.get("chat"), try row.get("number"))
            try await ChatFiles(services: services).delete(
                where: "chat = \(chat) AND message = \(number)", in: transaction)
            try await Chat(id: chat, services: services).announce(in: transaction)
        }
    }

    @Sendable private func send(_ call: Call, _ member: ChatMember, _ input: NewTeamMessage) async throws -> TeamMessage
    {
        let (chat, user) = (member.chat, member.user)
        try Self.sending.take(user.id, now: services.now)
        if let conversation = input.conversation {
            do { _ = try await services.cluster.client(for: user).conversation(conversation) } catch let error
                as TandemError
                where [403, 404].contains(error.status)
            {
                throw Problem.invalid("/conversation", "is not a conversation that you may read")
            }
        }
        let own: SQL = "chat = \(chat.id) AND author = \(user.id) AND client_id = \(input.clientId)"
        return try await services.database.transaction { transaction in
            if let conversation = input.conversation {
                try await ErasedConversations.refuse(conversation, in: transaction)
            }
            try await chat.lock(in: transaction)
            if let known = try await messages(where: own, limit: 1, in: transaction).first { return known }
            let number = try await chat.append(
                .text, input.text, by: user, clientID: input.clientId, conversation: input.conversation, in: transaction
            )
            let attached = try await transaction.query(
                """
                UPDATE team_files SET message = \(number)
                WHERE id = ANY(\(input.files)) AND chat = \(chat.id) AND owner = \(user.id) AND message IS NULL RETURNING id
                """)
            guard attached.count == input.files.count else {
                throw Problem.invalid(
                    "/files", "must be unsent files that you uploaded to this chat in the last 24 hours")
            }
            return try await messages(where: own, limit: 1, in: transaction)[0]
        }
    }

    private func changeOwn(
        _ call: Call, _ member: ChatMember, _ change: (SQL, Transaction) async throws -> Void
    ) async throws -> NoContent {
        let own: SQL =
            "chat = \(member.chat.id) AND number = \(Int(call["number"]) ?? 0) AND author = \(member.user.id) AND kind = 'text'"
        try await services.database.transaction { transaction in
            guard try await !transaction.query("SELECT FROM team_messages WHERE \(sql: own) FOR UPDATE").isEmpty else {
                throw Problem.notFound("message of yours with this number")
            }
            try await change(own, transaction)
        }
        return NoContent()
    }

    private func messages(where condition: SQL, limit: Int, in database: some SQLExecutor) async throws -> [TeamMessage]
    {
        try await database.query(
            "SELECT \(sql: TeamMessage.json) AS item FROM team_messages AS message WHERE \(sql: condition) ORDER BY number DESC LIMIT \(limit)"
        ).map { try $0.json("item") }
    }
}
