public import Primitives

/// The metadata of a conversation's messages. The messages are archived, encrypted with its key (decision 0033).
///
/// Invariants: messages are numbered from 1 without gaps, and their times increase strictly, so the archive stores them
/// in order.
public struct Transcript: Sendable, Equatable, WireValue {  // wire: since=23
    /// Encrypts the messages. An erasure deletes it, and a redaction replaces it.
    var key: [UInt8]
    /// The number of the newest message.
    public internal(set) var count: UInt64 = 0  // wire: as=varint
    /// The messages up to this number come from a backup; all others were written here.
    package internal(set) var inherited: UInt64 = 0  // wire: as=varint
    /// The time of the newest message.
    public internal(set) var last: Instant = .zero
    public package(set) var deliveries = DeliveryLog()  // wire: since=24
    public internal(set) var redactions: [Redaction] = []  // wire: since=25 limit=Redaction.limit
    public internal(set) var resealing: Resealing?  // wire: since=25

    package init(key: [UInt8]) { self.key = key }

    /// Returns the time to give a message that arrives now.
    package func next(at now: Instant) -> Instant { max(now, last + .microseconds(1)) }

    package mutating func note(at time: Instant) {
        count = count &+ 1
        last = time
    }

    /// A backup lacks the copies under the new key, so an unfinished redaction starts again.
    package mutating func inherit() {
        inherited = count
        resealing?.progress.lowest = count &+ 1
    }

    /// Returns whether a transcript from a backup can accept more messages.
    package func canContinue(with sealer: any Sealer) -> Bool {
        count < .max / 2 && key.count == sealer.newKey().count && (resealing?.key ?? key).count == key.count
    }

    /// Returns a message in the archive's encoding (docs/log-format.md).
    public func archived(_ message: PostedMessage, by sealer: any Sealer) -> Archived {
        Archived(at: message.time, sealer.seal(message.encoded, with: key))
    }

    /// Decrypts an archive item and hides its redacted parts. Returns nil if it is not a message of this transcript.
    public func message(in archived: [UInt8], by sealer: any Sealer) -> PostedMessage? {
        original(in: archived, by: sealer).map(withoutRedactedParts)
    }

    package func original(in archived: [UInt8], by sealer: any Sealer) -> PostedMessage? {
        sealer.open(archived, with: key).flatMap { try? PostedMessage(decoding: $0) }
    }
}

/// A message with its number in a transcript.
public struct PostedMessage: Sendable, Equatable, WireValue {  // wire: since=23
    public let number: UInt64  // wire: as=varint
    /// When the conversation accepted it.
    public let time: Instant
    public let content: MessageContent

    public init(_ number: UInt64, at time: Instant, _ content: MessageContent) {
        self.number = number
        self.time = time
        self.content = content
    }
}
