public import Primitives

/// Settings of the whole centre.
// api: name=Organization
public struct OrganizationSettings: Sendable, Equatable, WireValue {  // wire: since=24
    /// The country (ISO 3166-1, as DE) of phone numbers in national form, unless their service line has its own.
    public var country: String?  // api: .country
    /// The IANA time zone that applies wherever no other is set; at first UTC. A PUT without it keeps it.
    // api: .text(1...64)
    public var timeZone: String?  // wire: since=25
    /// Replaces the nodes' data.conversationDays. 36500 is for ever. A PUT without it keeps it.
    // api: .integer(1...36_500)
    public var conversationDays: UInt16?  // wire: since=25 as=UInt64
    /// Replaces the nodes' data.journeyDays. 36500 is for ever. A PUT without it keeps it.
    // api: .integer(1...36_500)
    public var journeyDays: UInt16?  // wire: since=25 as=UInt64
    /// Whether card numbers and security codes are masked before they are stored. By default they are. A PUT
    /// without it keeps it.
    // api: .choice
    public var cardNumbers: CardNumberHandling?  // wire: since=25

    public init() {}
}

public enum CardNumberHandling: String, Sendable, CaseIterable, WireValue {  // wire: since=25
    case mask  // wire: tag=0
    case keep  // wire: tag=1
}

extension CentreState {
    /// Returns the country by whose rules national phone numbers are read.
    public func country(ofLine id: String? = nil) -> String? {
        id.flatMap { serviceLines[$0]?.document.country } ?? organization.document.country
    }
}
