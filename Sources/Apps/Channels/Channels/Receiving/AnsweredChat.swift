import AppCore
import Database
import MessageStore
import TandemSDK

/// The chat whose unread replies a received mail answers.
///
/// The answer joins the chat while that can continue. Otherwise its own conversation names the chat, and both get the
/// same customer.
struct AnsweredChat {
    /// The attribute of the mail's conversation that holds the chat's id.
    static let attribute = "answersChat"

    let chat: Conversation
    let context: ChannelContext

    /// Returns nil for any other message, and if the chat was erased.
    init?(_ message: IncomingMessage, _ context: ChannelContext) async throws {
        guard let id = message.answeredChat, let chat = try await context.cluster.conversationIfPresent(id),
            !chat.isErased, chat.division == context.account.division
        else { return nil }
        self.chat = chat
        self.context = context
    }

    private var verifiedCustomer: String? { chat.customerUnverified == true ? nil : chat.customerId }

    /// Posts the entry's content to the chat and finishes the entry. Returns false if the chat is over.
    func take(_ entry: Inbox.Entry, as posts: [NewMessage]) async throws -> Bool {
        let services = context.services
        guard let continuation = services.chatContinuation else { return false }
        for (index, post) in posts.enumerated() {
            let key = "mail-\(entry.message.externalId.digest.prefix(ReceiveJob.digestLength))-\(index)"
            guard try await continuation.post(post, key: key, after: chat.id, services) else { return false }
        }
        // The chat's redaction and erasure would reach neither the mail's original nor its headers.
        try await services.database.transaction { transaction in
            try await Attachments(services).deleteUnused(ids: entry.message.unlistedFiles, in: transaction)
            try await Inbox(context: context).clear(entry, in: transaction)
        }
        return true
    }

    /// Names the chat, and leaves out an address that would select another customer than the chat's.
    func aim(_ request: inout NewConversation) async throws {
        request.attributes?[Self.attribute] = chat.id
        guard let customer = verifiedCustomer, let address = request.customer?.email else { return }
        if try await context.cluster.customers(with: .email(address)).map(\.id) != [customer] { request.customer = nil }
    }

    /// Gives the customer of one conversation to the other. The owner of an address is not proven to be the visitor.
    func shareCustomer(with mail: Conversation, basis: CustomerBasis?) async throws {
        do {
            if mail.customerId == nil, let customer = verifiedCustomer {
                try await context.cluster.linkCustomer(customer, toConversation: mail.id, basis: basis)
            } else if chat.customerId == nil, let customer = mail.customerId {
                try await context.cluster.linkCustomer(customer, toConversation: chat.id, unverified: true)
            }
        } catch let error as TandemError where [404, 409, 422].contains(error.status) {
            // The customer is gone, or an agent has undone the chat's link.
        }
    }
}
