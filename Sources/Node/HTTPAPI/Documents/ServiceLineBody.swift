internal import JSONDocuments
import Primitives
import Routing
import RuleDocuments

/// A service line in JSON, and how it receives customers.
enum ServiceLineBody {
    static func view(_ line: ServiceLine, id: String) -> JSONValue {
        .fields([
            "id": .text(id), "name": .text(line.name), "division": line.division.isEmpty ? nil : .text(line.division),
            "addresses": .list(line.addresses.map { .text($0) }), "schedule": line.schedule.map { .text($0) },
            "specialDays": .list(
                line.specialDays.map { day in
                    .object(
                        [.init("name", .text(day.name))] + ScheduleBody.span(day.span)
                            + [.init("action", action(day.action))])
                }),
            "emergency": line.emergency.map { ["active": .flag($0.isActive), "action": action($0.action)] },
            "closedAction": action(line.closedAction), "queue": .text(line.queue.key),
            "skills": .list(line.skills.map(ConversationBody.skill)), "language": line.language.map { .text($0) },
            "priority": .integer(Int64(line.priority)), "menu": MenuBody.view(line.menu),
        ])
    }

    static func action(_ action: ServiceLine.Action) -> JSONValue {
        switch action {
        case .end: ["kind": "end"]
        case .callback: ["kind": "callback"]
        case .message(let text): ["kind": "message", "text": .text(text)]
        case .queue(let queue): ["kind": "transfer", "queue": .text(queue.key)]
        case .number(let number): ["kind": "transfer", "number": .text(number)]
        }
    }

    /// - Throws: a 422 problem with every field that makes no sense.
    static func line(_ body: JSONValue) throws(Problem) -> ServiceLine {
        var days = ScheduleBody()
        var problems: [FieldProblem] = []
        func action(_ value: JSONValue?, _ pointer: String) -> ServiceLine.Action {
            let (queue, number) = (value?["queue"]?.text, value?["number"]?.text)
            let fields = ["text": value?["text"], "queue": value?["queue"], "number": value?["number"]]
            let kind = value?["kind"]?.text ?? "end"
            let belonging = kind == "message" ? ["text"] : kind == "transfer" ? ["queue", "number"] : []
            for name in ["text", "queue", "number"] where fields[name] as? JSONValue != nil && !belonging.contains(name)
            {
                problems.append(FieldProblem("\(pointer)/\(name)", "does not belong to the kind \(kind)"))
            }
            if kind == "transfer", (queue == nil) == (number == nil) {
                problems.append(FieldProblem(pointer, "a transfer needs a queue or a number, and not both"))
            }
            return switch kind {
            case "message": .message(value?["text"]?.text ?? "")
            case "callback": .callback
            case "transfer": queue.map { .queue(QueueID($0)) } ?? .number(number ?? "")
            default: .end
            }
        }
        var line = ServiceLine(name: body["name"]?.text ?? "", queue: QueueID(body["queue"]?.text ?? ""))
        line.division = body["division"]?.text ?? ""
        line.addresses = RuleReading.names(body["addresses"])
        line.schedule = body["schedule"]?.text
        line.specialDays = (body["specialDays"]?.list ?? []).enumerated().compactMap { index, item in
            let pointer = "/specialDays/\(index)"
            let action = action(item["action"], "\(pointer)/action")
            return days.span(item, pointer).map { .init(name: item["name"]?.text ?? "", span: $0, action: action) }
        }
        if let emergency = body["emergency"] {
            line.emergency = .init(
                isActive: emergency["active"]?.flag ?? false, action: action(emergency["action"], "/emergency/action"))
        }
        line.closedAction = action(body["closedAction"], "/closedAction")
        line.skills = (body["skills"]?.list ?? []).map(RuleReading.request)
        line.language = body["language"]?.text
        line.priority = Int32(clamping: body["priority"]?.integer ?? 0)
        check(line.skills, "/skills", &problems)
        line.menu = MenuBody.options(body["menu"], "/menu", &problems)
        problems += days.problems
        if line.schedule == nil, !line.specialDays.isEmpty {
            problems.append(FieldProblem("/specialDays", "need a schedule, whose time zone they follow"))
        }
        guard problems.isEmpty else { throw .invalid(problems) }
        return line
    }

    static func check(_ skills: [SkillRequest], _ pointer: String, _ problems: inout [FieldProblem]) {
        for (index, asked) in skills.enumerated() {
            guard let minimum = asked.minimum, let maximum = asked.maximum, minimum > maximum else { continue }
            problems.append(
                FieldProblem("\(pointer)/\(index)/maximumProficiency", "must not be below minimumProficiency"))
        }
    }

    static func reception(_ reception: Reception, of line: ServiceLine, at time: Instant) -> JSONValue {
        .fields([
            "at": .time(time), "state": .text(reception.state.rawValue), "specialDay": reception.name.map { .text($0) },
            "action": reception.action.map(action), "until": .time(reception.until),
            "queue": reception.state == .open ? .text(line.queue.key) : nil,
            "skills": .list(line.skills.map(ConversationBody.skill)), "language": line.language.map { .text($0) },
            "priority": .integer(Int64(line.priority)),
        ])
    }
}
