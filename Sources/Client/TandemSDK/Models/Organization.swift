/// The settings that apply to all divisions.
public struct Organization: Codable, Sendable {
    /// The ISO 3166 code of the country in which national phone numbers are read.
    public var country: String?
    /// The IANA time zone that applies wherever no other is set. Saving nil keeps it. Needs version floor 3.
    public var timeZone: String?
    /// Retention periods that replace those of the nodes; 36,500 is for ever. Saving nil keeps them. They need floor 3.
    public var conversationDays: Int?
    public var journeyDays: Int?
    /// `mask` or `keep`. Saving nil keeps it. Needs version floor 3.
    public var cardNumbers: String?

    public init(country: String? = nil, timeZone: String? = nil) { (self.country, self.timeZone) = (country, timeZone) }
}
