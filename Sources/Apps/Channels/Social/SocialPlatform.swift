import AppCore
import Channels

/// The channels that are social networks.
enum SocialPlatform: String, Choice {
    case facebook, instagram, x, mastodon, bluesky
    case googleBusiness = "google-business"
    case open = "open-social"

    /// Identifies an author across the centre's accounts.
    func authorKey(_ address: String) -> String {
        String("\(rawValue) \(address)".digest.prefix(32))
    }
}
