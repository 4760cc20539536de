import Primitives
import Routing

extension Samples {
    static var workChanges: [CentreChange.What] {
        var bin = Workbin(name: "Seniors")
        (bin.owner.kind, bin.owner.id) = (.group, "g")
        var amount = AttributeDefinition()
        (amount.name, amount.kind, amount.defaultValue) = ("amount", .number, "1.5")
        var rule = Reprioritisation.Rule()
        (rule.waiting, rule.conditions) = (.seconds(60), [Reprioritisation.Condition()])
        var type = Worktype(name: "Refund")
        (type.attributes, type.sla, type.calendar) = ([amount], .seconds(100), "office")
        type.statuses[0].next = ["Closed"]
        type.escalations = [
            Escalation(.percentOfSLA(50), .moveToWorkbin("seniors")), Escalation(.after(.seconds(9)), .addPriority(2)),
        ]
        (type.overflow, type.completion, type.reprioritise) = (.init(), .init(), .init())
        type.reprioritise?.rules = [rule]
        return [.workbin("seniors", bin), .worktype("refund", type), .workbin("old", nil), .worktype("old", nil)]
    }
}
