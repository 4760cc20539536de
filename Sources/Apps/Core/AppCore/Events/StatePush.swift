import JSONDocuments
import Synchronization
import TandemSDK

/// Keeps one document current in a page, from the page's first `refresh` frame until this object is released.
///
/// Reads run one at a time, so a frame is never older than the one before. Each frame has the number of the last
/// `refresh` before its read began. A frame without a value makes the page read over HTTP, which also reports the
/// error, and ends the pushes until the next `refresh`.
package final class StatePush: Sendable {
    /// A document, and a function that returns when it is time to look for changes that have no event.
    package typealias Reading = (value: JSONValue, recheck: Wait?)
    package typealias Wait = @Sendable () async throws -> Void

    /// A page's request for the present state of some subjects.
    package struct Refresh {
        package let number: Int64
        package let subjects: [String]

        package init(_ frame: JSONValue) throws {
            guard let number = frame["number"]?.integer, let subjects = frame["subjects"]?.list else {
                throw Problem.malformed("A refresh needs a number and subjects.")
            }
            self.number = number
            self.subjects = subjects.compactMap(\.text)
        }
    }

    private struct State {
        var number: Int64?
        /// Whether a refresh or a change awaits a read.
        var isDue = false
        var isReading = false
        /// Whether a change waits for a turn in the background.
        var isQueued = false
        var sent: JSONValue?
        var timer: Task<Void, any Error>?
    }

    /// One action causes several events, and those within this time share a read.
    private static let gathering = Duration.milliseconds(20)
    /// Limits the reads that no user waits for, so that they leave connections to the nodes for requests.
    private static let background = OpeningGate(limit: 32)
    private static let numberField = Schema.Field.required("number", .integer(0...Int64(Int32.max)))

    package static let serverFrame = Schema.frame(
        "state", [.required("subject", .text(1...100)), numberField, .optional("value", .anything)])
    package static let clientFrame = Schema.frame(
        "refresh",
        [.required("subjects", .list(.text(1...100), 0...TabFrame.watchLimit + 1, unique: nil)), numberField]
    )

    private let subject: String
    private let settling: Duration?
    private let send: @Sendable (JSONValue) -> Void
    private let read: @Sendable () async throws -> Reading
    private let state = Mutex(State())

    /// - Parameters:
    ///   - settling: the pause before a second read, for a document that can lag behind its events.
    ///   - read: must check the page's access each time.
    package init(
        _ subject: String, settling: Duration? = nil, send: @escaping @Sendable (JSONValue) -> Void,
        read: @escaping @Sendable () async throws -> Reading
    ) {
        self.subject = subject
        self.settling = settling
        self.send = send
        self.read = read
    }

    deinit { state.withLock { $0.timer?.cancel() } }

    package static func pause(_ duration: Duration) -> Wait { { try await Task.sleep(for: duration) } }

    /// Returns whether the request names this document.
    @discardableResult
    package func refresh(_ request: Refresh) -> Bool {
        guard request.subjects.contains(subject) else { return false }
        wake(isDue: true, number: request.number)
        return true
    }

    package func didChange() { wake(isDue: true) }

    /// For a change that is not urgent, and may concern thousands of pages.
    package func didChangeInBackground() {
        guard !state.withLock({ exchange(&$0.isQueued, with: true) }) else { return }
        Task.detached { [weak self] in
            await Self.inBackground {
                self?.state.withLock { $0.isQueued = false }
                return self?.wake(isDue: true)
            }
        }
    }

    /// Waits for a turn, unless cancelled, and holds it until the task that `start` returns has ended.
    private static func inBackground(_ start: () -> Task<Void, Never>?) async {
        while await !background.enter(within: .seconds(60)) {
            if Task.isCancelled { return }
        }
        defer { background.leave() }
        await start()?.value
    }

    /// Returns the task that reads, if this call has started it.
    @discardableResult
    private func wake(isDue: Bool, number: Int64? = nil) -> Task<Void, Never>? {
        let starts = state.withLock { state in
            state.number = number ?? state.number
            guard state.number != nil else { return false }
            if isDue { state.isDue = true }
            defer { state.isReading = true }
            return !state.isReading
        }
        guard starts else { return nil }
        return Task.detached { [weak self] in
            repeat { try? await Task.sleep(for: Self.gathering) } while await self?.push() == true
        }
    }

    /// Returns whether another read is due.
    private func push() async -> Bool {
        let before = state.withLock { state in
            defer { state.isDue = false }
            return state
        }
        before.timer?.cancel()
        let reading = try? await read()
        let value = reading?.value.ifPushable
        if before.isDue || value != before.sent {
            let number = before.number.map(JSONValue.integer)
            send(.fields(["type": "state", "subject": .text(subject), "number": number, "value": value]))
        }
        return state.withLock { state in
            state.sent = value
            if value == nil, state.number == before.number { state.number = nil }
            state.isReading = state.isDue && state.number != nil
            if let wait = (before.isDue ? settling : nil).map(Self.pause) ?? reading?.recheck {
                state.timer = Task { [weak self] in
                    try await wait()
                    await Self.inBackground { self?.wake(isDue: false) }
                }
            }
            return state.isReading
        }
    }
}

extension JSONValue {
    /// Nil for a large value, which the page reads over HTTP so that it cannot overflow a slow socket.
    package var ifPushable: JSONValue? { encoded.count <= WebSocket.messageLimit ? self : nil }
}
