import AppCore
import Foundation
import JSONDocuments

/// A URL that receives requests signed according to the Standard Webhooks specification.
package struct SignedEndpoint: Sendable {
    /// The bytes of a test's response that are returned.
    private static let excerptLimit = 1_024

    private let url: String
    private let secrets: [String?]
    private let timeoutSeconds: Int
    private let services: Services

    /// - Parameter secrets: each adds a signature, and nil is one that cannot be decrypted. An empty list sends no
    ///   signature.
    package init(url: String, secrets: [String?], timeoutSeconds: Int, _ services: Services) {
        self.url = url
        self.secrets = secrets
        self.timeoutSeconds = timeoutSeconds
        self.services = services
    }

    /// Checks the fields of a document that configures an endpoint.
    package static func problems(
        url: String, at urlPointer: String, secret: String?, at secretPointer: String, _ services: Services
    ) -> [FieldProblem] {
        let problems = services.outbound.policy.problem(ofURL: url).map { [FieldProblem(urlPointer, $0)] } ?? []
        guard let secret, SigningSecret(secret) == nil else { return problems }
        return problems + [FieldProblem(secretPointer, SigningSecret.rule)]
    }

    /// Makes one attempt. Throws only if the task is cancelled.
    package func send(
        _ body: String, messageID: String, headers extra: [String: String] = [:]
    ) async throws -> (attempt: DeliveryAttempt, response: [UInt8]) {
        let timestamp = Int(services.now.timeIntervalSince1970)
        let keys: [SigningSecret] = secrets.compactMap { $0.flatMap(SigningSecret.init) }
        guard secrets.isEmpty || !keys.isEmpty else {
            let error = "The secret cannot be decrypted, because keys.secret has changed. Set the secret again"
            return (DeliveryAttempt(time: services.now, milliseconds: 0, error: error), [])
        }
        var headers = [
            "Content-Type": "application/cloudevents+json; charset=utf-8", "webhook-id": messageID,
            "webhook-timestamp": "\(timestamp)",
        ]
        let signatures = keys.map { $0.signature(id: messageID, timestamp: timestamp, body: body) }
        if !signatures.isEmpty { headers["webhook-signature"] = signatures.joined(separator: " ") }
        headers.merge(extra) { $1 }
        let began = ContinuousClock.now
        var elapsed: Int { Int(began.duration(to: .now) / .milliseconds(1)) }
        do {
            let response = try await services.outbound.post(
                Array(body.utf8), to: url, headers: headers, timeoutSeconds: timeoutSeconds)
            let attempt = DeliveryAttempt(
                time: services.now, milliseconds: elapsed, status: response.status, retryAfter: response.retryAfter)
            return (attempt, response.body)
        } catch let failure as OutboundClient.Failure {
            return (DeliveryAttempt(time: services.now, milliseconds: elapsed, error: failure.description), [])
        }
    }

    package func test(_ body: String) async throws -> DeliveryTest {
        let (attempt, response) = try await send(body, messageID: UUID().uuidString.lowercased())
        return DeliveryTest(
            delivered: attempt.isSuccess, attempt: attempt,
            response: String(decoding: response.prefix(Self.excerptLimit), as: UTF8.self))
    }
}

/// The result of a test request.
package struct DeliveryTest: APIModel {
    package static let schemaName = "WebhookTest"
    package static let rules = ["response": FieldRule(note: "The start of the response's body.")]

    package let delivered: Bool
    package let attempt: DeliveryAttempt
    let response: String
}
