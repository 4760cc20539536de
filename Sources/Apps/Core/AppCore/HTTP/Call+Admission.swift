import APIClient
import Database
import HTTPServing
import Hummingbird

extension Call {
    /// Runs the handler when the request's turn has come, with its class's priority for connections.
    /// - Parameter path: the segments below `/api/v1`.
    /// - Throws: a 503 ``Problem``, before the credentials or the body are read.
    func admitted(at path: [String], _ handler: () async throws -> Response) async throws -> Response {
        guard let kind = RequestClass(method: request.method.rawValue, path: path) else { return try await handler() }
        do {
            pass = try await services.admission.enter(kind)
        } catch let refusal as AdmissionGate.Refusal {
            var problem = Problem(.overloaded, refusal.detail)
            problem.headers[.retryAfter] = "\(refusal.retryAfterSeconds)"
            throw problem
        }
        defer { pass?.end() }
        guard kind != .ongoing else { return try await handler() }
        // A node's pool serves the newest first, so a request that was overtaken once would wait until its timeout.
        // These times exceed every timeout, which makes the order of the classes strict.
        let nodeYieldTime = Duration.seconds(kind == .newWork ? 600 : 1_200)
        return try await Database.$yieldTime.withValue(kind.yieldTime) {
            try await APIClient.$yieldTime.withValue(nodeYieldTime) { try await handler() }
        }
    }
}
