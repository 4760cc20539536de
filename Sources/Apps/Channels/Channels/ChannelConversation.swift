import AppCore
import Database
import JSONDocuments
import TandemSDK

/// A conversation that runs on a channel account.
package struct ChannelConversation: Sendable {
    /// The most messages of each direction whose facts are read: the newest ones.
    package static let messageLimit = 500
    /// The messages that a screen shows when it opens.
    package static let pageSize = 50
    /// The query of a route that returns facts of messages.
    package static let factsQuery: [Schema.Field] = [
        .optional(
            "after", .integer(0...1_000_000_000),
            "Covers the messages with higher numbers, up to the newest \(messageLimit) in each direction. "
                + "Default: the newest \(pageSize).")
    ]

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
        try await database.query(newest(Self.messageLimit, where: "true")).decode(ReceivedMessage.self).reversed()
    }

    /// Returns the facts of the customer's messages after a number, oldest first. It adds the older ones that a reply
    /// answers by default: the newest, the newest from the thread's address, and the newest public one.
    func received(after number: Int, hasPosts: Bool, in database: some SQLExecutor) async throws -> [ReceivedMessage] {
        let conditions: [SQL] = ["true", "coalesce(details->>'from', \(thread.address)) = \(thread.address)"]
        let targets = (conditions + (hasPosts ? ["is_public"] : [])).map { newest(1, where: $0) }
        let queries = [newest(Self.messageLimit, where: "number > \(number)")] + targets
        return try await database.query("\(sql: queries.joined(" UNION ")) ORDER BY number").decode()
    }

    package func received(number: Int, in database: some SQLExecutor) async throws -> ReceivedMessage? {
        try await database.query(newest(1, where: "number = \(number)")).first?.decode(ReceivedMessage.self)
    }

    /// Returns the newest message below a number whose detail `from` is this address.
    package func received(
        from address: String, before number: Int = .max, in database: some SQLExecutor
    ) async throws -> ReceivedMessage? {
        let condition: SQL = "coalesce(details->>'from', '') = \(address) AND number < \(number)"
        return try await database.query(newest(1, where: condition)).first?.decode(ReceivedMessage.self)
    }

    /// Returns the number after which the first page of the transcript begins, or a lower one.
    func startOfFirstPage(in database: some SQLExecutor) async throws -> Int {
        try await database.query(
            """
            SELECT greatest(greatest(
                (SELECT max(number) FROM channel_incoming WHERE conversation = \(id)),
                (SELECT max(number) FROM channel_outgoing WHERE conversation = \(id))) - \(Self.pageSize), 0) AS start
            """)[0].get("start")
    }

    private func newest(_ limit: Int, where condition: SQL) -> SQL {
        """
        (SELECT \(sql: ReceivedMessage.columns) FROM channel_incoming
            WHERE conversation = \(id) AND \(sql: condition) ORDER BY number DESC LIMIT \(limit))
        """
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
        // A follow-up is no new entry into the queue, so its reply answers the original one.
        if !current.isErased, current.segments.last?.agent == agent,
            try await context.cluster.queue(current.queue)
                .continues(current, by: current.mediaType, at: context.services.now)
        {
            return try await context.cluster.reopenConversation(current.id).id
        }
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
