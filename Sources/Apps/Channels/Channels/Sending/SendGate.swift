import AppCore
import Database
import Foundation
import MessageStore
import TandemSDK

/// The one place that decides whether a conversation's message may leave, and whether it is public.
struct SendGate {
    let conversation: ChannelConversation
    let context: ChannelContext

    private var database: Database { context.services.database }
    private var capabilities: ChannelCapabilities { context.account.capabilities }

    var isOptedOut: Bool {
        get async throws {
            try await Consents(context.services).state(of: conversation.thread.address, on: context.channel)
                == .optedOut
        }
    }

    private var isInWindow: Bool {
        context.services.now < capabilities.windowEnd(after: conversation.thread.receivedAt) ?? .distantFuture
    }

    /// Whether the customer's consent and the channel's window let a flow's message leave now.
    func admitsAutomaticText() async throws -> Bool {
        guard try await !isOptedOut else { return false }
        return isInWindow ? true : try await usualVisibility() == .public
    }

    /// Completes a message with its files, its visibility and the message that it answers.
    /// - Parameter fallbackText: replaces text and buttons if the channel cannot show the buttons.
    func admit(_ draft: OutgoingMessage, files: [String], fallbackText: String? = nil) async throws -> OutgoingMessage {
        guard try await !isOptedOut else { throw ChannelFailure.optedOut }
        var message = draft
        message.conversation = conversation.id
        message.files = try await Attachments(context.services).files(files, in: conversation.id)
        guard message.files.count == Set(files).count else {
            throw ChannelFailure.rejected("An attached file does not belong to this conversation.")
        }
        if let chosen = draft.options.visibility {
            message.visibility = chosen
        } else {
            message.visibility = try await usualVisibility()
        }
        guard let limits = capabilities.limits(for: message.visibility) else {
            throw ChannelFailure.rejected("This channel has no \(message.visibility) replies.")
        }
        if !limits.shows(message.quickReplies, message.cards) {
            message.text = fallbackText.map { limits.completing($0, of: message.cards) } ?? message.text
            message.quickReplies = []
            message.cards = []
        }
        for (index, file) in message.files.prefix(limits.fileCount).enumerated() {
            message.files[index] = try await context.usable(file, within: limits)
        }
        if let reason = limits.refusal(text: message.text, files: message.files) {
            throw ChannelFailure.rejected(reason)
        }
        message.inReplyTo = try await target(of: message)
        message.isInWindow = isInWindow
        // Providers have their own rules for replies to a post.
        guard message.isInWindow || message.options.template != nil || message.inReplyTo?.visibility == .public else {
            throw ChannelFailure.rejected(
                "The customer has not written in the last \(capabilities.windowHours ?? 0) hours, so this channel "
                    + "allows " + (capabilities.templates ? "only a template." : "no message."))
        }
        return message
    }

    /// Once anything in a conversation is private, only an agent's explicit choice makes a reply public.
    /// A message that is being routed counts, because a flow can answer it before its conversation is recorded.
    func usualVisibility() async throws -> Visibility {
        guard capabilities.posts != nil else { return .private }
        guard capabilities.messages != nil else { return .public }
        let rows = try await database.query(
            """
            SELECT coalesce(bool_and(is_public), false) AS is_public FROM (
                SELECT is_public FROM channel_incoming WHERE conversation = \(conversation.id)
                UNION ALL SELECT false FROM channel_incoming
                    WHERE thread = \(conversation.thread.id) AND content IS NOT NULL AND NOT is_public
                UNION ALL SELECT is_public FROM channel_outgoing WHERE conversation = \(conversation.id)
                UNION ALL SELECT options->>'visibility' = 'public' FROM channel_replies
                WHERE conversation = \(conversation.id)
            ) messages
            """)
        return try rows[0].get("is_public") ? .public : .private
    }

    private func target(of message: OutgoingMessage) async throws -> ReceivedMessage? {
        let chosen = message.options.inReplyTo
        let isPublic = message.visibility == .public
        func newest(where condition: SQL, by key: String) async throws -> Row? {
            try await database.query(
                """
                SELECT \(sql: ReceivedMessage.columns) FROM channel_incoming
                WHERE \(sql: condition) AND (is_public OR NOT \(isPublic)) AND \(sql: LostMessages.hasFacts)
                ORDER BY \(raw: key) DESC LIMIT 1
                """
            ).first
        }
        let number: SQL = chosen == nil ? "number < \(message.number ?? Int.max)" : "number = \(chosen)"
        var row = try await newest(where: "conversation = \(conversation.id) AND \(sql: number)", by: "number")
        if row == nil, chosen == nil {
            row = try await newest(
                where: "thread = \(conversation.thread.id) AND conversation <> \(conversation.id)", by: "id")
        }
        // The mailbox checks the number of a sent mail that is forwarded.
        guard row != nil || (chosen == nil && !isPublic) || message.options.mail?.action == .forward else {
            throw ChannelFailure.rejected("There is no such \(isPublic ? "public post" : "message") to reply to.")
        }
        return try row?.decode(ReceivedMessage.self)
    }
}
