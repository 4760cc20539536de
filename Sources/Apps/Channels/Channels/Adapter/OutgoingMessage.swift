import AppCore
import Foundation
import JSONDocuments
import MessageStore
import TandemSDK

/// A message that may leave: its content fits the account's capabilities.
package struct OutgoingMessage: Sendable {
    /// A UUID that is the same in every attempt.
    package let id: String
    package let to: String
    package let threadKey: String
    package internal(set) var text: String
    package let time: Date
    /// Nil for a response to a keyword.
    package internal(set) var conversation: String?
    /// Nil for a response to a keyword, and while a draft is checked before it is posted.
    package internal(set) var number: Int?
    /// Nil for an automatic message.
    package internal(set) var agent: String?
    /// The agent's, while a draft is checked. `*` stands for all.
    package internal(set) var divisions: [String] = []
    package internal(set) var files: [StoredFile] = []
    /// The payloads here and in `cards` have at most 24 ASCII characters. Return one as ``IncomingMessage/choice``.
    package internal(set) var quickReplies: [QuickReply] = []
    package internal(set) var cards: [Card] = []
    package internal(set) var options = ReplyOptions()
    package internal(set) var visibility = Visibility.private
    /// Always a public post if `visibility` is public.
    package internal(set) var inReplyTo: ReceivedMessage?
    /// Whether the customer has written privately within the channel's window, or the channel has no window.
    package internal(set) var isInWindow = true
    /// Set if the message answers nothing, and was written by a campaign or a program.
    package internal(set) var notice: NoticeContent?
}

extension OutgoingMessage {
    /// Allows for a provider's times in whole seconds, and for a difference between the clocks.
    package var earliestDeparture: Date { time - 5 }

    package func mayHaveLeft(at time: Date?) -> Bool { time.map { $0 >= earliestDeparture } ?? false }

    /// A mail that has left, from which its content can be written again.
    package init(copyOf posted: Message, html: String?, files: [StoredFile], id: String, in conversation: String) {
        self.init(
            id: id, to: "", threadKey: "", text: posted.text, time: posted.time, conversation: conversation,
            number: posted.number, agent: posted.agent, files: files)
        options.mail = .init(action: .reply, to: nil, cc: nil, bcc: nil, subject: nil, html: html)
    }
}

/// One request to the provider. A part that has succeeded is not sent again.
package struct OutgoingPart: Sendable {
    /// Gets an idempotency key.
    let send: @Sendable (_ key: String) async throws -> SentPart
    /// Returns whether the part can leave now without counting against a quota, and so despite a block.
    package var isFree: @Sendable (_ key: String) async throws -> Bool = { _ in false }
    private(set) var isIdempotent = false
    private(set) var findCopies: (@Sendable () async throws -> [String])?

    /// - Parameter send: returns the ``SentPart/id``.
    package init(_ send: @escaping @Sendable (_ key: String) async throws -> String?) {
        self.send = { SentPart(id: try await send($0)) }
    }

    package init(relayed send: @escaping @Sendable (_ key: String) async throws -> SentPart) { self.send = send }

    /// Declares whether the customer gets the part only once, however often it is sent.
    package func idempotent(_ isIdempotent: Bool = true) -> OutgoingPart {
        var part = self
        part.isIdempotent = isIdempotent
        return part
    }

    /// Adds a lookup that runs before a part is repeated after an unknown outcome.
    /// - Parameter find: returns the ids of the provider's recent messages with the part's recipient and content.
    package func findingCopies(_ find: @escaping @Sendable () async throws -> [String]) -> OutgoingPart {
        var part = self
        part.findCopies = find
        return part
    }
}

/// The ids of a part that the provider has accepted.
package struct SentPart: Sendable {
    /// The id by which receipts and replies refer to the part.
    let id: String?
    /// The part before the `@` of an id that a relay may have put in its place.
    let relayId: String?

    package init(id: String?, relayId: String? = nil) {
        self.id = id
        self.relayId = relayId
    }
}

/// The channel's facts about a customer's message in a transcript.
package struct ReceivedMessage: APIModel {
    package static let rules = ["reference": FieldRule(note: "The provider's id.")]

    package let conversation: String
    package let number: Int
    package let reference: String
    package let visibility: Visibility
    package let details: [String: String]
}

/// An agent's choices about how a reply is sent.
package struct ReplyOptions: APIModel {
    package struct TemplateChoice: APIModel {
        package static let rules = [
            "name": FieldRule(.text(1...512)), "language": FieldRule(.text(1...20)),
            "parameters": FieldRule(.text(1...1_000), standard: [:], count: 0...50),
        ]
        package let name: String
        package let language: String
        package var parameters: [String: String]

        package init(name: String, language: String, parameters: [String: String]) {
            self.name = name
            self.language = language
            self.parameters = parameters
        }
    }

    package struct MailOptions: APIModel {
        package enum Action: String, Choice {
            case reply, replyAll, forward
        }

        private static let addresses = FieldRule(.text(3...320), note: "By default the action decides.", count: 0...50)
        package static let rules = [
            "action": FieldRule(note: "By default replyAll, or reply if to is given."), "to": addresses,
            "cc": addresses, "bcc": addresses,
            "subject": FieldRule(.text(0...500)),
            "html": FieldRule(
                .text(0...100_000),
                note: "Is sanitized, and replaces the text. A picture's address is cid: and the id of one of the files."
            ),
        ]
        package var action: Action?
        package let to: [String]?
        package let cc: [String]?
        package let bcc: [String]?
        package var subject: String?
        package var html: String?
    }

    package static let rules = [
        "visibility": FieldRule(note: "By default public only if all of the conversation has been public."),
        "inReplyTo": FieldRule(
            note: "The number of a customer's message; by default the newest. A forward can also name a sent email."),
        "template": FieldRule(note: "Replaces the text."),
    ]

    package var visibility: Visibility?
    package var inReplyTo: Int?
    package var template: TemplateChoice?
    package var mail: MailOptions?

    /// Returns the options with their card numbers masked, if the installation masks them.
    package func masked(_ services: Services) async throws -> ReplyOptions {
        var options = self
        if let parameters = template?.parameters {
            options.template?.parameters = try await services.masked(parameters) { $0.fields($1) }
        }
        if let subject = mail?.subject { options.mail?.subject = try await services.masked(subject) }
        if let html = mail?.html { options.mail?.html = try await services.masked(html) { $0.html($1) } }
        return options
    }
}
