import AppCore
import Database
import TandemSDK

/// A conversation that runs on a channel account.
package struct ChannelConversation: Sendable {
    /// The most messages of each direction whose facts are read: the newest ones.
    static let messageLimit = 500

    package let id: String
    package let thread: ChannelThread

    /// Returns those of the conversations that belong to a channel account.
    package static func among(_ ids: [String], in database: some SQLExecutor) async throws -> [ChannelConversation] {
        guard !ids.isEmpty else { return [] }
        return try await database.query(
            """
            SELECT link.conversation AS asked, channel_threads.* FROM channel_conversations link
            JOIN channel_threads ON id = thread WHERE link.conversation = ANY(\(ids))
            """
        ).map { ChannelConversation(id: try $0.get("asked"), thread: try $0.decode()) }
    }

    /// Returns the line with which each conversation was last opened, or else its account's present one.
    static func serviceLines(of ids: [String], _ services: Services) async throws -> [String: String] {
        let rows = try await services.database.query(
            """
            SELECT link.conversation, service_line, account FROM channel_conversations link
            JOIN channel_threads ON id = thread WHERE link.conversation = ANY(\(ids))
            """)
        let directory = ChannelDirectory(services)
        var lines: [String: String] = [:]
        for row in rows {
            var line: String? = try row.optional("service_line")
            if line == nil { line = try await directory.account(row.get("account"))?.account.routing.serviceLine }
            lines[try row.get("conversation")] = line
        }
        return lines
    }

    /// Returns the facts of the customer's messages, oldest first.
    package func received(in database: some SQLExecutor) async throws -> [ReceivedMessage] {
        try await database.query(
            """
            SELECT \(sql: ReceivedMessage.columns) FROM channel_incoming
            WHERE conversation = \(id) ORDER BY number DESC LIMIT \(Self.messageLimit)
            """
        ).decode(ReceivedMessage.self).reversed()
    }

    /// Offers the messages that were ``ChannelFailure/held`` to the adapter again.
    package func resumeSending(_ services: Services, in transaction: some SQLExecutor) async throws {
        try await SendJob.wake(thread.id, services, in: transaction)
    }

    /// Brings the thread back to an agent if its conversation has ended or is snoozed. Returns the open conversation.
    @discardableResult
    package func reopen(for agent: String, _ context: ChannelContext) async throws -> String {
        let current = try await context.cluster.conversation(thread.conversation ?? id)
        if current.stateValue == .snoozed { try await context.cluster.wakeConversation(current.id) }
        guard current.state == "ended" else { return current.id }
        var request = thread.conversationRequest(context)
        request.queue = current.queue
        request.threadKey = thread.id
        request.routing = .init()
        request.routing?.direct = agent
        return try await ConversationOpener(thread: thread, context: context).create(request).id
    }
}

extension ReceivedMessage {
    /// Selects the properties from `channel_incoming`.
    static let columns: SQL =
        "conversation, number, reference, details, CASE WHEN is_public THEN 'public' ELSE 'private' END AS visibility"
}
