import Foundation
import JSONDocuments

enum MenuStep: StepKind {
    static let info = StepInfo(
        type: "menu", title: "Menu", group: .conversation, summary: "Lets the customer choose an option.",
        description: """
            The customer answers with an option's label, its number, or a sentence with a keyword of exactly one \
            option. Case and accents do not matter.
            """,
        example: """
            {"text": "How can we help?", "saveAs": "topic", "invalid": "agent",
             "options": [{"label": "Billing", "keywords": ["invoice"]}, {"label": "Something else", "next": "agent"}]}
            """,
        fields: fields + Question.fields(), awaits: .message)

    private static let option: [StepField] = [
        StepField("label", "Label", .text(1...80), "The text of the button.").required,
        StepField("value", "Value", .text(1...200), "The text to save. Default: the label."),
        StepField("keywords", "Keywords", .list(.text(1...80), 0...20, unique: ""), "Words that also choose it."),
        .next,
    ]
    private static let fields: [StepField] = [
        Question.text, .list("options", "Options", "The choices, in order.", limit: 10, of: option),
        .saveAs("The variable for the chosen option's value."),
    ]

    static func enter(_ step: Step, _ turn: inout Turn) throws -> Transition { try question(step).ask(&turn) }

    static func resume(_ step: Step, with input: FlowInput, _ turn: inout Turn) throws -> Transition {
        try question(step).resume(with: input, &turn) { text, turn in
            let options = step.fields.items(at: "options")
            guard let index = choice(Question.folded(text), among: options) else { return nil }
            turn.save(options[index]["value"] ?? .text(options[index].string("label")), at: step)
            return .exit("options/\(index)/next")
        }
    }

    static func check(_ step: Step, _ checker: inout FlowChecker) {
        var seen: Set<String> = []
        for (index, label) in question(step).choices.enumerated() where !label.isEmpty {
            let path = "options/\(index)/label"
            if !seen.insert(Question.folded(label)).inserted { checker.report(.schema, step, path, "occurs twice") }
            if label.contains("{{") { checker.report(.schema, step, path, "cannot contain a template") }
        }
    }

    private static func question(_ step: Step) -> Question {
        Question(step: step, choices: step.fields.items(at: "options").map { $0.string("label") })
    }

    static func choice(_ answer: String, among options: [JSONValue]) -> Int? {
        if let index = options.firstIndex(where: { Question.folded($0.string("label")) == answer }) { return index }
        if let number = Int(answer), number >= 1, number <= options.count { return number - 1 }
        let sentence = words(answer)
        let matches = options.indices.filter { index in
            options[index].strings(at: "keywords").contains { sentence.contains(words(Question.folded($0))) }
        }
        return matches.count == 1 ? matches[0] : nil
    }

    private static func words(_ text: String) -> String {
        " \(text.split { $0.isWhitespace || $0.isPunctuation }.joined(separator: " ")) "
    }
}
