internal import Routing

extension Scenario {
    private static let warningLimit = 100

    /// One sentence for each requested skill that no agent has at any time, or has at the requested proficiency.
    package var warnings: [String] {
        var held = Set(agents.lazy.flatMap(\.skills))
        var requests: [SkillRequest: Int] = [:]
        func count(_ skills: [SkillRequest]?) { for skill in skills ?? [] { requests[skill, default: 0] += 1 } }
        for interaction in interactions { count(interaction.skills) }
        for control in controls {
            switch control.action {
            case .agentSkills(_, let skills): held.formUnion(skills)
            case .edit(_, let edit): count(edit.skills)
            case .transfer(_, let transfer): count(transfer.skills)
            default: break
            }
        }
        let levels = Dictionary(grouping: held, by: \.skill)
        var unmet: [String: Int] = [:]
        for (request, count) in requests where !levels[request.skill, default: []].satisfies([request]) {
            unmet[request.skill, default: 0] += count
        }
        return unmet.sorted { $0.key < $1.key }.prefix(Self.warningLimit).map { skill, count in
            let link = levels[skill] == nil ? ", which" : " at the proficiency that"
            return "No agent has the skill \(skill)\(link) \(count) interaction\(count == 1 ? " needs" : "s need")."
        }
    }
}
