package import APIClient

/// The part of the API client that applying a file needs.
package protocol ConfigurationAPI: Sendable {
    func send(
        _ method: String, _ path: String, body: [UInt8]?, headers: [(String, String)]
    ) async throws -> APIResponse
}

extension APIClient: ConfigurationAPI {}

/// For requests that may be sent again safely.
extension ConfigurationAPI {
    /// The first answer that is one, or the last that there was.
    func send(
        _ method: String, _ path: String, body: [UInt8]? = nil, headers: [(String, String)] = [],
        repeatedBy clock: any Clock<Duration>
    ) async throws -> APIResponse {
        var attempt = 1
        while true {
            let mayRetry = attempt < ApplyRun.attempts
            do {
                let answer = try await send(method, path, body: body, headers: headers)
                guard [429, 503, 504].contains(answer.status), mayRetry else { return answer }
                let wait = answer.header("Retry-After").flatMap { Int($0) }.map { Duration.seconds($0) } ?? .seconds(1)
                try await clock.sleep(for: max(.milliseconds(100), min(wait, ApplyRun.longestWait)))
            } catch let error as APIClientError where mayRetry && attempt < 3 && error.isOfConnection {
                try await clock.sleep(for: .milliseconds(300))
            }
            attempt += 1
        }
    }
}
