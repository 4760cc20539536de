/// A trunk or a desk phone as Asterisk lists it.
package struct ARIEndpoint: Decodable, Sendable {
    private enum CodingKeys: String, CodingKey {
        case name = "resource"
        case state
        case channels = "channel_ids"
    }

    package let name: String
    /// `online`, `offline` or `unknown`.
    package let state: String?
    package let channels: [String]
}
