import Database

/// The HTML of an agent's mail, which is stored only with the options of its reply.
package struct ReplyHTML {
    private let isReply: SQL

    package init(of number: Int, in conversation: String) {
        isReply = "conversation = \(conversation) AND number = \(number)"
    }

    package func read(in database: some SQLExecutor) async throws -> String? {
        try await database.query(
            "SELECT options #>> '{mail,html}' AS html FROM channel_replies WHERE \(sql: isReply) ORDER BY time DESC"
        ).first?.optional("html")
    }
}
