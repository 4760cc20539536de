/// The settings that apply to all divisions.
public struct Organization: Codable, Sendable {
    /// The ISO 3166 code of the country in which national phone numbers are read.
    public var country: String?

    public init(country: String? = nil) { self.country = country }
}
