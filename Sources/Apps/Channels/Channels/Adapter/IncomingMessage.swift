import AppCore
import Foundation
import Hummingbird
import JSONDocuments
import MessageStore
import TandemSDK

/// A customer's message or post, as an adapter has read it.
package struct IncomingMessage: Codable, Sendable {
    /// Unique within the account. A second message with this id is ignored.
    package var externalId: String
    /// The customer's normalized address, to which replies go.
    package var from: String
    package var text: String
    package var senderName: String?
    /// Has ``ChannelAccount/names(of:in:_:)`` look up the names after the message is acknowledged.
    package var profileReference: String?
    /// Selects the conversation; by default `from`.
    package var threadKey: String?
    /// The id by which replies refer to this message; by default `externalId`.
    package var reference: String?
    package var subject: String?
    /// The provider's time, from which the reply window counts; by default the time of receipt.
    package var sentAt: Date?
    /// The time that the sender claims. It only tells a repeated message from a new one after a rollback.
    package var writtenAt: Date?
    /// The time of receipt, if the adapter has stored the message since then.
    package var receivedAt: Date?
    /// Recognizes a repetition after a rollback if `externalId` is random. Unique for at least a day.
    package var fingerprint: String?
    /// When the provider's connection began, if the provider gives neither id nor time. Repetitions come soon after.
    package var connectedAt: Date?
    package var visibility = Visibility.private
    package var files: [IncomingFile] = []
    /// Stored files that belong to the conversation without being listed, such as a mail's original.
    package var unlistedFiles: [String] = []
    /// True once its files have passed the virus scanner.
    package var isScanned: Bool?
    /// The payload of the button that the customer selected. The button's label then replaces `text`.
    package var choice: String?
    /// Makes it an answer to an earlier message, or an edit, a reaction or a deletion.
    package var relation: MessageRelation?
    /// A second address of the sender, which the provider may later give in place of `from`.
    package var alias: String?
    /// False if a machine wrote it, so that no flow or automatic response answers.
    package var allowsAutomaticResponse = true
    /// True for an absence note, a bulk mail or one member of a group, whose words say nothing about consent.
    package var isAutomatic: Bool?
    /// True if `from` is only claimed, as in a contact form. The customer link is unverified, and the message cannot opt in.
    package var isSenderUnverified: Bool?
    /// Replaces ``ChannelAccount/senderBasis``, or the plain claim of an unverified sender.
    package var senderBasis: CustomerBasis?
    /// True if `from` is not the thread's customer. No flow takes the message as an answer.
    package var isFromThirdParty: Bool?
    /// Takes precedence over the account's routing if the message opens a conversation.
    package var route: RouteChoice?
    /// The chat whose mailed replies this message answers.
    package var answeredChat: String?
    /// Facts for the desktop and for replies, such as `url`. They are erased with the conversation.
    package var details: [String: String] = [:]

    var storedFiles: [StoredFile] { files.compactMap { if case .stored(let file) = $0 { file } else { nil } } }

    package init(externalId: String, from: String, text: String) {
        self.externalId = externalId
        self.from = from
        self.text = text
    }
}

package enum IncomingFile: Codable, Sendable {
    /// A result of ``ChannelContext/store(_:name:contentType:)``.
    case stored(StoredFile)
    /// Fetched by ``ChannelAccount/download(_:_:)`` after the message is acknowledged.
    case remote(reference: String, name: String, contentType: String)
    /// Fetched without credentials.
    case url(String, name: String, contentType: String)
}

/// The provider's report on a message that the centre sent.
package enum ReceiptState: Sendable {
    case delivered, read
    case failed(String)
    /// The provider has certainly not delivered the message, for a reason that passes. It is sent again a few times.
    case dropped(String)
    /// The provider has dropped the message for a reason that concerns the whole account. It is sent again later.
    case blocked(String)
}

/// A provider's call of an account's webhook, by GET or POST.
package struct WebhookRequest: Sendable {
    package static let sizeLimit = 3 << 20

    package let request: Request
    package let body: [UInt8]

    package var isPost: Bool { request.method == .post }
    package var query: [String: String] { get throws { try FormEncoding.parse(request.uri.query) } }

    package func header(_ name: StaticString) -> String? { request.headers[.named(name)] }

    package func json() throws -> JSONValue {
        do {
            return try JSONParser.parse(body, valueLimit: JSONParser.valueLimit(forBytes: Self.sizeLimit))
        } catch {
            throw Problem.malformed("The body is not valid JSON: \(error).")
        }
    }

    /// Refuses with 401 unless the signature or token is the expected one.
    package func require(_ presented: String?, equals expected: String?) throws {
        guard let presented, let expected, presented.equalsInConstantTime(expected) else { throw Self.badSignature }
    }

    package static let badSignature = Problem.unauthorized("The signature is missing or wrong.")
}
