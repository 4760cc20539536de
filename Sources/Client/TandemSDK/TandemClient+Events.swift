public import APIClient
import NIOCore

extension TandemClient {
    /// An open response: its head, and its body as it arrives.
    public struct StreamedResponse: Sendable {
        public let head: APIResponse
        /// Only ``ResponsePart/body(_:)`` parts remain. The connection closes when this value is released.
        public let parts: AsyncThrowingStream<ResponsePart, any Error>
        let node: Int
    }

    /// A node sends a heartbeat every 15 s, so a stream that is silent for this long is lost.
    private static let streamSilence = Duration.seconds(25)
    /// A node that takes longer to begin its response is passed over.
    private static let headTimeout = Duration.seconds(5)
    /// The pauses between attempts to reconnect; the last one repeats.
    private static let reconnectPauses: [Duration] = [.milliseconds(50), .milliseconds(500), .seconds(1), .seconds(2)]
    /// How long a replaced stream stays open, so that the cluster registers the new session before the old one ends.
    private static let handOver = Duration.seconds(2)
    /// The longest waits at the ``OpeningGate``. A stream is not read while its replacement waits.
    private static let openingWait = Duration.seconds(10)
    private static let replacementWait = Duration.seconds(2)
    /// The most bytes that are read of a refusal's body.
    private static let refusalBytes = 64 << 10

    /// Sends a GET to the first node that responds, and streams the response whatever its status.
    public func stream(_ target: String, headers: [(String, String)] = []) async throws -> StreamedResponse {
        let headers = headers + (try authorization())
        var reason = "the response is empty"
        for node in nodes.order() {
            let parts = nodes.clients[node].stream(target, headers: headers, silence: Self.streamSilence)
            do {
                if case .head(let head) = try await Self.firstPart(of: parts) {
                    return StreamedResponse(head: head, parts: parts, node: node)
                }
            } catch let error as APIClientError {
                nodes.avoid(node)
                reason = error.description
            }
            try Task.checkCancellation()
        }
        throw TandemError.unavailable(reason)
    }

    private static func firstPart(of parts: AsyncThrowingStream<ResponsePart, any Error>) async throws -> ResponsePart?
    {
        try await withThrowingTaskGroup(of: ResponsePart?.self) { group in
            group.addTask { try await parts.first { _ in true } }
            group.addTask {
                try await Task.sleep(for: headTimeout)
                throw APIClientError.timedOut
            }
            defer { group.cancelAll() }
            return try await group.next() ?? nil
        }
    }

    /// Follows topics such as `agent:amelia` or `conversation:*` until the task is cancelled.
    ///
    /// A lost stream is resumed after its last event, on any node. An agent's stream of its own topic is its session.
    /// - Parameters:
    ///   - after: the ``TandemEvent/position`` to start after; nil starts now.
    ///   - renewEvery: replaces the stream this often with one that has a fresh token. The new one opens first, because
    ///     closing an agent's last stream withdraws its offers.
    /// - Throws: ``TandemError/refused(_:)`` if the server refuses the token or the topics; `CancellationError`.
    public func follow(
        _ topics: [String], after: String? = nil, renewEvery: Duration? = nil,
        _ handle: (StreamUpdate) async throws -> Void
    ) async throws -> Never {
        let target = Self.target(["events"], query: ["topics": topics.joined(separator: ",")])
        var position = after
        var failures = 0
        while true {
            var opened: StreamedResponse?
            do {
                opened = try await openEvents(target, after: position, within: Self.openingWait)
            } catch let error as TandemError where error.status == nil {
                try await handle(.unavailable(error.description))
            }
            if var stream = opened.take() {
                failures = 0
                try await handle(.opened)
                while let renewed = try await read(stream, target, &position, renewEvery, handle) {
                    Task { [stream] in
                        try? await Task.sleep(for: Self.handOver)
                        withExtendedLifetime(stream) {}
                    }
                    stream = renewed
                }
            }
            try await Task.sleep(for: Self.reconnectPauses[min(failures, Self.reconnectPauses.count - 1)])
            failures += 1
        }
    }

    public func streamTicket(for topics: [String]) async throws -> StreamTicket {
        try await post(["events", "tickets"], ["topics": topics.joined(separator: ",")])
    }

    private func streamInTurn(
        _ target: String, _ headers: [(String, String)], within wait: Duration
    ) async throws -> StreamedResponse {
        if isReserved { return try await stream(target, headers: headers) }
        guard await nodes.openings.enter(within: wait) else {
            try Task.checkCancellation()
            throw TandemError.unavailable("too many streams are being opened")
        }
        defer { nodes.openings.leave() }
        return try await stream(target, headers: headers)
    }

    private func openEvents(
        _ target: String, after position: String?, within wait: Duration
    ) async throws -> StreamedResponse {
        let resume = position.map { [("Last-Event-ID", $0)] } ?? []
        let stream = try await streamInTurn(target, [("Accept", "text/event-stream")] + resume, within: wait)
        guard stream.head.status != 200 else { return stream }
        if let pause = stream.head.rateLimitPause {
            try await Task.sleep(for: pause)
            throw TandemError.unavailable("the client has exceeded its rate limit")
        }
        var body: [UInt8] = []
        var iterator = stream.parts.makeAsyncIterator()
        while body.count < Self.refusalBytes, case .body(let chunk) = try? await iterator.next() {
            body += chunk.readableBytesView
        }
        throw TandemError(APIResponse(status: stream.head.status, headers: stream.head.headers, body: body))
    }

    /// Reads a stream until it ends, and returns nil; or until it is replaced, and returns the replacement.
    private func read(
        _ stream: StreamedResponse, _ target: String, _ position: inout String?, _ renewEvery: Duration?,
        _ handle: (StreamUpdate) async throws -> Void
    ) async throws -> StreamedResponse? {
        let renewAt = renewEvery.map { ContinuousClock.now + $0 }
        var parser = ServerSentEventParser()
        var iterator = stream.parts.makeAsyncIterator()
        while true {
            let events: [ServerSentEvent]
            do {
                guard case .body(let chunk) = try await iterator.next() else { return nil }
                events = try parser.consume(chunk.readableBytesView)
            } catch {
                nodes.avoid(stream.node)
                return nil
            }
            // The stream ends after its token has expired, and the next one gets a fresh token.
            for event in events where event.event != "com.tandem.stream.expired.v1" {
                try await handle(
                    event.event == "reset" ? .reset : .event(try TandemEvent(json: event.data, position: event.id)))
            }
            position = parser.resumeID ?? position
            // A node that is cut off from the others keeps sending heartbeats, but no events.
            if events.isEmpty { nodes.probe(stream.node) }
            let isDue = renewAt.map { $0 <= .now } ?? false
            if isDue || nodes.hasBetter(than: stream.node),
                let renewed = try? await openEvents(target, after: position, within: Self.replacementWait)
            {
                return renewed
            }
        }
    }
}
