import AppCore
import Channels
import Foundation
import JSONDocuments

/// The settings that the polls of Telegram and Matrix share.
enum LongPoll {
    static let rule = FieldRule(
        .integer(1...30), title: "Long poll (seconds)",
        note: "How long one request waits for messages. It returns as soon as one arrives.", standard: 20)
    /// Prevents a busy loop if a server responds without waiting.
    static let pause: TimeInterval = 0.1
    private static let clockTolerance: TimeInterval = 5

    /// Returns the provider's time of the oldest message that is imported.
    static func start(_ context: ChannelContext) async throws -> Date {
        try await context.connectedAt() - clockTolerance
    }
}
