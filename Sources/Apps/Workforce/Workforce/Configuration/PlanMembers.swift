import AppCore
import Database
import JSONDocuments

/// Keeps the agents of a work plan among those of its management unit.
struct PlanMembers {
    /// Earlier releases left a removed agent in the plan, which then could be neither saved nor applied.
    static let migration = """
        UPDATE configuration AS plan SET document = jsonb_set(plan.document::jsonb, '{agents}', to_jsonb(ARRAY(
            SELECT agent FROM json_array_elements_text(plan.document->'agents') AS agent
            WHERE (unit.document::jsonb->'agents') ? agent)))::json
        FROM configuration AS unit
        WHERE plan.kind = 'work-plans' AND unit.kind = 'management-units' AND unit.id = plan.document->>'managementUnit'
            AND NOT (unit.document::jsonb->'agents') @> (plan.document::jsonb->'agents')
        """
    private static let author = Principal(
        id: "apps:workforce", name: "Workforce management", clusterRoles: [], divisions: [], permissions: [])

    let services: Services
    let transaction: Transaction

    /// Takes the agents out of the unit's plans, with an entry in each changed plan's history.
    func remove(_ agents: Set<String>, from unit: String) async throws {
        guard !agents.isEmpty else { return }
        let kind = WorkPlan.info.path
        let topic = ConfigurationStore<WorkPlan>.topic
        try await transaction.lock(topic)
        for row in try await transaction.query(
            """
            SELECT id, document FROM configuration WHERE kind = \(kind) AND document->>'managementUnit' = \(unit)
                AND (document::jsonb->'agents') ?| \(agents.sorted())::text[] ORDER BY id
            """)
        {
            let id: String = try row.get("id")
            let old: JSONValue = try row.document("document")
            let kept = (old["agents"]?.list ?? []).filter { !agents.contains($0.text ?? "") }
            let new = old.setting("agents", to: .list(kept))
            let version = try await AuditLog.record(
                kind: kind, id: id, before: old, after: new, by: Self.author, at: services.now, in: transaction)
            try await transaction.query(
                """
                UPDATE configuration SET version = \(version), document = \(new.encodedText)
                WHERE kind = \(kind) AND id = \(id)
                """)
        }
        try await services.hub.publish(Signal("changed", on: topic), onCommitOf: transaction)
    }
}
