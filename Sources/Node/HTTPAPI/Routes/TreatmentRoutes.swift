import Routing

/// How customers are treated of whom something is known (CE05).
enum TreatmentRoutes {
    static let treatments = ConfigurationKind(
        plural: "treatments", singular: "treatment", schema: .treatment, view: .treatmentView,
        ids: { $0.treatments.keys.sorted() },
        find: { centre, id in
            centre.treatments[id].map {
                .init(version: $0.version, division: "", view: TreatmentBody.view($0.document, id: id))
            }
        },
        change: { id, body, _ throws(Problem) in .treatment(id, try TreatmentBody.treatment(body)) },
        removal: { .treatment($0, nil) }, writers: [.admin, .rulesAuthor], authorize: authorize)

    /// A treatment belongs to the divisions of its queues and its agent, before and after the change.
    private static func authorize(_ what: CentreChange.What, _ centre: CentreState, _ principal: Principal) throws {
        guard case .treatment(let id, let new) = what else { return }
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
