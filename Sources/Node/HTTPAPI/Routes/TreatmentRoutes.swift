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
        removal: { .treatment($0, nil) })
}
