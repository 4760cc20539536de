import AppCore
import Channels
import Cryptography
import Foundation
import Hummingbird
import JSONDocuments

/// An account that belongs to a Meta app.
protocol GraphAccount: ChannelAccount {
    /// The id by which webhooks name the account.
    var objectID: String { get }
    var accessToken: String? { get }
    var appSecret: String? { get }
    var verifyToken: String? { get }
    var apiUrl: String { get }
}

extension GraphAccount {
    var hasWebhook: Bool { true }
    var endpoints: [String: String?] { ["apiUrl": apiUrl] }
    var requiredSecrets: [String: String?] {
        ["accessToken": accessToken?.nonBlank, "appSecret": appSecret?.nonBlank, "verifyToken": verifyToken?.nonBlank]
    }

    static func graphRules(token: String, _ own: [String: FieldRule]) -> [String: FieldRule] {
        var rules = own
        rules["accessToken"] = FieldRule(.text(1...2_000), note: token, isSecret: true)
        rules["appSecret"] = FieldRule(.text(16...200), note: "From the Meta app's basic settings.", isSecret: true)
        rules["verifyToken"] = FieldRule(
            .text(8...200), note: "Any text. Enter it again beside the callback URL in the Meta app.", isSecret: true)
        rules["apiUrl"] = FieldRule(
            .text(1...500), title: "API URL", note: "With the version of the Graph API.",
            standard: "https://graph.facebook.com/v23.0")
        return accountRules(rules)
    }

    func problems(ofIDs ids: KeyValuePairs<String, String>) -> [FieldProblem] {
        ids.filter { !$0.value.isGraphID }.map { FieldProblem("/\($0.key)", "must be the numeric ID that Meta shows") }
    }

    func client(_ context: ChannelContext) -> GraphClient { GraphClient(account: self, context: context) }

    /// Returns the hexadecimal HMAC-SHA-256 under the app secret.
    func signature(of content: [UInt8]) -> String? {
        appSecret?.nonBlank.map { Secrets.hex(Secrets.hmac(content, key: Array($0.utf8))) }
    }

    func handle(_ webhook: WebhookRequest, _ context: ChannelContext) async throws -> Response {
        guard webhook.isPost else { return try confirm(webhook) }
        let expected = signature(of: webhook.body).map { "sha256=\($0)" }
        try webhook.require(webhook.header("X-Hub-Signature-256"), equals: expected)
        let notification = GraphNotification(try webhook.json(), now: context.services.now)
        let clients = try await clients(for: notification, context)
        let deadline = ContinuousClock.now + GraphIntake.lookupPeriod
        var postponed: ChannelFailure?
        for (owner, event) in notification.events {
            guard let client = clients.first(where: { $0.account.objectID == owner }) else {
                let cause = ChannelFailure.rejected("No account with this app secret has the ID \(owner.prefix(40)).")
                context.services.failures.report("an event was ignored", cause, ["account": "\(context.key)"])
                continue
            }
            do {
                try await GraphIntake(client, deadline: deadline).apply(event)
            } catch let failure as ChannelFailure {
                postponed = failure
            }
        }
        // Meta repeats the whole call, in which the other events are then duplicates.
        if let postponed { throw postponed }
        return Response(status: .ok)
    }

    /// Responds to the request with which Meta verifies a callback URL.
    private func confirm(_ webhook: WebhookRequest) throws -> Response {
        let query = try webhook.query
        try webhook.require(query["hub.verify_token"]?.nonBlank, equals: verifyToken?.nonBlank)
        guard query["hub.mode"] == "subscribe", let challenge = query["hub.challenge"] else {
            throw Problem.malformed("A verification needs hub.mode=subscribe and hub.challenge.")
        }
        return Response(200, Array(challenge.utf8), type: "text/plain; charset=utf-8")
    }

    /// Returns the accounts for which this account's signature is valid, this one first.
    private func clients(for notification: GraphNotification, _ context: ChannelContext) async throws -> [GraphClient] {
        guard let kind = notification.kind, let secret = appSecret?.nonBlank else { return [] }
        let own = kind.channel == Self.channel ? [client(context)] : []
        if !own.isEmpty, notification.events.allSatisfy({ $0.owner == objectID }) { return own }
        let all = try await kind.allClients(context.services)
        return own + all.filter { $0.account.appSecret?.nonBlank?.equalsInConstantTime(secret) == true }
    }

    private static func allClients(_ services: Services) async throws -> [GraphClient] {
        try await ConfigurationStore<Self>(services).documents(in: services.database).map { id, account in
            account.client(ChannelContext(account, id: id, services))
        }
    }
}
