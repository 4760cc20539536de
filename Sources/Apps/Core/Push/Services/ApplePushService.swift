import Alerts
import AppCore
import Foundation
import JSONDocuments

/// The Apple Push Notification service, with token-based authentication.
package struct ApplePushService: AppPushService {
    /// APNs refuses a token after an hour, and one that is renewed within 20 minutes.
    private static let tokens = ExpiringCache<[UInt8], String>(lifetime: 40 * 60, capacity: 1_000)
    private static let accountReasons = ["BadTopic", "MissingTopic", "TopicDisallowed"]

    private let url: String
    private let bundleID: String
    private let teamID: String
    private let keyID: String
    private let key: P256Key

    package init(url: String, bundleID: String, teamID: String, keyID: String, key: P256Key) {
        self.url = url
        self.bundleID = bundleID
        self.teamID = teamID
        self.keyID = keyID
        self.key = key
    }

    package func send(
        _ notification: AppNotification, to token: String, _ services: Services
    ) async throws -> PushResult {
        try await .of {
            var response = try await post(notification, to: token, services)
            if Self.reason(in: response) == "ExpiredProviderToken" {
                Self.tokens.set(try newToken(at: services.now), for: account, now: services.now)
                response = try await post(notification, to: token, services)
            }
            return Self.result(of: response)
        }
    }

    private var account: [UInt8] { key.der + Array("\(teamID) \(keyID)".utf8) }

    private func newToken(at now: Date) throws -> String {
        try key.token(claims: ["iss": .text(teamID), "iat": .integer(Int64(now.timeIntervalSince1970))], keyID: keyID)
    }

    private func post(
        _ notification: AppNotification, to token: String, _ services: Services
    ) async throws -> OutboundClient.Response {
        let bearer = try await Self.tokens.value(for: account, now: services.now) { try newToken(at: services.now) }
        let headers = [
            "authorization": "bearer \(bearer)", "content-type": "application/json", "apns-topic": bundleID,
            "apns-push-type": "alert", "apns-priority": "10", "apns-collapse-id": notification.collapseKey,
            "apns-expiration": String(Int(notification.expires.timeIntervalSince1970)),
        ]
        let alert: JSONValue = ["title": .text(notification.title), "body": .text(notification.body)]
        let system: JSONValue = [
            "alert": alert, "sound": "default", "thread-id": "tandem", "mutable-content": .integer(1),
        ]
        let body: JSONValue = [
            "aps": system, "tandemConversation": .text(notification.conversation),
            "tandemUnread": .text(String(notification.unread)),
        ]
        var request = OutboundClient.Request("POST", "\(url)/3/device/\(token)", headers: headers, body: body.encoded)
        request.needsHTTP2 = true
        // APNs binds a connection to the team and key of its first request, and to the apps that they had then.
        request.pool = "\(teamID) \(keyID) \(bundleID)"
        return try await services.outbound.send(request, within: PushResult.timeout)
    }

    private static func reason(in response: OutboundClient.Response) -> String {
        (try? JSONParser.parse(response.body))?["reason"]?.text ?? "no reason"
    }

    private static func result(of response: OutboundClient.Response) -> PushResult {
        guard response.status != 200 else { return .accepted }
        let reason = reason(in: response)
        let text = "APNs responded with status \(response.status) (\(reason.prefix(100)))."
        // BadDeviceToken and DeviceTokenNotForTopic also follow from a wrong environment or bundle ID.
        if response.status == 410 { return .deviceGone(text) }
        if response.status == 403 || accountReasons.contains(reason) { return .failed(.account, text) }
        let failure = reason == "IdleTimeout" ? .passing : FailureClass(status: response.status)
        return .failed(failure, text, retryAfter: response.retryAfter)
    }
}
