import AppCore
import Bots
import CardNumbers
import Desktop
import Foundation
import JSONDocuments
import MessageStore
import TandemSDK

/// The desktop's routes for a conversation on a channel account.
struct ReplyRoutes: Sendable {
    private struct ConversationChannel: APIModel {
        static let rules = [
            "address": FieldRule(note: "The customer's."),
            "after": FieldRule(note: "The lists cover the messages with higher numbers."),
            "received": FieldRule(note: "Also has the older messages that a reply answers by default."),
            "visibility": FieldRule(note: "The default of the next reply."),
            "windowEndsAt": FieldRule(note: "When the channel stops allowing private messages other than templates."),
            "unconfirmed": FieldRule(note: "The replies that may have arrived twice, or despite their failure."),
            "context": FieldRule(note: "Of the messages that have a quote, an edit, a deletion or reactions."),
        ]
        let account: ChannelSummary
        let address: String
        let optedOut: Bool
        let consentReviews: [ConsentReview]
        let windowEndsAt: Date?
        let visibility: Visibility
        let after: Int
        let received: [ReceivedMessage]
        let sent: [SentReply]
        let waiting: [WaitingReply]
        let unconfirmed: [Int]
        let missingFiles: [MissingFile]
        let context: [MessageContext]
    }

    private struct NewReply: APIModel {
        static let rules = [
            "clientId": FieldRule(.identifier, note: "A repetition with it has no further effect."),
            "text": FieldRule(.text(0...32_768), standard: ""), "options": FieldRule(standard: [:]),
            "files": FieldRule(
                .identifier, note: "Ids of the conversation's files.", standard: [], count: 0...10, unique: ""),
        ]
        let clientId: String
        let text: String
        let files: [String]
        let options: ReplyOptions
    }

    private struct PostedReply: APIModel {
        let number: Int
    }

    let directory: ChannelDirectory

    var routes: [Route] {
        [
            Route(
                .get, "/conversations/{id}/channel", "Read what a conversation's channel can send",
                access: .conversation(nil), query: ChannelConversation.factsQuery, handler: read),
            Route(
                .post, "/conversations/{id}/replies", "Reply on a conversation's channel",
                access: .conversation(.useDesktop),
                statuses: [201], handler: reply),
            Route(
                .post, "/conversations/{id}/files/{fileId}/fetch", "Ask the provider for a missing file again",
                access: .conversation(.useDesktop), handler: fetchFile),
        ]
    }

    @Sendable private func fetchFile(_ call: Call, _ reader: ConversationReader) async throws -> NoContent {
        let id = call["fileId"]
        let files = try await MissingFiles(services: call.services).list(in: reader.conversation)
        guard files.contains(where: { $0.id == id }) else { throw Problem.notFound("missing file with this id") }
        try await FileJob.wake(id, call.services, in: call.services.database)
        return NoContent()
    }

    private func gate(of id: String) async throws -> SendGate {
        guard let (conversation, context) = try await directory.conversation(id)
        else { throw Problem.notFound("channel account for this conversation") }
        return SendGate(conversation: conversation, context: context)
    }

    @Sendable private func read(_ call: Call, _ reader: ConversationReader) async throws -> ConversationChannel {
        try await channel(of: reader.conversation, after: call.query["after"].flatMap { Int($0) }, call.services)
    }

    private func channel(of id: String, after number: Int?, _ services: Services) async throws -> ConversationChannel {
        let gate = try await gate(of: id)
        let database = services.database
        let after = if let number { number } else { try await gate.conversation.startOfFirstPage(in: database) }
        let sent = try await ReplyLog(conversation: id, services: services).sent(after: after)
        let hasPosts = gate.context.account.capabilities.posts != nil
        let thread = gate.conversation.thread
        return try await ConversationChannel(
            account: ChannelSummary(gate.context), address: thread.address, optedOut: gate.isOptedOut,
            consentReviews: ConsentReviews(services).list(in: id),
            windowEndsAt: gate.context.account.capabilities.windowEnd(after: thread.receivedAt),
            visibility: gate.usualVisibility(), after: after,
            received: gate.conversation.received(after: after, hasPosts: hasPosts, in: database),
            sent: sent, waiting: OutgoingStore(database: database).waiting(in: id),
            unconfirmed: OutgoingStore(database: database).unconfirmed(in: id, after: after),
            missingFiles: MissingFiles(services: services).list(in: id),
            context: ContextReader(conversation: gate.conversation, services: services).read(after: after).messages)
    }

