import Asterisk
import CallControl
import Foundation

/// Lets Asterisk's dial plan listen to the customer's channel, to tell a machine from a person.
final class MachineDetector {
    private(set) var isListening = false
    private var heard: [String] = []

    /// Returns the seconds for which the line was silent before a verdict: since the greeting, or without one since the
    /// answer. Asterisk gives them in milliseconds, as in `HUMAN-700-700` and `INITIALSILENCE-2000-2000`.
    static func silence(before verdict: [String]) -> TimeInterval {
        let cause = verdict.last?.split(separator: "-") ?? []
        guard cause.count == 3, ["HUMAN", "INITIALSILENCE"].contains(cause[0]) else { return 0 }
        return (Double(cause[1]) ?? 0) / 1_000
    }

    func didReturn(with arguments: [String], in session: isolated CallSession) {
        isListening = false
        heard = arguments
        session.changes.notify()
    }

    /// Lends the channel to the dial plan, and returns the arguments with which it comes back.
    func listen(
        at step: String, to line: CallerLine, seconds: Int, in session: isolated CallSession
    ) async throws -> [String] {
        isListening = true
        heard = []
        let target = ["context": AsteriskFolder.listeningContext, "extension": step, "priority": "1"]
        try await session.exchange.ari.sendIfPresent("POST", "channels/\(line.channel)/continue", target)
        try await session.changes.wait(upTo: .seconds(seconds)) { !isListening }
        isListening = false
        return heard
    }
}
