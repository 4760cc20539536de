import AppCore
import Desktop
import JSONDocuments

/// One action of a macro. Its type decides which of the other fields it takes.
struct MacroAction: APIModel {
    enum Kind: String, Choice {
        case reply, insert, note, addLabels, removeLabels, transfer, snooze, end

        var leavesConversation: Bool { self == .transfer || self == .snooze || self == .end }

        /// An action has at most one of these fields, and unless it is an `end`, exactly one.
        fileprivate var fields: [String] {
            switch self {
            case .reply, .insert: ["text", "response"]
            case .note: ["text"]
            case .addLabels, .removeLabels: ["labels"]
            case .transfer: ["queue", "agent"]
            case .snooze: ["minutes"]
            case .end: ["wrapUpCode"]
            }
        }
    }

    static let rules = [
        "type": FieldRule(note: "reply sends the text, and insert adds it to the agent's draft."),
        "text": FieldRule(
            .text(1...10_000), note: "Takes the placeholders of standard responses.", widget: .multiline),
        "response": FieldRule(.identifier, note: "Instead of a text.", references: "standard-responses"),
        "labels": FieldRule(.identifier, count: 1...20, unique: "", references: "labels"),
        "queue": FieldRule(.identifier, references: "queues"),
        "agent": FieldRule(.identifier, note: "Instead of a queue.", references: "agents"),
        "minutes": FieldRule(.integer(1...43_200), note: "The customer's reply ends the snooze earlier."),
        "wrapUpCode": FieldRule(
            .identifier, title: "Wrap-up code", note: "Without one, the agent wraps up.", references: "wrap-up-codes"),
    ]

    let type: Kind
    let text: String?
    let response: String?
    let labels: [String]?
    let queue: String?
    let agent: String?
    let minutes: Int?
    let wrapUpCode: String?

    func problems(at pointer: String) -> [FieldProblem] {
        let isGiven: KeyValuePairs = [
            "text": text != nil, "response": response != nil, "labels": labels != nil, "queue": queue != nil,
            "agent": agent != nil, "minutes": minutes != nil, "wrapUpCode": wrapUpCode != nil,
        ]
        let given = isGiven.filter(\.value).map(\.key)
        let own = given.filter(type.fields.contains)
        var problems = given.filter { !own.contains($0) }.map {
            FieldProblem("\(pointer)/\($0)", "does not apply to the type \(type.rawValue)")
        }
        if own.count > 1 { problems.append(FieldProblem("\(pointer)/\(own[1])", "cannot be used with \(own[0])")) }
        if own.isEmpty, type != .end {
            let unless = type.fields.dropFirst().map { " unless \($0) is set" }.joined()
            problems.append(FieldProblem("\(pointer)/\(type.fields[0])", "is required\(unless)"))
        }
        guard let text else { return problems }
        if text.allSatisfy(\.isWhitespace) { problems.append(FieldProblem("\(pointer)/text", "must not be blank")) }
        return problems + StandardResponse.problems(ofPlaceholdersIn: text, at: "\(pointer)/text")
    }
}
