public import Foundation

/// The permanent removal of one part of a conversation.
public struct Redaction: Decodable, Sendable {
    /// The text of a redacted message.
    public static let placeholder = "[Redacted]"

    public let conversation: String
    /// The number of the message.
    public let message: Int?
    /// The position among the message's attachments. Nil if its text is affected.
    public let file: Int?
    /// `text` if the message's files stay, or `passage` if the rest of its text stays too.
    public let only: String?
    /// Instead of a message: something that an application stores, as `note/ID`.
    public let record: String?
    public let time: Date

    /// Returns the id of the record, if it is of this kind.
    public func record(of kind: String) -> String? {
        record.flatMap { $0.hasPrefix(kind + "/") ? String($0.dropFirst(kind.count + 1)) : nil }
    }
}

/// Redactions need version floor 3.
extension TandemClient {
    private struct RedactionInput: Encodable {
        let message: Int
        let file: Int?
    }

    private struct CardMasking: Decodable {
        let enabled: Bool
    }

    /// Redacts a message, or one of its files. It is refused with 409 under a legal hold.
    @discardableResult
    public func redact(message: Int, file: Int? = nil, in conversation: String) async throws -> Redaction {
        try await post(["conversations", conversation, "redactions"], RedactionInput(message: message, file: file))
    }

    public func redactions(of conversation: String) async throws -> [Redaction] {
        try await items(["conversations", conversation, "redactions"])
    }

    /// Returns a page of all redactions. Those of one conversation are in the same page.
    public func redactions(after cursor: String? = nil) async throws -> Page<Redaction> {
        try await get(["redactions"], query: ["cursor": cursor])
    }

    /// Whether card numbers and security codes must be masked before they are stored.
    public func masksCardNumbers() async throws -> Bool {
        let masking: CardMasking? = try await ifPresent { try await $0.get(["card-masking"]) }
        return masking?.enabled ?? false
    }
}
