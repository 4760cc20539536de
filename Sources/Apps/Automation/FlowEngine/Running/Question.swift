import Foundation
import JSONDocuments
import SaidValues

/// The prompt, retries and timeout that all steps with a question share.
struct Question {
    /// The name of the answer in a question's condition.
    static let answerVariable = "answer"
    static let text = StepField.message("text", "Question", "The message that asks.").required
    static let speech = StepField(
        "speech", "Speech", .flag, "Lets a caller say an answer that keys could give.", standard: false)

    let step: Step
    var choices: [String] = []
    /// Nil for a free text.
    var kind: SaidKind?
    var cards: CardMessage?

    /// - Parameter isOptional: whether the flow simply continues without an answer.
    static func fields(isOptional: Bool = false) -> [StepField] {
        let invalid = StepField.exit(
            "invalid", "No valid answer", "The step after the last retry, or after a refusal to answer.",
            fallback: isOptional ? "next" : nil)
        return [
            StepField(
                "retries", "Retries", .integer(0...10), "How often to ask again after an invalid answer.", standard: 2),
            .message("retryText", "Retry message", "The message after an invalid answer. Default: the question."),
            .message(
                "ambiguousText", "Message if ambiguous",
                "Precedes the possible readings of an answer. Default: \"Did you mean\" in en, es, fr and de, else the question."
            ),
            StepField(
                "language", "Language", .text(2...35),
                "Such as en or de. Default: the flow's, or else recognized from the question."),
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
        let text = try retryText ?? turn.requiredText("text", of: step)
        if let cards { turn.show(cards, text: text) } else { turn.say(text, choices: choices) }
        return wait(&turn)
    }

    private func wait(_ turn: inout Turn) -> Transition {
        turn.actions.append(.startTimer(seconds: step.fields.int(at: "timeoutSeconds") ?? 0))
        turn.state.expectsSensitiveMessage = step.fields["sensitive"] == true
        return .wait(.message)
    }

    /// The first question about an ambiguous answer costs no retry. The readings of a sensitive one are never named.
    func resume(
        with input: FlowInput, _ turn: inout Turn, read: (String, inout Turn) -> Reading,
        accept: (String, inout Turn) -> Transition
    ) throws -> Transition {
        var exit = "invalid"
        var candidates: [String] = []
        switch input {
        case .message(let text):
            let reading = read(text.trimmingCharacters(in: .whitespacesAndNewlines), &turn)
            if turn.isRefusal(text, of: kind, readAs: reading) {
                turn.save(.null, at: step)
                return .exit(exit)
            }
            if let value = reading.value { return accept(value, &turn) }
            if step.fields["sensitive"] != true { candidates = reading.candidates }
        case .unheard(let reason): turn.warn(reason)
        case .exposed(let reason):
            turn.warn(reason)
            turn.save(.null, at: step)
            return .exit(exit)
        case .silence: exit = "timeout"
        case .timeout, .result:
            exit = "timeout"
            turn.state.attempts = step.fields.int(at: "retries") ?? 0
        }
        if candidates.isEmpty || !turn.state.candidates.isEmpty { turn.state.attempts += 1 }
        turn.state.candidates = candidates
        if turn.state.attempts <= step.fields.int(at: "retries") ?? 0 {
            guard let kind, !candidates.isEmpty else { return try ask(&turn) }
            let which = turn.saidContext.question(
                among: candidates, of: kind, lead: try turn.text("ambiguousText", of: step))
            turn.send(which.text, choices: which.choices)
            return wait(&turn)
        }
        turn.save(.null, at: step)
        return .exit(exit)
    }
}
