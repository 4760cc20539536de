import AppCore
import Channels
import Desktop
import JSONDocuments
import MessageStore
import TandemSDK

/// The defaults of the mail composer, and each agent's draft in a conversation.
struct ComposerRoutes: Sendable {
    private struct MailDraft: APIModel {
        let text: String
        let options: ReplyOptions
        let files: [StoredFile]
    }

    private struct MailDefaults: APIModel {
        static let rules = ["headings": FieldRule(note: "One for each possible action.")]
        let inReplyTo: Int?
        let headings: [MailHeading]
        let signature: String?
        let signatureHtml: String?
    }

    private struct MailRecipient: APIModel {
        let address: String
    }

    let directory: ChannelDirectory

    var routes: [Route] {
        let path = "/conversations/{id}/mail-draft"
        let access = Access.conversation(.useDesktop)
        let target = Schema.Field.optional(
            "inReplyTo", .integer(1...1_000_000_000),
            "By default the customer's newest email. A sent one can only be forwarded.")
        return [
            Route(
                .get, "/conversations/{id}/mail-defaults", "Read the default recipients, subject and signature",
                access: access, query: [target], handler: defaults),
            Route(
                .get, "/conversations/{id}/mail-recipients", "Complete an address to which the division has written",
                access: access, query: [.required("q", .text(2...320), "A part of the address.")], handler: complete),
            Route(.get, path, "Read your mail draft, which may be empty", access: access, handler: read),
            Route(.put, path, "Save your mail draft, or clear it with an empty one", access: access, handler: save),
        ]
    }

    @Sendable private func defaults(_ call: Call, _ reader: ConversationReader) async throws -> MailDefaults {
        let services = call.services
        let user = reader.user
        guard let (conversation, context) = try await directory.conversation(reader.conversation),
            let mailbox = context.account as? Mailbox
        else { throw Problem.notFound("mailbox for this conversation") }
        let chosen = call.query["inReplyTo"].flatMap { Int($0) }
        let target =
            if let chosen {
                try await conversation.received(number: chosen, in: services.database)
            } else {
                try await conversation.received(from: conversation.thread.address, in: services.database)
            }
        var headings: [MailHeading] = []
        if target == nil, let chosen {
            guard let sent = try await OutgoingMail.read(chosen, in: conversation.id, services.database) else {
                throw Problem.notFound("email with this number")
            }
            headings.append(MailHeading(forwarding: sent))
        }
        for action in MailHeading.Action.allCases where target != nil || (chosen == nil && action == .reply) {
            headings.append(
                try await MailSender(mailbox, context).defaults(
                    of: action, answering: target, customer: conversation.thread.address, in: conversation.id))
        }
        let signature = try await MailSignature.filled(for: user.id, named: user.name, mailbox, services)
        return MailDefaults(
            inReplyTo: target?.number ?? chosen, headings: headings, signature: signature?.text,
            signatureHtml: signature?.html)
    }

    @Sendable private func complete(
        _ call: Call, _ reader: ConversationReader
    ) async throws -> ItemList<MailRecipient> {
        let services = call.services
        let division = try await services.cluster.client(for: reader.user).conversation(reader.conversation).division
        let found = try await RecipientStore(database: services.database).matching(call.query["q"] ?? "", in: division)
        return ItemList(found.map { MailRecipient(address: $0) })
    }

    @Sendable private func read(_ call: Call, _ reader: ConversationReader) async throws -> MailDraft {
        let draft = try await ComposerStore(database: call.services.database).draft(
            of: reader.user.id, in: reader.conversation)
        let files = try await Attachments(call.services).files(draft.files, in: reader.conversation)
        return MailDraft(text: draft.text, options: draft.options, files: files)
    }

    @Sendable private func save(
        _ call: Call, _ reader: ConversationReader, _ draft: NewMailDraft
    ) async throws -> NoContent {
        try await ComposerStore(database: call.services.database).save(
            draft.masked(call.services), of: reader.user.id, in: reader.conversation)
        call.services.hub.publish(TabAudience(user: reader.user.id).signal(.mailDraft))
        return NoContent()
    }
}
