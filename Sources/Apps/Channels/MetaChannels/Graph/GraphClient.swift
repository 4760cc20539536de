import AppCore
import Channels
import Foundation
import JSONDocuments

/// Calls the Graph API with one account's token.
struct GraphClient: Sendable {
    let account: any GraphAccount
    let context: ChannelContext
    var timeoutSeconds = 20

    private var token: String { account.accessToken?.nonBlank ?? "" }
    var authorization: [String: String] { ["Authorization": "Bearer \(token)"] }

    func get(
        _ path: String, _ query: [String: String] = [:], about subject: GraphError.Subject = .account
    ) async throws -> JSONValue {
        try await call(path, query, body: nil, about: subject)
    }

    func post(
        _ path: String, _ body: ProviderBody, about subject: GraphError.Subject = .account
    ) async throws -> JSONValue {
        try await call(path, [:], body: body, about: subject)
    }

    /// Fails unless an app gets the webhooks of this page or business account.
    func requireSubscription(of object: String, named name: String) async throws {
        guard try await get("\(object)/subscribed_apps").items("data").isEmpty else { return }
        throw ChannelFailure.rejected(
            "The token works, but no app is subscribed to the \(name)'s webhooks, so no message will arrive.")
    }

    private func call(
        _ path: String, _ query: [String: String], body: ProviderBody?, about subject: GraphError.Subject
    ) async throws -> JSONValue {
        var query = query
        query["appsecret_proof"] = account.signature(of: Array(token.utf8))
        let base = account.apiUrl.hasSuffix("/") ? account.apiUrl : account.apiUrl + "/"
        let response = try await context.request(
            body == nil ? "GET" : "POST", "\(base)\(path)?\(FormEncoding.encode(query))", headers: authorization,
            body: body, timeoutSeconds: timeoutSeconds)
        let json = response.json
        if let error = GraphError(json.at("error"), hiding: token) {
            throw error.failure(about: subject, status: response.status, retryAfter: response.retryAfter)
        }
        guard response.isSuccess else { throw ChannelFailure(response) }
        guard json.members != nil else {
            throw ChannelFailure.rejected("The response is not from the Graph API. Check the account's API URL.")
        }
        return json
    }
}
