import Database

/// An event that a consumer could not apply. It holds only ids, because the error can quote personal data.
package struct FeedFailure: Decodable, Sendable {
    private enum CodingKeys: String, CodingKey {
        case record, eventID
        case eventType = "type"
    }

    package let record: String
    package let eventID: String
    package let eventType: String
}

/// A feature that informs people of events that keep failing.
package protocol FeedFailureReporter: Feature {
    /// Receives a consumer's oldest failures whenever they may have changed, and none once all are resolved.
    static func report(
        failing: [FeedFailure], of consumer: String, _ services: Services, in transaction: Transaction) async throws
    static func report(
        dropped: FeedFailure, of consumer: String, _ services: Services, in transaction: Transaction) async throws
}
