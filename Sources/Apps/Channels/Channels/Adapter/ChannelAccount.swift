import AppCore
import Database
import Foundation
import Hummingbird
import JSONDocuments
import TandemSDK

/// The centre's account at one provider, and the adapter for that provider.
///
/// An adapter only translates.
/// It never retries, removes duplicates or calls the cluster, and it throws ``ChannelFailure``.
package protocol ChannelAccount: ConfigurationKind {
    /// The name in reports and in the consent list, as `sms`: lower-case letters and hyphens. It never changes.
    static var channel: String { get }
    /// Returns the one spelling of a customer's address, or nil if the text is no such address.
    static func normalized(_ address: String) -> String?

    var name: String { get }
    var routing: ChannelRouting { get }
    /// The address, number or handle that customers write to.
    var ownAddress: String { get }
    /// `message`, `email` or `social`.
    var mediaType: String { get }
    var capabilities: ChannelCapabilities { get }
    var pictures: PictureLimits { get }
    var keywords: ConsentKeywords? { get }
    /// Whether the customer gets a response to an opt-out or opt-in, which belongs to no conversation.
    var confirmsConsent: Bool { get }
    /// The URLs that the adapter calls, by field name. They are checked when the account is saved.
    var endpoints: [String: String?] { get }
    /// The secrets without which the account cannot be saved, by field name.
    var requiredSecrets: [String: String?] { get }
    /// How long a message is retried before it counts as failed.
    var retryPeriod: TimeInterval { get }
    /// The provider's usual limits on requests that send.
    var defaultLimits: SendingLimits { get }
    /// The administrator's, which take precedence.
    var sendingLimits: SendingLimits? { get }
    /// Whether it can report ``ReceiptState/dropped(_:)`` or ``ReceiptState/blocked(_:)``.
    /// Its notices are then stored until their receipt.
    var refusesInReceipts: Bool { get }
    /// False if its receipts report only failures. A block from a receipt then ends when a probe is not refused.
    var confirmsDelivery: Bool { get }
    var hasWebhook: Bool { get }
    var isPolled: Bool { get }
    /// How far back a poll reaches, if that is limited. A longer outage raises an alert.
    var pollReach: TimeInterval? { get }
    /// How its senders are known, unless a message says otherwise.
    var senderBasis: CustomerBasis { get }

    /// Returns the identifier by which the cluster finds the customer.
    func contact(of address: String, _ context: ChannelContext) -> NewConversation.Contact
    /// Checks the address and credentials without writing to a customer. Returns a sentence for the administrator.
    func testConnection(_ context: ChannelContext) async throws -> String
    /// Brings an agent's reply into the form in which it is stored.
    func prepare(_ text: inout String, _ options: inout ReplyOptions, _ context: ChannelContext) async throws
    /// Returns the provider's requests for a message, the same ones each time. It sends nothing to the customer.
    func parts(of message: OutgoingMessage, _ context: ChannelContext) async throws -> [OutgoingPart]
    /// Checks the signature first, and passes the content to `context` before it responds.
    func handle(_ webhook: WebhookRequest, _ context: ChannelContext) async throws -> Response
    /// Fetches what is new, on one instance at a time and within a minute. Returns the seconds until the next poll.
    func poll(_ context: ChannelContext) async throws -> TimeInterval
    /// Fetches the content of an ``IncomingFile/remote(reference:name:contentType:)``.
    /// It is tried again after every failure but ``ChannelFailure/rejected(_:)``.
    func download(_ reference: String, _ context: ChannelContext) async throws -> [UInt8]
    /// Looks up the names for an ``IncomingMessage/profileReference``. A name that cannot be read is nil.
    func names(of reference: String, in address: String, _ context: ChannelContext) async -> ProfileNames
    /// Returns the approved templates, if the capabilities have any.
    func templates(_ context: ChannelContext) async throws -> [MessageTemplate]
    /// Runs in the transaction that saves the account. Throwing refuses the change.
    func willSave(as id: String, _ services: Services, in transaction: Transaction) async throws
    /// Runs in the transaction that deletes an account.
    static func willDelete(_ id: String, _ services: Services, in transaction: Transaction) async throws
}

extension ChannelAccount {
    package static func normalized(_ address: String) -> String? { address.nonBlank }