    @Sendable private func reply(
        _ call: Call, _ reader: ConversationReader, _ reply: NewReply
    ) async throws -> PostedReply {
        let log = ReplyLog(conversation: reader.conversation, services: call.services)
        if let number = try await log.number(of: reply.clientId, by: reader.user.id) {
            return PostedReply(number: number)
        }
        let gate = try await gate(of: reader.conversation)
        let thread = gate.conversation.thread
        let context = gate.context
        guard reply.options.mail == nil || context.account.mediaType == "email" else {
            throw Problem.invalid("/options/mail", "is only for email")
        }
        var text = try await self.text(of: reply, context)
        var options = try await reply.options.masked(call.services)
        try await context.account.prepare(&text, &options, context)
        if let html = options.mail?.html {
            // The cluster masks only the text.
            let trail = try await CardTrail(before: text) { limit in
                try await context.cluster.messages(in: reader.conversation, limit: limit * 3).reversed()
                    .filter { $0.agent == reader.user.id }.map(\.text)
            }
            options.mail?.html = try await call.services.masked(html) { $0.knowing(text, after: trail).html($1) }
        }
        var message = OutgoingMessage(
            id: UUID().uuidString, to: thread.address, threadKey: thread.key, text: text, time: call.services.now,
            agent: reader.user.id, divisions: reader.user.listDivisions, options: options)
        do {
            message = try await gate.admit(message, files: reply.files)
            _ = try await context.account.parts(of: message, context)
        } catch let failure as ChannelFailure {
            switch failure {
            case .rejected, .optedOut: throw Problem(422, "not-sendable", "The reply cannot be sent", "\(failure)")
            case .uncertain, .unavailable, .deferred, .unauthorized, .blocked, .held: break
            }
        }
        options.visibility = message.visibility
        // The transcript has the originals of the pictures that are converted.
        let files = try await Attachments(call.services).files(reply.files, in: reader.conversation)
        var posted = NewMessage(message.text, from: "agent", attachments: files.map(Attachment.init))
        if options.mail?.action == .forward { posted.forward = true }
        let number = try await log.post(posted, options, clientId: reply.clientId, by: reader.user)
        call.services.hub.publish(ConversationSignal.channel.on(reader.conversation))
        return PostedReply(number: number)
    }

    /// Returns the text for the transcript, which for a template is what the customer will read.
    private func text(of reply: NewReply, _ context: ChannelContext) async throws -> String {
        guard let choice = reply.options.template else { return reply.text }
        guard reply.files.isEmpty else { throw Problem.invalid("/files", "cannot be sent with a template") }
        let templates = try await Problem.forProvider { try await context.account.templates(context) }
        guard let template = templates.first(where: { $0.name == choice.name && $0.language == choice.language }) else {
            throw Problem.invalid("/options/template/name", "is not an approved template in this language")
        }
        guard Set(template.parameters) == Set(choice.parameters.keys) else {
            throw Problem.invalid("/options/template/parameters", "must have exactly the names \(template.parameters)")
        }
        return template.text.filling(choice.parameters)
    }
}

extension ReplyRoutes: OverviewSource {
    static func overviewPart(_ services: Services) -> OverviewPart {
        let routes = ReplyRoutes(directory: ChannelDirectory(services))
        return OverviewPart("channel") { id, _ in try await routes.channel(of: id, after: nil, services).json() }
    }
}
