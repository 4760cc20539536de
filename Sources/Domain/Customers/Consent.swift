public import Primitives

/// What a customer has allowed or refused, with what it takes to show that later (GDPR, article 7).
public struct Consent: Sendable, Equatable, WireValue {
    /// Of one customer.
    public static let limit = 50

    /// As the centre names it, such as `recording` or `marketing.sms`.
    public let purpose: String
    public let isGranted: Bool
    /// When the customer said so.
    public let time: Instant
    /// Where the customer said so, such as a form.
    public let source: String?

    public init(_ purpose: String, isGranted: Bool, at time: Instant, source: String? = nil) {
        (self.purpose, self.isGranted, self.time, self.source) = (purpose, isGranted, time, source)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(purpose)
        writer.write(isGranted)
        writer.write(time)
        writer.write(source)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        purpose = try reader.readString()
        isGranted = try reader.readFlag()
        time = try reader.readInstant()
        source = try reader.readOptional()
    }
}

extension [Consent] {
    /// The last word about each purpose, in order of the purposes; of two at one time, the refusal.
    ///
    /// So a system that is late with an old permission never undoes a withdrawal.
    public func joined(with others: [Consent]) -> [Consent] {
        others.reduce(into: self) { all, other in
            guard let position = all.firstIndex(where: { $0.purpose == other.purpose }) else {
                return all.append(other)
            }
            if other.time > all[position].time || other.time == all[position].time && !other.isGranted {
                all[position] = other
            }
        }
        .sorted { $0.purpose < $1.purpose }
    }
}
