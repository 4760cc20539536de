import AppCore
import Database

/// Selects runs. Without any field, it selects all.
struct RunFilter {
    /// Limits the runs to the items of this user's divisions.
    var user: Principal?
    var trigger: String?
    /// A work item's id or external tag.
    var item: String?
    var run: String?
    var state: TriggerRun.State?

    var condition: SQL {
        var parts: [SQL] = ["true"]
        if let user, !user.seesAllDivisions { parts.append("division = ANY(\(user.divisions + [""]))") }
        if let trigger { parts.append("trigger = \(trigger)") }
        if let item { parts.append("(item = \(item) OR external_tag = \(item))") }
        if let run { parts.append("id = \(run)") }
        if let state { parts.append("state = \(state.rawValue)") }
        return parts.joined(" AND ")
    }
}
