import AppCore

/// How an attempt ended, or why a contact was not tried.
package enum AttemptResult: String, Choice {
    // Calls that a person answered.
    case live, transferred, optOut, abandoned
    // Other calls. `hungUp` is an agentless call that ended during the machine detection, and `cancelled` rang when no
    // agent was left.
    case machine, hungUp, noAnswer, busy, badNumber, failed, cancelled
    // Messages.
    case sent, delivered, read, undelivered, rejected
    /// WhatsApp has dropped it, because the contact gets too many marketing messages. Also a reason for waiting.
    case limited
    /// It was interrupted, may have reached the contact, and is not repeated.
    case unknown
    // Nothing has left: the agent skipped the preview, or the last check put the attempt off.
    case declined, withdrawn
    // The reasons for which a contact is skipped.
    case doNotContact, optedOut, uncallable, filtered, rule, noAddress, noRoute, unknownTimeZone, missingValue,
        previewOnly
    case tooLong, attemptLimit, noConsent, duplicate
    // The reasons for which a contact waits.
    case outsideHours, spacing, dailyLimit, weeklyLimit, inProgress, possibleOptOut

    package static let liveAnswers: [Self] = [.live, .transferred, .optOut, .abandoned]
    package static let acceptedMessages: [Self] = [.sent, .delivered, .read, .undelivered, .limited]

    /// Returns SQL that tests the column `result`.
    package static func sql(_ results: [Self]) -> String {
        "result IN (\(results.map { "'\($0)'" }.joined(separator: ", ")))"
    }
}
