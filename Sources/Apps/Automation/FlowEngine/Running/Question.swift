import Foundation
import JSONDocuments

/// The prompt, retries and timeout that all steps with a question share.
struct Question {
    /// The name of the answer in a question's condition.
    static let answerVariable = "answer"
    static let text = StepField.message("text", "Question", "The message that asks.").required

    let step: Step
    var choices: [String] = []

    /// - Parameter isOptional: whether the flow simply continues without an answer.
    static func fields(isOptional: Bool = false) -> [StepField] {
        let invalid = StepField.exit(
            "invalid", "No valid answer", "The step after the last retry.", fallback: isOptional ? "next" : nil)
        return [
            StepField(
                "retries", "Retries", .integer(0...10), "How often to ask again after an invalid answer.", standard: 2),
            .message("retryText", "Retry message", "The message after an invalid answer. Default: the question."),
            StepField(
                "timeoutSeconds", "Timeout (seconds)", .integer(1...43_200), "The time for each answer.",
                standard: 300),
            isOptional ? invalid : invalid.required,
            .exit("timeout", "Timeout", "The step if no answer arrives in time.", fallback: "invalid"),
        ]
    }

    /// Returns a text for comparing, without case, accents, and the punctuation around it.
    static func folded(_ text: String) -> String {
        text.decomposedStringWithCompatibilityMapping.lowercased().unicodeScalars
            .filter { !(0x300...0x36F).contains($0.value) }.map(String.init).joined()
            .split(whereSeparator: \.isWhitespace).joined(separator: " ")
            .trimmingCharacters(in: CharacterSet(charactersIn: " .,!?()\"'"))
    }

    func ask(_ turn: inout Turn) throws -> Transition {
        let retryText = turn.state.attempts > 0 ? try turn.text("retryText", of: step) : nil
        turn.say(try retryText ?? turn.requiredText("text", of: step), choices: choices)
        turn.actions.append(.startTimer(seconds: step.fields.int(at: "timeoutSeconds") ?? 0))
        turn.state.expectsSensitiveMessage = step.fields["sensitive"] == true
        return .wait(.message)
    }

    /// - Parameter accept: returns nil for an invalid answer.
    func resume(
        with input: FlowInput, _ turn: inout Turn, accept: (String, inout Turn) throws -> Transition?
    ) throws -> Transition {
        var exit = "invalid"
        switch input {
        case .message(let text):
            if let transition = try accept(text.trimmingCharacters(in: .whitespacesAndNewlines), &turn) {
                return transition
            }
        case .unheard(let reason): turn.warn(reason)
        case .silence: exit = "timeout"
        case .timeout, .result:
            exit = "timeout"
            turn.state.attempts = step.fields.int(at: "retries") ?? 0
        }
        turn.state.attempts += 1
        if turn.state.attempts <= step.fields.int(at: "retries") ?? 0 { return try ask(&turn) }
        turn.save(.null, at: step)
        return .exit(exit)
    }
}
