internal import JSONDocuments
import Primitives
import Routing
import RuleDocuments

/// A treatment in JSON (CE05).
enum TreatmentBody {
    static func view(_ treatment: Treatment, id: String) -> JSONValue {
        let template = treatment.message ?? treatment.acknowledgement
        return .fields([
            "id": .text(id), "name": .text(treatment.name), "order": .integer(Int64(treatment.order)),
            "mediaTypes": treatment.media.isEmpty ? nil : .list(treatment.media.list.map { .text($0.description) }),
            "queues": treatment.queues.isEmpty ? nil : .list(treatment.queues.map { .text($0.key) }),
            "conditions": .list(treatment.conditions.map(view)), "priority": .integer(Int64(treatment.priority)),
            "skills": .list(treatment.skills.map(ConversationBody.skill)),
            "agent": treatment.agent.map { .text($0.key) },
            "messageTemplate": treatment.message.map { .text($0.source) },
            "acknowledgement": treatment.acknowledgement.map { .text($0.source) },
            "messageFormat": template.map { .text($0.format.rawValue) },
            "agentMessage": treatment.agentMessage.map { .text($0) },
        ])
    }

    private static func view(_ condition: Treatment.Condition) -> JSONValue {
        .fields([
            "fact": .text(condition.fact.rawValue), "name": condition.name.map { .text($0) },
            "isOneOf": condition.values.isEmpty ? nil : .list(condition.values.map { .text($0) }),
            "minimum": condition.minimum.map { .integer($0) }, "maximum": condition.maximum.map { .integer($0) },
        ])
    }

    /// - Throws: a 422 problem with every field that makes no sense.
    static func treatment(_ body: JSONValue) throws(Problem) -> Treatment {
        var problems: [FieldProblem] = []
        var treatment = Treatment(name: body["name"]?.text ?? "")
        treatment.order = Int32(clamping: body["order"]?.integer ?? 0)
        treatment.media = MediaSet(RuleReading.names(body["mediaTypes"]).compactMap { MediaType(name: $0) })
        treatment.queues = RuleReading.names(body["queues"]).map { QueueID($0) }
        treatment.conditions = (body["conditions"]?.list ?? []).enumerated().map { index, item in
            condition(item, "/conditions/\(index)", &problems)
        }
        treatment.priority = Int32(clamping: body["priority"]?.integer ?? 0)
        treatment.skills = (body["skills"]?.list ?? []).map(RuleReading.request)
        ServiceLineBody.check(treatment.skills, "/skills", &problems)
        treatment.agent = body["agent"]?.text.map { AgentID($0) }
        let format: MessageTemplate.Format = RuleReading.case(body["messageFormat"]) ?? .text
        func template(_ name: String) -> MessageTemplate? {
            guard let text = body[name]?.text else { return nil }
            do { return try MessageTemplate(text, format) } catch {
                problems.append(FieldProblem("/\(name)", error.detail))
                return nil
            }
        }
        treatment.message = template("messageTemplate")
        treatment.acknowledgement = template("acknowledgement")
        treatment.agentMessage = body["agentMessage"]?.text
        guard problems.isEmpty else { throw .invalid(problems) }
        return treatment
    }

    private static func condition(
        _ item: JSONValue, _ pointer: String, _ problems: inout [FieldProblem]
    ) -> Treatment.Condition {
        let fact: Treatment.Condition.Fact = RuleReading.case(item["fact"]) ?? .segment
        let condition = Treatment.Condition(
            fact, name: item["name"]?.text, isOneOf: RuleReading.names(item["isOneOf"]),
            minimum: item["minimum"]?.integer, maximum: item["maximum"]?.integer)
        func note(_ field: String, _ detail: String) { problems.append(FieldProblem(pointer + field, detail)) }
        if (condition.name != nil) != (fact == .attribute) {
            note("/name", fact == .attribute ? "is required: which attribute" : "belongs to the fact attribute")
        }
        if fact.isNumber {
            if !condition.values.isEmpty { note("/isOneOf", "belongs to a text: \(fact) is a number") }
            if condition.minimum == nil, condition.maximum == nil { note("", "needs a minimum or a maximum") }
            if let minimum = condition.minimum, let maximum = condition.maximum, minimum > maximum {
                note("/maximum", "must not be below minimum")
            }
        } else {
            if condition.values.isEmpty { note("/isOneOf", "is required: \(fact) is a text") }
            for name in ["minimum", "maximum"] where item[name] != nil {
                note("/\(name)", "belongs to a number: \(fact) is a text")
            }
        }
        return condition
    }
}
