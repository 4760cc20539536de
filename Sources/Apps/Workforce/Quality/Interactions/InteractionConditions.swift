import AppCore
import Database
import Foundation

// The conditions that the stores share.

extension Principal {
    /// A condition on the column `division`.
    var visibleRows: SQL { seesAllDivisions ? "true" : "division = ANY(\(divisions + [""]))" }
}

extension QualityInteraction {
    /// A condition on a table of recordings, with the columns `conversation` and `started_at`. One that starts after
    /// the end, as a voicemail or a screen during wrap-up can, belongs here unless the conversation was reopened before
    /// it.
    var owns: SQL {
        """
        conversation = \(conversation) AND \(id) = (
            SELECT own.id FROM quality_interactions own WHERE own.conversation = \(conversation)
            ORDER BY own.began <= started_at DESC, CASE WHEN own.began <= started_at THEN own.ended END DESC,
                own.ended LIMIT 1)
        """
    }

    func owns(before end: Date) -> SQL { "\(sql: owns) AND started_at < \(end)" }
}

extension PolicyCriteria {
    /// Returns a condition on the columns of `quality_interactions`.
    /// - Parameter isOpen: leaves out what is known only at the end.
    func sql(in division: String?, isOpen: Bool = false) -> SQL {
        var parts: [SQL] = ["true"]
        if let division { parts.append("division = \(division)") }
        for (column, values) in [("media", mediaTypes), ("direction", directions)] where !values.isEmpty {
            parts.append("\(raw: column) = ANY(\(values))")
        }
        for (column, values) in [
            ("queues", queues), ("agents", agents), ("groups", groups), ("codes", isOpen ? [] : wrapUpCodes),
        ] where !values.isEmpty {
            parts.append("\(raw: column) && \(values)::text[]")
        }
        if let from { parts.append("began >= \(from)") }
        if let to { parts.append("began < \(to)") }
        if !isOpen, minimumSeconds != nil || maximumSeconds != nil {
            parts.append("seconds BETWEEN \(minimumSeconds ?? 0) AND \(maximumSeconds ?? Int(Int32.max))")
        }
        return parts.joined(" AND ")
    }

    /// Returns a condition for the interactions that ended in the last seven days.
    func lastWeek(in division: String?, now: Date) -> SQL {
        "NOT is_new AND began >= \(now - 37 * 86_400) AND ended >= \(now - 7 * 86_400) AND \(sql: sql(in: division))"
    }
}
