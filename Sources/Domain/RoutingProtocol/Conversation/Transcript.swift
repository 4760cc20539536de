public import Primitives

/// What a conversation knows of its messages. They themselves are put aside, sealed with its key (decision 0033).
///
/// Invariants: messages are numbered from 1 without a gap, and a later one has a later time, so the archive has them in order.
public struct Transcript: Sendable, Equatable, WireValue {  // wire: since=23
    /// Encrypts the messages. An erasure deletes it.
    let key: [UInt8]
    /// The number of the newest message.
    public internal(set) var count: UInt64 = 0  // wire: as=varint
    /// The messages up to this number come from a backup; all others were written here.
    package internal(set) var inherited: UInt64 = 0  // wire: as=varint
    /// The time of the newest message.
    public internal(set) var last: Instant = .zero
    public package(set) var deliveries = DeliveryLog()  // wire: since=24

    package init(key: [UInt8]) { self.key = key }

    /// The time of a message that comes now.
    package func next(at now: Instant) -> Instant { max(now, last + .microseconds(1)) }

    package mutating func note(at time: Instant) { (count, last) = (count &+ 1, time) }

    package mutating func inherit() { inherited = count }

    /// Of one that comes from outside.
    package func canContinue(with sealer: any Sealer) -> Bool { count < .max / 2 && key.count == sealer.newKey().count }

    /// The form in which a message is put aside (docs/log-format.md).
    public func archived(_ message: PostedMessage, by sealer: any Sealer) -> Archived {
        Archived(at: message.time, sealer.seal(message.encoded, with: key))
    }

    /// Nil for what is none of its messages.
    public func message(in archived: [UInt8], by sealer: any Sealer) -> PostedMessage? {
        sealer.open(archived, with: key).flatMap { try? PostedMessage(decoding: $0) }
    }
}

/// A message with its place in a transcript.
public struct PostedMessage: Sendable, Equatable, WireValue {  // wire: since=23
    public let number: UInt64  // wire: as=varint
    /// When the conversation took it.
    public let time: Instant
    public let content: MessageContent

    public init(_ number: UInt64, at time: Instant, _ content: MessageContent) {
        (self.number, self.time, self.content) = (number, time, content)
    }
}
