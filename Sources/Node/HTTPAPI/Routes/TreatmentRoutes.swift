import Routing
import RuleDocuments

/// Treatments: routing rules that depend on what is known about a customer (CE05).
enum TreatmentRoutes {
    static let treatments = ConfigurationKind(
        plural: "treatments", singular: "treatment", Treatment.json,
        documents: { $0.treatments }, change: { .treatment($0, $1) },
        configure: { kind in
            kind.writers = [.admin, .rulesAuthor]
            kind.authorize = authorize
        })

    /// A treatment belongs to the divisions of its queues and its agent, before and after the change.
    private static func authorize(_ what: CentreChange.What, _ centre: CentreState, _ principal: Principal) throws {
        guard case .treatment(let id, let new) = what else { return }
        if let table = new?.table,
            !principal.sees(division: centre.rules[RuleID(.table, table)]?.document.division ?? "")
        {
            throw Problem.invalid("/table", "there is no decision table \"\(table)\"")
        }
        for case let treatment? in [centre.treatments[id]?.document, new] {
            if treatment.queues.isEmpty { try principal.requireManaging("A treatment for all queues", in: "") }
            for queue in treatment.queues {
                try principal.requireManaging("The queue '\(queue)'", in: centre.queues[queue]?.document.division ?? "")
            }
            if let agent = treatment.agent {
                try principal.requireManaging("The agent '\(agent)'", in: centre.agents[agent]?.document.division ?? "")
            }
        }
    }
}
