public import Primitives

/// How an attempt to reach a customer went (routing-semantics 8).
public enum DialOutcome: String, Sendable, CaseIterable, NamedCase {
    case connected, busy, noAnswer, wrongNumber, machine, failed
}

/// A customer who is called instead of waiting on the line (routing-semantics 8).
public struct Callback: Sendable, Equatable, WireValue {
    public struct Attempt: Sendable, Equatable, WireValue {
        public let ended: Instant
        public let outcome: DialOutcome

        public init(ended: Instant, outcome: DialOutcome) {
            self.ended = ended
            self.outcome = outcome
        }

        public func encode(into writer: inout ByteWriter) {
            writer.write(ended)
            writer.write(outcome)
        }

        public init(from reader: inout ByteReader) throws(WireError) {
            ended = try reader.readInstant()
            outcome = try reader.read()
        }
    }

    /// In international form.
    public var number: String
    /// When it enters the line, and from when on its rank counts; nil where the customer stood there before.
    public var due: Instant?
    /// The oldest first, at most ``attemptLimit``.
    public internal(set) var attempts: [Attempt] = []

    static let attemptLimit = 100
    /// How far ahead a callback may be agreed.
    public static let horizon = Span.seconds(30 * 86_400)

    public init(number: String, due: Instant? = nil) {
        self.number = number
        self.due = due
    }

    /// E.164, without what people write between the digits; nil for what is no such number.
    public static func international(_ text: String) -> String? {
        let number = text.filter { !" -()./".contains($0) }
        let digits = number.dropFirst().utf8
        let isNumber =
            number.first == "+" && (6...15).contains(digits.count) && digits.first != UInt8(ascii: "0")
            && digits.allSatisfy { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) }
        return isNumber ? number : nil
    }

    /// The customer has answered, and is on the line since then.
    public var isReached: Bool { attempts.last?.outcome == .connected }

    public func encode(into writer: inout ByteWriter) {
        writer.write(number)
        writer.write(due)
        writer.write(attempts)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        number = try reader.readString()
        due = try reader.readOptional()
        attempts = try reader.readList(limit: Self.attemptLimit)
    }
}
