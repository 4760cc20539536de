internal import JSONDocuments
import Primitives
import Routing

/// A queue's stages and its own method in JSON; `RuleReading.routing` reads them.
enum RoutingBody {
    static func view(_ rules: RoutingRules) -> JSONValue {
        let stages: JSONValue = .fields([
            "lastAgent": rules.lastAgent.map { ["waitSeconds": seconds($0)] },
            "direct": .fields([
                "waitSeconds": seconds(rules.direct.wait),
                "followUpWaitSeconds": rules.direct.followUpWait == DirectStage().followUpWait
                    ? nil : seconds(rules.direct.followUpWait),
                "backupQueue": rules.direct.backupQueue.map { .text($0.key) },
            ]),
            "preferred": [
                "rules": .list(rules.preferred.rules.map(view)), "asksSkills": .flag(rules.preferred.asksSkills),
            ],
        ])
        let (then, rings, conditions): (String, JSONValue?, JSONValue?) =
            switch rules.method {
            case .standard: ("standard", nil, nil)
            case .bullseye(let rings): ("bullseye", .list(rings.map(view)), nil)
            case .conditionalGroups(let rules): ("conditionalGroups", nil, .list(rules.map(view)))
            }
        return .fields([
            "stages": stages, "then": .text(then), "rings": rings, "conditionalGroups": conditions,
            "cascade": rules.cascade.isEmpty ? nil : .list(rules.cascade.map(view)),
        ])
    }

    private static func view(_ rule: PreferredStage.Rule) -> JSONValue {
        let score: JSONValue.Member =
            rule.minimumScore == 0
            ? .init("any", .flag(true)) : .init("minimumScore", .integer(Int64(rule.minimumScore)))
        return .object([score, .init("waitSeconds", seconds(rule.wait))])
    }

    private static func view(_ ring: Ring) -> JSONValue {
        .fields([
            "waitSeconds": seconds(ring.wait), "dropSkills": .list(ring.dropSkills.map { .text($0) }),
            "addGroups": ring.addGroups.isEmpty ? nil : .list(ring.addGroups.map { .text($0) }),
        ])
    }

    private static func view(_ rule: ConditionalRule) -> JSONValue {
        [
            "metric": .text(rule.metric.rawValue), "queue": .text(rule.queue.key),
            "comparison": .text(rule.comparison.rawValue), "value": .number(rule.value),
            "groups": .list(rule.groups.map { .text($0) }), "waitSeconds": seconds(rule.wait),
        ]
    }

    static func view(_ overflow: Overflow) -> JSONValue {
        let (action, queue): (String, QueueID?) =
            switch overflow.action {
            case .queue(let queue): ("queue", queue)
            case .callback: ("callback", nil)
            case .message: ("message", nil)
            case .end: ("end", nil)
            }
        return .fields([
            "maxWaiting": overflow.maxWaiting.map { .integer(Int64($0)) },
            "maxWaitSeconds": overflow.maxWait.map(seconds),
            "whenNoAgents": overflow.flowsOutWithoutAgents ? "flowOut" : "keep", "action": .text(action),
            "queue": queue.map { .text($0.key) },
        ])
    }

    private static func view(_ step: CascadeStep) -> JSONValue {
        [
            "afterSeconds": seconds(step.after), "dropSupplementary": .flag(step.dropSupplementary),
            "dropSkills": .list(step.dropSkills.map { .text($0) }),
            "lowerMinimumBy": .number(Double(step.lowerMinimumBy) / 10),
        ]
    }

    private static func seconds(_ span: TimeSpan) -> JSONValue { .number(Double(span.microseconds) / 1_000_000) }
}
