public import Primitives

/// The keys that seal a customer's archived data.
///
/// Data is unreadable without its key, so archives never need rewriting. Erasure deletes all keys. Data with a limited
/// retention is sealed with a term key, which is deleted when the term ends.
public struct CustomerKeys: EntityMessage, Equatable {
    public struct Term: Sendable, Equatable, WireValue {
        public let end: Instant
        public let key: [UInt8]
    }

    /// More terms than can be active at once: see ``end(from:until:)``.
    private static let termLimit = 1_000
    private static let day: Int64 = 86_400_000_000

    /// The permanent key, for data that is retained as long as the journey. Empty until something is sealed.
    public private(set) var lasting: [UInt8] = []
    /// The term keys, in order of expiry.
    public private(set) var terms: [Term] = []

    public init(lasting: [UInt8] = []) { self.lasting = lasting }

    /// The time of day at which term keys expire. It derives from the permanent key, so that the keys of all customers
    /// do not expire at once.
    private var phase: Int64 {
        lasting.prefix(4).reduce(0) { $0 << 8 | Int64($1) } % (Self.day / 1_000_000) * 1_000_000
    }

    /// Returns when the key expires for an event at `time` that is retained until `until`.
    ///
    /// The key outlives the event by at most an eighth of the retention period, or by a day if that is longer. Many
    /// events therefore share a key, and a customer has at most a few hundred keys, whatever events arrive.
    private func end(from time: Instant, until: Instant?) -> Instant? {
        guard let until else { return nil }
        let days = max(1, (until - time).microseconds / Self.day)
        var step = Self.day
        while step <= days * Self.day / 16 { step *= 2 }
        let steps = (max(phase, until.microseconds) - phase) / step
        return Instant(microseconds: min(steps, .max / step - 2) * step + step + phase)
    }

    /// Returns an event's key, or nil if the key has expired or never existed.
    func key(of event: JourneyEvent) -> [UInt8]? {
        guard let end = end(from: event.time, until: event.until) else { return lasting.isEmpty ? nil : lasting }
        return terms.first { $0.end == end }?.key
    }

    /// Returns the end of the term that such an event needs a key for. Returns nil if it needs no term key, the key
    /// exists, or the limit of terms is reached.
    public func missingTermEnd(from time: Instant, until: Instant?) -> Instant? {
        guard let end = end(from: time, until: until), terms.count < Self.termLimit else { return nil }
        return terms.contains { $0.end == end } ? nil : end
    }

    /// Whether keys from outside the cluster are well-formed.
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
