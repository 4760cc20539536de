public import Foundation

/// A device's address at a push service.
public struct PushToken: Codable, Equatable, Sendable {
    let app: String
    let platform: String
    let token: String

    /// - Parameter app: the id of the mobile app in Tandem's settings.
    public static func apns(_ deviceToken: Data, app: String) -> PushToken {
        PushToken(app: app, platform: "apns", token: deviceToken.map { String(format: "%02x", $0) }.joined())
    }

    /// - Parameter address: the Firebase installation ID that is registered with FCM, or a registration token.
    public static func fcm(_ address: String, app: String) -> PushToken {
        PushToken(app: app, platform: "fcm", token: address)
    }

    /// Returns the conversation that a notification is about, or nil if it is not Tandem's.
    public static func conversation(ofNotification userInfo: [AnyHashable: Any]) -> String? {
        userInfo["tandemConversation"] as? String
    }
}
