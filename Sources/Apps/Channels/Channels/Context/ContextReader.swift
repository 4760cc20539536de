import AppCore
import Bots
import Database
import TandemSDK

/// Reads the context of a conversation's messages. It copies no text, so that redaction and erasure apply to quotes.
struct ContextReader: MessageContextSource {
    private struct Place: Decodable {
        let reference: String
        let conversation: String
        let number: Int
        let isReceived: Bool
    }

    /// The newest messages with a context that are read.
    private static let itemLimit = 1_000
    /// Quotes from further conversations are named without their text.
    private static let conversationLimit = 5
    /// The cluster returns at most this many of a conversation's newest messages.
    private static let transcriptLimit = 5_000

    let conversation: ChannelConversation
    let services: Services

    static func context(of id: String, quotesAfter number: Int, _ services: Services) async throws -> TranscriptContext
    {
        guard let conversation = try await ChannelConversation.among([id], in: services.database).first else {
            return TranscriptContext()
        }
        return try await ContextReader(conversation: conversation, services: services).read(quotesAfter: number)
    }

    /// - Parameter start: only later messages are read, with their other versions.
    func read(after start: Int = 0, quotesAfter number: Int = 0) async throws -> TranscriptContext {
        let thread = conversation.thread
        // A message that has no number yet gets 0.
        let items = try await services.database.query(
            """
            WITH recent AS (
                SELECT * FROM channel_incoming WHERE conversation = \(conversation.id) AND number > \(start)
            ), item AS (
                SELECT coalesce(number, 0) AS number, reference, true AS is_received, details ? 'edited' AS is_edit,
                    quoted, coalesce(sent_at, time) AS time
                FROM (TABLE recent
                    UNION ALL SELECT * FROM channel_incoming
                    WHERE thread = \(thread.id) AND content IS NOT NULL AND number IS NULL
                    UNION ALL SELECT * FROM (SELECT * FROM channel_incoming
                        WHERE reference = ANY(ARRAY(
                            SELECT reference FROM recent WHERE \(start > 0) AND reference <> ''))
                        OFFSET 0) AS version WHERE conversation = \(conversation.id) AND number <= \(start)) AS incoming
                UNION ALL SELECT number, external_id, false, false, NULL, time
                FROM channel_parts JOIN channel_outgoing ON channel_outgoing.id = outgoing
                WHERE conversation = \(conversation.id) AND external_id IS NOT NULL AND number > \(start))
            SELECT number, reference, is_received, is_edit, quoted FROM item
            WHERE quoted IS NOT NULL OR reference IN (SELECT reference FROM item WHERE is_edit)
                OR EXISTS (SELECT FROM channel_marks WHERE account = \(thread.account) AND target = item.reference)
            ORDER BY time DESC, number DESC LIMIT \(Self.itemLimit)
            """
        ).decode(MessageHistory.Item.self)
        var context = TranscriptContext()
        context.isIncomplete = items.contains { $0.number == 0 }
        let posted = Array(items.filter { $0.number > 0 }.reversed())
        guard !posted.isEmpty else { return context }
        let history = MessageHistory(
            posted, try await MessageMarks.read(on: posted.map(\.reference), by: thread, services))
        let quotes = history.quotes.filter { $0.key > number }
        let quoted = try await messages(Array(Set(quotes.values)))
        context.messages = history.contexts.values.sorted { $0.number < $1.number }.map { plain in
            var message = plain
            message.quote = quotes[plain.number].map { quoted[$0] ?? QuotedMessage() }
            return message
        }
        return context
    }

    /// Returns the current versions of the messages with these references. Another customer's are unknown.
    private func messages(_ references: [String]) async throws -> [String: QuotedMessage] {
        guard !references.isEmpty else { return [:] }
        let thread = conversation.thread
        let places = try await services.database.query(
            """
            SELECT DISTINCT ON (reference) reference, message.conversation, number, is_received
            FROM (\(sql: MessageMarks.messages)) message JOIN channel_threads ON channel_threads.id = thread
            WHERE message.account = \(thread.account) AND reference = ANY(\(references))
                AND address = \(thread.address) AND number IS NOT NULL
            ORDER BY reference, time DESC NULLS LAST, number DESC
            """
        ).decode(Place.self)
        let groups = Dictionary(grouping: places, by: \.conversation).sorted {
            ($0.key == conversation.id ? 0 : 1, $0.key) < ($1.key == conversation.id ? 0 : 1, $1.key)
        }
        let marks = try await MessageMarks.read(on: places.filter(\.isReceived).map(\.reference), by: thread, services)
        var found: [String: QuotedMessage] = [:]
        for (index, (id, places)) in groups.enumerated() {
            let first = places.map(\.number).min() ?? 1
            let transcript = index < Self.conversationLimit ? try await transcript(of: id, from: first) : []
            for place in places {
                let message = transcript.first { $0.number == place.number }
                var quote = QuotedMessage()
                quote.conversation = id
                quote.number = place.number
                quote.from = message?.from
                quote.time = message?.time
                quote.isDeleted = marks.contains { $0.relation == .deletion(of: place.reference) }
                quote.text = quote.isDeleted ? nil : message.map(Self.excerpt)
                found[place.reference] = quote
            }
        }
        return found
    }

    private func transcript(of id: String, from first: Int) async throws -> [Message] {
        try await services.cluster.client(forChannel: Channels.name)
            .ifPresent { try await $0.messages(in: id, after: first - 1, limit: Self.transcriptLimit) } ?? []
    }

    private static func excerpt(of message: Message) -> String {
        let files = message.attachments.map(\.name).joined(separator: ", ")
        return (message.text.nonBlank ?? message.fallbackText ?? files).storable(QuotedMessage.textLimit)
    }
}
