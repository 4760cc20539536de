import Foundation

/// Decides whether a live chat closes by itself.
package struct ChatTimeout {
    package enum Decision: Equatable {
        case visitorLeft
        case idle
        case checkAgain(at: Date)
    }

    /// The longest pause between checks. It bounds the delay when an instance dies with the visitor's socket.
    static let longestPause: TimeInterval = 120

    private let idle: TimeInterval
    private let disconnect: TimeInterval

    package init(idleSeconds: Int, disconnectSeconds: Int) {
        idle = Double(idleSeconds)
        disconnect = Double(disconnectSeconds)
    }

    /// - Parameters:
    ///   - lastSeen: when the visitor was last connected or wrote; nil while connected.
    ///   - silentSince: the last activity of a connected chat; nil while it waits or is on hold, when it is never idle.
    package func decide(now: Date, lastSeen: Date?, silentSince: Date?) -> Decision {
        let leftAt = lastSeen.map { $0 + disconnect } ?? .distantFuture
        let idleAt = silentSince.map { $0 + idle } ?? .distantFuture
        if leftAt <= now { return .visitorLeft }
        if idleAt <= now { return .idle }
        return .checkAgain(at: min(leftAt, idleAt, now + min(idle, Self.longestPause)))
    }
}
