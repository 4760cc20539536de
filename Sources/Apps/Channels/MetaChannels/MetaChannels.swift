import AppCore
import Channels

/// WhatsApp, Facebook and Instagram.
package enum MetaChannels: ChannelFeature {
    package static let name = "meta"
    package static let accountKinds: [any ChannelAccount.Type] = [
        WhatsAppNumber.self, FacebookPage.self, InstagramAccount.self,
    ]
}
