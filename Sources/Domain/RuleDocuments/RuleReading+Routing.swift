package import JSONDocuments
internal import Primitives
package import Routing

/// Reads a queue's stages and routing method (routing-semantics 4). The caller checks that the queues and groups that
/// they name exist.
extension RuleReading {
    /// - Parameter note: receives each conflict between fields, with a JSON pointer relative to `value`.
    package static func routing(
        _ value: JSONValue?, over base: RoutingRules, note: (String, String) -> Void
    ) -> RoutingRules {
        var rules = base
        guard let value else { return rules }
        let stages = value["stages"]
        rules.lastAgent = stages?["lastAgent"].map { $0["waitSeconds"].flatMap(span) ?? .seconds(30) }
        if let wait = stages?["direct"]?["waitSeconds"].flatMap(span) { rules.direct.wait = wait }
        if let wait = stages?["direct"]?["followUpWaitSeconds"].flatMap(span) { rules.direct.followUpWait = wait }
        rules.direct.backupQueue = stages?["direct"]?["backupQueue"]?.text.map { QueueID($0) }
        rules.preferred = preferred(stages?["preferred"], note)
        rules.method = method(value, note)
        rules.cascade = (value["cascade"]?.list ?? []).map { step in
            CascadeStep(
                after: step["afterSeconds"].flatMap(span) ?? .zero,
                dropSupplementary: step["dropSupplementary"]?.flag ?? false, dropSkills: names(step["dropSkills"]),
                lowerMinimumBy: level(step["lowerMinimumBy"]) ?? 0)
        }
        if !zip(rules.cascade, rules.cascade.dropFirst()).allSatisfy({ $0.after < $1.after }) {
            note("/cascade", "each step must come later than the one before")
        }
        return rules
    }

    private static func preferred(_ value: JSONValue?, _ note: (String, String) -> Void) -> PreferredStage {
        var stage = PreferredStage()
        stage.asksSkills = value?["asksSkills"]?.flag ?? false
        guard let rules = value?["rules"]?.list, !rules.isEmpty else { return stage }
        stage.rules = rules.enumerated().map { index, item in
            let isAny = item["any"]?.flag ?? false
            if isAny == (item["minimumScore"] != nil) {
                note("/stages/preferred/rules/\(index)", "names a score, or any")
            }
            var rule = PreferredStage.Rule(minimumScore: isAny ? 0 : Int(item["minimumScore"]?.integer ?? 0))
            if let wait = item["waitSeconds"].flatMap(span) { rule.wait = wait }
            return rule
        }
        return stage
    }

    private static func method(_ value: JSONValue, _ note: (String, String) -> Void) -> RoutingMethod {
        let then = value["then"]?.text ?? "standard"
        for (list, method) in [("rings", "bullseye"), ("conditionalGroups", "conditionalGroups")]
        where (value[list] != nil) != (then == method) {
            note("/\(list)", "goes with \(method), and only there")
        }
        return switch then {
        case "bullseye":
            .bullseye(
                (value["rings"]?.list ?? []).map { item in
                    Ring(
                        wait: item["waitSeconds"].flatMap(span) ?? .zero, dropSkills: names(item["dropSkills"]),
                        addGroups: names(item["addGroups"]))
                })
        case "conditionalGroups":
            .conditionalGroups((value["conditionalGroups"]?.list ?? []).compactMap(conditional))
        default: .standard
        }
    }

    private static func conditional(_ value: JSONValue) -> ConditionalRule? {
        guard let metric: ConditionalRule.Metric = `case`(value["metric"]),
            let comparison: ConditionalRule.Comparison = `case`(value["comparison"]), let queue = value["queue"]?.text
        else { return nil }
        return ConditionalRule(
            metric: metric, queue: QueueID(queue), comparison: comparison, value: value["value"]?.number ?? 0,
            groups: names(value["groups"]), wait: value["waitSeconds"].flatMap(span) ?? .zero)
    }

    package static func overflow(_ value: JSONValue?, _ note: (String, String) -> Void) -> Overflow? {
        guard let value, value != .null else { return nil }
        let target = value["queue"]?.text.map { QueueID($0) }
        if (value["action"]?.text == "queue") != (target != nil) {
            note("/queue", "goes with action queue, and only there")
        }
        let action: Overflow.Action =
            switch value["action"]?.text {
            case "callback": .callback
            case "message": .message
            default: target.map { .queue($0) } ?? .end
            }
        var overflow = Overflow(action: action)
        overflow.maxWaiting = value["maxWaiting"]?.integer.map { Int($0) }
        overflow.maxWait = value["maxWaitSeconds"].flatMap(span)
        overflow.flowsOutWithoutAgents = value["whenNoAgents"]?.text == "flowOut"
        return overflow
    }

    /// Reads an agent's membership of a queue.
    package static func membership(_ item: JSONValue, of agent: AgentID) -> Membership {
        var member = Membership(agent)
        if let ring = item["ring"]?.integer { member.ring = Int(ring) }
        if let order = item["queueOrder"]?.integer { member.queueOrder = Int(order) }
        if let delay = item["delaySeconds"].flatMap(span) { member.delay = delay }
        return member
    }

    /// Reads an interaction's preferred agents. The caller checks that they exist.
    package static func preferredAgents(_ value: JSONValue?) -> [PreferredAgent] {
        (value?.list ?? []).map { item in
            PreferredAgent(AgentID(item["agent"]?.text ?? ""), score: Int(item["score"]?.integer ?? 100))
        }
    }
}
