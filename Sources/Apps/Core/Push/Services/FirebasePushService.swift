import Alerts
import AppCore
import Foundation
import GoogleAccounts
import JSONDocuments

/// Firebase Cloud Messaging, through its HTTP v1 API.
package struct FirebasePushService: AppPushService {
    private struct Refusal: Error {
        let result: PushResult
    }

    private static let scope = "https://www.googleapis.com/auth/firebase.messaging"
    /// The shortest pause that FCM allows after a quota is exceeded.
    private static let quotaPause = 60

    private let url: String
    private let account: GoogleAccount

    /// Returns nil unless the text is a service account's key file that names its project.
    package init?(url: String, keyFile: String) {
        guard let account = GoogleAccount(json: keyFile), let project = account.project,
            project.wholeMatch(of: /[a-z0-9.:\-]+/) != nil
        else { return nil }
        self.url = "\(url)/v1/projects/\(project)/messages:send"
        self.account = account
    }

    package func send(
        _ notification: AppNotification, to token: String, _ services: Services
    ) async throws -> PushResult {
        let body = Self.body(notification, to: token, now: services.now).encoded
        do {
            return try await .of {
                var response = try await post(body, renewingToken: false, services)
                if response.status == 401 { response = try await post(body, renewingToken: true, services) }
                return Self.result(of: response)
            }
        } catch let refusal as Refusal {
            return refusal.result
        }
    }

    private func post(
        _ body: [UInt8], renewingToken: Bool, _ services: Services
    ) async throws -> OutboundClient.Response {
        let token = try await account.token(for: Self.scope, now: services.now, isRenewed: renewingToken) { request in
            let response = try await services.outbound.send(request, within: PushResult.timeout)
            let grant = (try? JSONParser.parse(response.body)) ?? [:]
            guard response.status != 200 else { return grant }
            let failure: FailureClass = FailureClass(status: response.status) == .passing ? .passing : .account
            let text = Self.describe(response, of: "Google's token service", grant)
            throw Refusal(result: .failed(failure, text, retryAfter: response.retryAfter))
        }
        guard let token else { throw Refusal(result: .failed(.passing, "Google's token service sent no token.")) }
        let headers = ["Authorization": "Bearer \(token)", "Content-Type": "application/json; charset=utf-8"]
        return try await services.outbound.send(
            .init("POST", url, headers: headers, body: body), within: PushResult.timeout)
    }

    private static func body(_ notification: AppNotification, to token: String, now: Date) -> JSONValue {
        let key = JSONValue.text(notification.collapseKey)
        let seconds = max(0, Int(notification.expires.timeIntervalSince(now)))
        let android: JSONValue = ["priority": "HIGH", "ttl": .text("\(seconds)s"), "notification": ["tag": key]]
        let appleHeaders: JSONValue = [
            "apns-collapse-id": key, "apns-expiration": .text(String(Int(notification.expires.timeIntervalSince1970))),
        ]
        let apple: JSONValue = ["headers": appleHeaders, "payload": ["aps": ["sound": "default"]]]
        let shown: JSONValue = ["title": .text(notification.title), "body": .text(notification.body)]
        let data: JSONValue = [
            "tandemConversation": .text(notification.conversation), "tandemUnread": .text(String(notification.unread)),
        ]
        let message: JSONValue = ["notification": shown, "data": data, "android": android, "apns": apple]
        return ["message": message.setting(isInstallationID(token) ? "fid" : "token", to: .text(token))]
    }

    /// A Firebase installation ID has 22 characters, or 11 if it stems from an instance ID. A registration token has
    /// more than a hundred.
    private static func isInstallationID(_ address: String) -> Bool {
        address.wholeMatch(of: /[c-f][A-Za-z0-9_\-]{10}(?:[A-Za-z0-9_\-]{11})?/) != nil
    }

    private static func result(of response: OutboundClient.Response) -> PushResult {
        guard response.status != 200 else { return .accepted }
        let body = (try? JSONParser.parse(response.body)) ?? [:]
        let details = body.items(at: "error", "details")
        let code = details.compactMap { $0["errorCode"]?.text }.first
        let fields = details.flatMap { $0.items(at: "fieldViolations") }.compactMap { $0["field"]?.text }
        let text = describe(response, of: "FCM", body)
        // INVALID_ARGUMENT also stands for a faulty message, so only one that names the token ends it.
        let isMalformed =
            fields.contains("message.token") || fields.contains("message.fid")
            || (code == "INVALID_ARGUMENT"
                && body.string(at: "error", "message")?.contains("registration token") == true)
        if code == "UNREGISTERED" || isMalformed { return .deviceGone(text) }
        // The key may be that of another project, so the token stays.
        if code == "SENDER_ID_MISMATCH" { return .failed(.item, text) }
        // Only this project's link to APNs has failed, so Android devices must not be paused.
        if code == "THIRD_PARTY_AUTH_ERROR" { return .failed(.item, text) }
        if response.status == 403 || response.status == 404 { return .failed(.account, text) }
        let pause = max(response.retryAfter, response.status == 429 ? quotaPause : 0)
        return .failed(FailureClass(status: response.status), text, retryAfter: pause)
    }

    /// Leaves the error's text out, because it can quote the message.
    private static func describe(_ response: OutboundClient.Response, of name: String, _ body: JSONValue) -> String {
        let code = ProviderError(body).code
        return "\(name) responded with status \(response.status)\(code.isEmpty ? "" : " (\(code))")."
    }
}
