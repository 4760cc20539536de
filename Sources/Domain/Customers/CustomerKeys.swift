public import Primitives

/// With what is sealed that is put aside for a customer. Without its key nobody reads it, so archives need not be written again:
/// who is forgotten loses all keys, and what is kept only for some time has a key that goes when the time is over.
public struct CustomerKeys: EntityMessage, Equatable {
    public struct Term: Sendable, Equatable, WireValue {
        public let end: Instant
        public let key: [UInt8]
    }

    /// More than can be under way at once: see ``end(from:until:)``.
    private static let termLimit = 1_000
    private static let day: Int64 = 86_400_000_000

    /// Of what is kept as long as the journey; empty while nothing was sealed.
    public private(set) var lasting: [UInt8] = []
    /// The first to end first.
    public private(set) var terms: [Term] = []

    public init(lasting: [UInt8] = []) { self.lasting = lasting }

    /// At which time of the day keys go: drawn with the first key, or those of all customers would go at once.
    private var phase: Int64 {
        lasting.prefix(4).reduce(0) { $0 << 8 | Int64($1) } % (Self.day / 1_000_000) * 1_000_000
    }

    /// When the key goes of what happened at one time and is kept until another: at most an eighth of its time after it, or a day if that is longer. Many events share
    /// a key so: whatever is told, a customer has some hundreds at most.
    private func end(from time: Instant, until: Instant?) -> Instant? {
        guard let until else { return nil }
        let days = max(1, (until - time).microseconds / Self.day)
        var step = Self.day
        while step <= days * Self.day / 16 { step *= 2 }
        let steps = (max(phase, until.microseconds) - phase) / step
        return Instant(microseconds: min(steps, .max / step - 2) * step + step + phase)
    }

    /// That of an event; nil where it is gone, or was never there.
    func key(of event: JourneyEvent) -> [UInt8]? {
        guard let end = end(from: event.time, until: event.until) else { return lasting.isEmpty ? nil : lasting }
        return terms.first { $0.end == end }?.key
    }

    /// The end of the term whose key is missing for such an event; nil where it needs none, or has it, or there is no room.
    public func missingTermEnd(from time: Instant, until: Instant?) -> Instant? {
        guard let end = end(from: time, until: until), terms.count < Self.termLimit else { return nil }
        return terms.contains { $0.end == end } ? nil : end
    }

    /// Of keys that come from outside.
    var canSeal: Bool {
        !lasting.isEmpty && terms.allSatisfy { $0.key.count == lasting.count }
            && zip(terms, terms.dropFirst()).allSatisfy { $0.end < $1.end }
    }

    mutating func begin(_ key: [UInt8], until end: Instant) {
        terms.insert(Term(end: end, key: key), at: terms.firstIndex { $0.end > end } ?? terms.endIndex)
    }

    mutating func pass(to time: Instant) { terms.removeAll { $0.end <= time } }

    public func encode(into writer: inout ByteWriter) {
        writer.write(bytes: lasting)
        writer.write(terms)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        lasting = try reader.readBytes()
        terms = try reader.readList(limit: Self.termLimit)
    }
}

extension CustomerKeys.Term {
    public func encode(into writer: inout ByteWriter) {
        writer.write(end)
        writer.write(bytes: key)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        end = try reader.readInstant()
        key = try reader.readBytes()
    }
}
