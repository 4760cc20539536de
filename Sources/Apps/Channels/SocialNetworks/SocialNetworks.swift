import AppCore
import Channels

/// Mastodon, Bluesky, X and Google Business Profile.
package enum SocialNetworks: ChannelFeature {
    package static let name = "socialNetworks"
    package static let accountKinds: [any ChannelAccount.Type] = [
        MastodonAccount.self, BlueskyAccount.self, XAccount.self, GoogleBusinessLocation.self,
    ]

    package static func declare(in declarations: inout Registry.Declarations) {
        declarations.provide((any ChannelFeature.Type).self, by: Self.self)
    }
}
