import Foundation

/// A period whose writes the database has lost, while the cluster may have kept its own.
package struct DatabaseRollback: APIModel {
    package enum Cause: String, Choice {
        case restore, lostWrites
        /// PostgreSQL has restarted or failed over, and nothing is known to be lost.
        case suspected
    }

    package static let rules = [
        "since": FieldRule(note: "The database went back to about this time."),
        "clusterSurvived": FieldRule(note: "False if the cluster was restored too."),
        "erasuresKnownAt": FieldRule(note: "The time of a restore's key file. It lacks the erasures that ended later."),
        "repairedAt": FieldRule(note: "Absent while conversations are being checked."),
        "acceptedAt": FieldRule(note: "Absent until an administrator accepts the loss. No campaign starts before."),
    ]
    /// Covers requests that were in flight, and clocks that differ.
    static let margin: TimeInterval = 60

    package let id: String
    package let cause: Cause
    package let since: Date
    package let detectedAt: Date
    package let clusterSurvived: Bool
    package let erasuresKnownAt: Date?
    package let repairedAt: Date?
    package let acceptedAt: Date?

    /// The earliest time of an event whose rows may be lost.
    package var start: Date { since - Self.margin }

    package func covers(_ time: Date) -> Bool { start <= time && time <= detectedAt }
}
