extension RoutingRules {
    /// Returns what the queue still requires of its members after any wait.
    ///
    /// Empty if the queue can add groups, because the members then need not have the skills.
    package func lasting(_ skills: [SkillRequest]) -> [SkillRequest] {
        guard evaluation != .disregardSkills, method.groups.isEmpty else { return [] }
        var asked = skills
        if case .bullseye(let rings) = method {
            for ring in rings { asked.removeAll { ring.dropSkills.contains($0.skill) } }
        }
        for step in cascade { asked = step.relaxed(asked) }
        return asked
    }
}

extension CascadeStep {
    /// Returns the skill requests that remain after this step.
    package func relaxed(_ asked: [SkillRequest]) -> [SkillRequest] {
        asked.filter { !dropSkills.contains($0.skill) && !(dropSupplementary && $0.isSupplementary) }.map { request in
            var request = request
            request.minimum = request.minimum.map { $0 - min($0, lowerMinimumBy) }
            return request
        }
    }
}