    package var mediaType: String { "message" }
    /// The account's queue takes precedence over that of its service line.
    package func mediaType(sentTo reference: Reference) -> String? {
        reference.pointer.hasPrefix("/routing/") && reference.kind != "service-lines" ? mediaType : nil
    }
    package var keywords: ConsentKeywords? { nil }
    package var confirmsConsent: Bool { mediaType != "email" }
    package var endpoints: [String: String?] { [:] }
    package var requiredSecrets: [String: String?] { [:] }
    package var retryPeriod: TimeInterval { 6 * 3_600 }
    package var defaultLimits: SendingLimits { SendingLimits() }
    package var sendingLimits: SendingLimits? { nil }
    var limits: SendingLimits { defaultLimits.overridden(by: sendingLimits) }
    package var refusesInReceipts: Bool { false }
    package var confirmsDelivery: Bool { true }
    package var hasWebhook: Bool { false }
    package var pictures: PictureLimits { PictureLimits() }
    package var isPolled: Bool { false }
    package var pollReach: TimeInterval? { nil }
    package var senderBasis: CustomerBasis { .account }
    package var secretDestination: [String] { endpoints.values.compactMap { $0.map(OutboundClient.origin) }.sorted() }

    package func contact(of address: String, _ context: ChannelContext) -> NewConversation.Contact {
        .init(handle: "\(Self.channel):\(address)")
    }

    package func handle(_ webhook: WebhookRequest, _ context: ChannelContext) async throws -> Response {
        throw Problem.notFound("webhook for this account")
    }

    package func poll(_ context: ChannelContext) async throws -> TimeInterval {
        throw ChannelFailure.rejected("This account cannot be polled.")
    }

    package func names(of reference: String, in address: String, _ context: ChannelContext) async -> ProfileNames {
        (nil, nil)
    }

    package func download(_ reference: String, _ context: ChannelContext) async throws -> [UInt8] {
        throw ChannelFailure.rejected("This account cannot fetch files.")
    }

    package func prepare(_ text: inout String, _ options: inout ReplyOptions, _ context: ChannelContext) async throws {}
    package func templates(_ context: ChannelContext) async throws -> [MessageTemplate] { [] }
    package func willSave(as id: String, _ services: Services, in transaction: Transaction) async throws {}
    package static func willDelete(_ id: String, _ services: Services, in transaction: Transaction) async throws {}

    /// Returns an account's rules together with those of `name`, `routing` and `division`.
    package static func accountRules(_ own: [String: FieldRule]) -> [String: FieldRule] {
        let common = [
            "name": FieldRule(.text(1...200)),
            "division": FieldRule(.identifier, note: "Limits it to the queues and agents of this division."),
        ]
        return common.merging(own) { $1 }
    }

    package func problems(checkedWith services: Services) async throws -> [FieldProblem] {
        try await endpointProblems(services) + routing.problems(of: self, services)
    }

    package func endpointProblems(_ services: Services) -> [FieldProblem] {
        endpoints.sorted { $0.key < $1.key }.compactMap { field, url in
            url.flatMap(services.outbound.policy.problem).map { FieldProblem("/\(field)", $0) }
        }
    }

    package static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        let changes = AccountChanges(account: "\(info.path)/\(id)", services: services, transaction: transaction)
        guard let new else {
            try await willDelete(id, services, in: transaction)
            return try await changes.didDelete()
        }
        let missing = new.requiredSecrets.filter { $0.value == nil }.keys.sorted()
        guard missing.isEmpty else { throw Problem.invalid(missing.map { FieldProblem("/\($0)", "is required") }) }
        try await new.willSave(as: id, services, in: transaction)
        try await changes.didSave(new, replacing: old)
    }
}

extension KindInfo {
    /// The description of a ``ChannelAccount`` kind.
    package init(channelPath path: String, title: String, singular: String, description: String) {
        self.init(
            path: path, title: title, singular: singular, description: description, read: .manageChannels,
            write: .manageChannels, isShared: false)
    }
}

/// A feature that provides adapters. ``Channels`` registers their routes and runs them.
package protocol ChannelFeature: Feature {
    static var accountKinds: [any ChannelAccount.Type] { get }
    /// Returns the messages that the feature has acknowledged but not yet passed on, by ``ChannelContext/key``.
    static func backlogs(_ services: Services) async throws -> [String: ChannelBacklog]
    /// Returns the ids of the outgoing messages that wait for a person, and so are not late.
    static func heldMessages(_ services: Services) async throws -> [String]
}

/// The defaults suit a feature that has only adapters.
extension ChannelFeature {
    package static var migrations: [String] { [] }
    package static func backlogs(_ services: Services) async throws -> [String: ChannelBacklog] { [:] }
    package static func heldMessages(_ services: Services) async throws -> [String] { [] }
    package static func personalData(_ services: Services) -> (any PersonalData)? { nil }
    package static func install(in registry: inout Registry, _ services: Services) async throws {}
}
