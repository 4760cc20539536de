import AppCore
import Channels

/// Open messaging, Telegram and Matrix.
package enum Messengers: ChannelFeature {
    package static let name = "messengers"
    package static let accountKinds: [any ChannelAccount.Type] = [
        OpenMessagingAccount.self, TelegramBot.self, MatrixAccount.self,
    ]

    package static func declare(in declarations: inout Registry.Declarations) {
        declarations.provide((any ChannelFeature.Type).self, by: Self.self)
    }
}
