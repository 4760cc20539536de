import AppCore

/// The feature that records who has searched the texts of conversations.
package protocol SearchAuditor: SendableMetatype {
    /// - Parameters:
    ///   - filters: names, never typed text.
    ///   - divisions: those of the conversations.
    static func recordSearch(
        with filters: [String], by user: Principal, showing conversations: [String], in divisions: [String],
        _ services: Services
    ) async throws
}
