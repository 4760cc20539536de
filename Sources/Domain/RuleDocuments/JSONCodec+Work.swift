internal import JSONDocuments
package import Primitives
package import Routing

extension JSONCodec<TimeSpan> {
    /// From one second to ten years.
    package static var workDuration: JSONCodec<TimeSpan> { .seconds(1...315_360_000) }
    /// From zero to ten years.
    package static var workDelay: Self { .seconds(0...315_360_000) }
}

extension JSONCodec<[Escalation]> {
    package static var escalations: JSONCodec<[Escalation]> { .list(.escalation, 0...Escalation.limit) }
}

extension JSONCodec<Escalation> {
    fileprivate static var escalation: Self { Self(escalationShape, checking: readEscalation, write: view) }

    private static let escalationShape = Schema.named(
        "Escalation",
        .object([
            .optional("atPercentOfSla", .integer(0...1_000), "Absent: 80, unless afterSeconds is given."),
            .optional("afterSeconds", JSONCodec<TimeSpan>.workDelay.schema, "Business time since creation."),
            .required("action", .choice(["setPriority", "addPriority", "moveToQueue", "moveToWorkbin", "alert"])),
            .optional("priority", JSONCodec<Int32>.priority.schema, "For setPriority and addPriority."),
            .optional("queue", .identifier, "For moveToQueue."),
            .optional("workbin", .identifier, "For moveToWorkbin."),
        ]))

    private static func readEscalation(_ json: JSONValue, _ pointer: String, _ problems: inout [FieldProblem]) -> Value
    {
        let priority = Int32(clamping: json["priority"]?.integer ?? 0)
        let action: EscalationAction =
            switch json["action"]?.text {
            case "setPriority": .setPriority(priority)
            case "addPriority": .addPriority(priority)
            case "moveToQueue": .moveToQueue(QueueID(json["queue"]?.text ?? ""))
            case "moveToWorkbin": .moveToWorkbin(json["workbin"]?.text ?? "")
            default: .alert
            }
        let needed = argument(of: action)?.name
        for name in ["priority", "queue", "workbin"] where (name == needed) == (json[name] == nil) {
            let detail = name == needed ? "is required for" : "does not belong to"
            problems.append(FieldProblem("\(pointer)/\(name)", "\(detail) the action \(action.name)"))
        }
        let percent = json["atPercentOfSla"]?.integer
        guard let delay = json["afterSeconds"].flatMap(RuleReading.span) else {
            return Escalation(.percentOfSLA(UInt16(clamping: percent ?? 80)), action)
        }
        if percent != nil {
            problems.append(FieldProblem("\(pointer)/afterSeconds", "cannot be combined with atPercentOfSla"))
        }
        return Escalation(.after(delay), action)
    }

    private static func argument(of action: EscalationAction) -> JSONValue.Member? {
        switch action {
        case .setPriority(let points), .addPriority(let points): JSONValue.Member("priority", .integer(Int64(points)))
        case .moveToQueue(let queue): JSONValue.Member("queue", .text(queue.key))
        case .moveToWorkbin(let workbin): JSONValue.Member("workbin", .text(workbin))
        case .alert: nil
        }
    }

    private static func view(_ escalation: Escalation) -> JSONValue {
        let threshold: JSONValue.Member =
            switch escalation.threshold {
            case .percentOfSLA(let percent): .init("atPercentOfSla", .integer(Int64(percent)))
            case .after(let delay): .init("afterSeconds", .number(delay.seconds))
            }
        let action = JSONValue.Member("action", .text(escalation.action.name))
        return .object([threshold, action, argument(of: escalation.action)].compactMap(\.self))
    }
}
