import AppCore
import JSONDocuments

/// One difference between the changed day and the recorded one.
struct WhatIfChange: APIModel {
    enum Kind: String, Choice {
        case addAgents, copyAgent, removeAgent, addSkill, removeSkill, addMember, removeMember
        case rings, volume, handleTime

        var fields: (required: [String], optional: [String]) {
            switch self {
            case .addAgents: (["queue", "count"], ["from", "until"])
            case .copyAgent: (["agent", "count"], ["from", "until"])
            case .removeAgent: (["agent"], ["from", "until"])
            case .addSkill: (["agent", "skill"], ["proficiency"])
            case .removeSkill: (["agent", "skill"], [])
            case .addMember: (["agent", "queue"], ["ring"])
            case .removeMember: (["agent", "queue"], [])
            case .rings: (["queue", "rings"], [])
            case .volume, .handleTime: (["percent"], ["queue", "from", "until"])
            }
        }
    }

    struct WhatIfRing: APIModel {
        private static let names = FieldRule(.identifier, standard: [], count: 0...100, unique: "")
        static let rules = [
            "waitSeconds": FieldRule(.number(0...259_200, step: 0.001)), "dropSkills": names, "addGroups": names,
        ]

        let waitSeconds: Double
        let dropSkills: [String]
        let addGroups: [String]
    }

    private static let time = FieldRule(.text(4...5), note: "A local time from 00:00 to 24:00.")
    static let rules: [String: FieldRule] = [
        "queue": FieldRule(.identifier), "agent": FieldRule(.identifier), "skill": FieldRule(.identifier),
        "count": FieldRule(.integer(1...200)), "proficiency": FieldRule(.number(0...5, step: 0.1)),
        "ring": FieldRule(.integer(1...100)),
        "rings": FieldRule(note: "Replaces the queue's routing method; empty for standard routing.", count: 0...100),
        "percent": FieldRule(.number(-100...400, step: nil), note: "20 is a fifth more, -20 a fifth less."),
        "from": time, "until": time,
    ]

    let kind: Kind
    let queue: String?
    let agent: String?
    let skill: String?
    let count: Int?
    let proficiency: Double?
    let ring: Int?
    let rings: [WhatIfRing]?
    let percent: Double?
    let from: String?
    let until: String?

    func problems() -> [FieldProblem] {
        let given = ((try? json().members) ?? []).map(\.name)
        let (required, optional) = kind.fields
        var problems = required.filter { !given.contains($0) }.map { FieldProblem("/\($0)", "is required") }
        for name in given where name != "kind" && !(required + optional).contains(name) {
            problems.append(FieldProblem("/\(name)", "does not apply to \(kind.rawValue)"))
        }
        let start = LocalDay.minutes(from ?? "00:00")
        let end = LocalDay.minutes(until ?? "24:00")
        if start == nil { problems.append(FieldProblem("/from", "must be a time such as 09:30")) }
        if end == nil { problems.append(FieldProblem("/until", "must be a time such as 17:00")) }
        if let start, let end, end <= start { problems.append(FieldProblem("/until", "must be after the start")) }
        return problems
    }
}
