import JSONDocuments
import TandemSDK

extension [SkillRequest] {
    /// Returns what the queue with this document still requires of its members after any wait.
    ///
    /// Empty if the queue can add groups, because the members then need not have the skills.
    package func lasting(in queue: JSONValue) -> [SkillRequest] {
        let routing = queue["routing"] ?? [:]
        let rings = routing.items(at: "rings")
        let cascade = routing.items(at: "cascade")
        let addsGroups =
            routing["then"] == "conditionalGroups" || rings.contains { !$0.items(at: "addGroups").isEmpty }
        guard queue["evaluation"] != "disregardSkills", !addsGroups else { return [] }
        let dropped = Set((rings + cascade).flatMap { $0.items(at: "dropSkills").compactMap(\.text) })
        let dropsSupplementary = cascade.contains { $0["dropSupplementary"] == true }
        let lowering: Double = cascade.compactMap { $0["lowerMinimumBy"]?.number }.reduce(0, +)
        return filter { !dropped.contains($0.skill) && !(dropsSupplementary && $0.supplementary == true) }.map {
            // Levels have one decimal.
            let minimum: Double? = $0.minimumProficiency.map { (($0 - lowering) * 10).rounded() / 10 }
            return SkillRequest($0.skill, minimumProficiency: minimum, maximumProficiency: $0.maximumProficiency)
        }
    }
}
