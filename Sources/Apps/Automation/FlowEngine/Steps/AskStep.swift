import JSONDocuments
import PhoneNumbers

enum AskStep: StepKind {
    static let info = StepInfo(
        type: "ask", title: "Ask", group: .conversation, summary: "Asks a question and saves the answer.",
        description: """
            Digits are saved as text, without spaces and hyphens; a date as 2026-12-31; a phone number as +4930123456. \
            An answer that can be read in two ways, such as 1,234 or 01/02/2026, is invalid. Without a valid answer \
            the variable is null.
            """,
        example: """
            {"text": "What is your account number?", "answer": "digits", "valid": "size(answer) == 6",
             "saveAs": "account", "invalid": "agent"}
            """,
        fields: fields + Question.fields(), awaits: .message)

    private static let fields: [StepField] = [
        Question.text, .saveAs("The variable for the answer.").required,
        StepField(
            "answer", "Answer type", .choice(AnswerType.allCases.map(\.rawValue)), "The type of the answer.",
            standard: "text"),
        StepField("valid", "Valid if", StepField.templateText, "A condition on the variable answer.", role: .expression)
            .acceptingSensitive,
        StepField(
            "country", "Country", .text(2...2),
            "Accepts phone numbers of this country, such as DE, without a calling code."),
        StepField(
            "sensitive", "Sensitive", .flag, "Keeps the answer out of transcripts, reports and routing.",
            standard: false),
        .next,
    ]

    static func enter(_ step: Step, _ turn: inout Turn) throws -> Transition { try question(step).ask(&turn) }

    static func resume(_ step: Step, with input: FlowInput, _ turn: inout Turn) throws -> Transition {
        try question(step).resume(with: input, &turn) { text, turn in
            let type = AnswerType(rawValue: step.fields.string("answer"))
            guard let answer = type?.value(of: text, country: step.fields["country"]?.text),
                isValid(answer, step, &turn)
            else { return nil }
            turn.save(answer, at: step)
            return .next
        }
    }

    static func check(_ step: Step, _ checker: inout FlowChecker) {
        guard let country = step.fields["country"]?.text, !PhoneNumber.supports(country: country) else { return }
        checker.report(.schema, step, "country", "must be a country code in capitals, such as DE")
    }

    private static func question(_ step: Step) -> Question {
        Question(step: step, choices: step.fields["answer"] == "yesNo" ? ["Yes", "No"] : [])
    }

    /// An answer that makes the condition fail, as a word does in `int(answer) > 0`, is invalid.
    private static func isValid(_ answer: JSONValue, _ step: Step, _ turn: inout Turn) -> Bool {
        guard let condition = step.fields["valid"]?.text else { return true }
        do {
            return try turn.isTrue(condition, at: "valid", of: step, answer: answer)
        } catch {
            turn.warn("\(error)")
            return false
        }
    }
}
