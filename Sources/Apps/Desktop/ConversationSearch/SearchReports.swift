import AppCore
import Database
import Reporting

/// Adds the customer and the subject to the list of interactions, for users who may read the conversation.
enum SearchReports {
    static func register() {
        add("customer", "Customer", "coalesce(entry.customer->>'name', entry.customer->>'address')")
        add("subject", "Subject", "entry.subject")
    }

    private static func add(_ id: String, _ title: String, _ value: SQL) {
        ReportView.addInteractionColumn(id, title) { user in
            """
            (SELECT \(sql: value) FROM search_conversations AS entry
            WHERE entry.conversation = i.conversation AND \(sql: isReadable(by: user))
                AND \(sql: ReportView.isLatestWithID))
            """
        }
    }

    /// The role `reporting` sees no customer's data, and an agent's list also has offers that the agent declined.
    private static func isReadable(by user: Principal) -> SQL {
        let readsAll = user.clusterRoles.contains(where: [ClusterRole.admin, .supervisor, .compliance].contains)
        return "\(sql: user.isVisible("entry.division")) AND (\(readsAll) OR \(user.id) = ANY(entry.agents))"
    }
}
