import AppCore
import Channels

/// WhatsApp, Facebook and Instagram.
package enum MetaChannels: ChannelFeature {
    package static let name = "meta"
    package static let accountKinds: [any ChannelAccount.Type] = [
        WhatsAppNumber.self, FacebookPage.self, InstagramAccount.self,
    ]

    package static func declare(in declarations: inout Registry.Declarations) {
        declarations.provide((any ChannelFeature.Type).self, by: Self.self)
    }
}
