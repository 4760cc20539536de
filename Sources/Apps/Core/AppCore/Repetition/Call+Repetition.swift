import Database
import Foundation
import HTTPServing
import HTTPTypes
import Hummingbird
import NIOCore

extension Call {
    /// How long a repetition waits for the first request.
    private static let firstRequestWait = Duration.seconds(10)
    private static let firstRequestPoll = Duration.milliseconds(100)
    /// The most bytes of a response that a repetition gets again.
    private static let storedResponseLimit = 1 << 20

    package var idempotencyKey: String? { request.headers[.idempotencyKey] }

    /// Runs a handler at most once for the request's `Idempotency-Key`, and gives a repetition the first response.
    /// - Parameter route: the path with its placeholders.
    func once(for user: Principal, route: String, _ handler: () async throws -> Response) async throws -> Response {
        guard let key = idempotencyKey else { return try await handler() }
        let log = RequestLog(key: key, user: user.id, path: request.uri.path, services)
        let restarts = RepeatableRoutes.restarts(route)
        let deadline = ContinuousClock.now + Self.firstRequestWait
        while ContinuousClock.now < deadline {
            switch try await claim(log) {
            case nil:
                // The database can be back before the handler writes, and the request can be a repetition.
                guard RepeatableRoutes.runsInOutage(route) else {
                    throw DatabaseError.unavailable("a key cannot be looked up")
                }
                return try await handler()
            case .claimed: return try await run(handler, recordingIn: log, restarts: restarts)
            case .finished(let outcome): return try await replay(outcome)
            case .running: try await Task.sleep(for: Self.firstRequestPoll)
            }
        }
        if restarts { return try await handler() }
        throw Problem(
            .outcomeUnknown,
            "The first request with this Idempotency-Key is still running, or its server has stopped. Repeat it "
                + "later, or check whether it took effect before you send it with a new key.")
    }

    /// Returns nil in an outage.
    private func claim(_ log: RequestLog) async throws -> RequestLog.State? {
        guard services.hasDatabase else { return nil }
        let claim = Task { try await log.claim() }
        var state: RequestLog.State?
        // The claim can still be committed after the wait has ended.
        defer {
            if state == nil {
                Task {
                    _ = await claim.result
                    try await log.release()
                }
            }
        }
        state = try await services.ifDatabaseAvailable { try await claim.value }
        return state
    }

    private func run(
        _ handler: () async throws -> Response, recordingIn log: RequestLog, restarts: Bool
    ) async throws -> Response {
        bodyChecksum = BodyChecksum()
        var response: Response
        do {
            response = try await handler()
        } catch {
            // The database can commit a write and then fail to confirm it.
            var isDoubtful = [500, 504].contains(Problem(error).status)
            if case DatabaseError.unavailable = error { isDoubtful = true }
            let detail = "was interrupted, and may have taken effect. Check that before you send it with a new key."
            await record(isDoubtful && !restarts ? try await outcome(ofProblem: detail) : nil, in: log)
            throw error
        }
        if response.status.code >= 400 {
            await record(nil, in: log)
        } else if let length = response.body.contentLength, length <= Self.storedResponseLimit {
            await record(try await outcome(of: &response), in: log)
        } else {
            await record(try await outcome(ofProblem: "was executed, but its response was too large to keep."), in: log)
        }
        return response
    }

    /// Finishes in the background if the database is away or the client has gone. Nil frees the key.
    private func record(_ outcome: RequestLog.Outcome?, in log: RequestLog) async {
        let write = Task { if let outcome { try await log.finish(outcome) } else { try await log.release() } }
        _ = try? await services.failingFast { try await write.value }
    }

    private func outcome(ofProblem detail: String) async throws -> RequestLog.Outcome {
        var response = Problem.conflict("The first request with this Idempotency-Key \(detail)")
            .response(trace: Trace.current?.id ?? "")
        return try await outcome(of: &response)
    }

    private func outcome(of response: inout Response) async throws -> RequestLog.Outcome {
        let content = try await response.collectBody()
        return RequestLog.Outcome(
            query: request.uri.query, body: bodyChecksum ?? BodyChecksum(), status: response.status.code,
            contentType: response.headers[.contentType], content: Data(content.readableBytesView))
    }

    private func replay(_ outcome: RequestLog.Outcome) async throws -> Response {
        guard request.uri.query == outcome.query, try await hasBody(outcome.body) || outcome.status >= 400 else {
            throw Problem(.keyReused, IdempotencyKey.reuseDetail)
        }
        guard let type = outcome.contentType else { return Response(status: .init(code: outcome.status)) }
        return Response(outcome.status, Array(outcome.content), type: type)
    }

    private func hasBody(_ expected: BodyChecksum) async throws -> Bool {
        guard expected.size > 0 else { return true }
        bodyChecksum = BodyChecksum()
        do {
            if request.headers.contains(.contentEncoding) {
                // Compression can make a body larger.
                _ = try await bytes(limit: expected.size + Self.jsonLimit)
            } else {
                try await readPieces(limit: expected.size) { _ in }
            }
        } catch let problem as Problem where problem.status == 413 {
            return false
        }
        return bodyChecksum == expected
    }
}

extension HTTPField.Name {
    fileprivate static let idempotencyKey = named("Idempotency-Key")
}
