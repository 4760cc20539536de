import JSONDocuments
import Localization
import TextAnalysis

/// How a phone call takes the answer to a question.
package struct Listening: Sendable {
    /// A step's longer timeout is meant for written channels.
    private static let longestWait = 60

    /// The answer ends with this many keys, with #, or with a pause.
    package var maximumKeys: Int
    package var acceptsSpeech = false
    /// Whether the question cannot be answered by keys alone.
    package var needsSpeech = false
    /// The time for the answer's start, from the end of the question.
    package var seconds = 5
    /// Words that help to transcribe the answer.
    package var expected: [String] = []
    /// The language of the answer; nil for the call's.
    package var language: LanguageTag?
    /// Set if the answer can be a consent, which counts only after the caller has heard the whole question.
    fileprivate var consentPhrases: Phrasebook?
    private var hasTenOptions = false
    private var isTime = false

    package init(maximumKeys: Int) { self.maximumKeys = maximumKeys }

    init(_ step: Step, isSensitive: Bool) {
        let type = step.fields.string("answer")
        let options = step.fields.items(at: "options")
        let isOneKey = !options.isEmpty || type == "yesNo" || step.fields.int(at: "maximum") ?? 10 < 10
        self.init(maximumKeys: isOneKey ? 1 : 32)
        needsSpeech = step.kind is BotStep.Type && !isSensitive
        let hasKeywords = options.contains { !$0.strings(at: "keywords").isEmpty }
        let isSpoken = AnswerType(rawValue: type)?.isSpoken == true || step.fields["speech"] == true
        // The audio of a sensitive answer never goes to a speech server.
        acceptsSpeech = !isSensitive && (needsSpeech || hasKeywords || isSpoken)
        if let own = step.fields.int(at: "timeoutSeconds"), own <= Self.longestWait { seconds = own }
        expected = options.flatMap { [$0.string("label")] + $0.strings(at: "keywords") }
        hasTenOptions = options.count == 10
        isTime = AnswerType(rawValue: type) == .time
    }

    /// Takes the number of one of these buttons.
    fileprivate mutating func offer(_ names: [String]) {
        maximumKeys = names.count < 10 ? 1 : 2
        expected = names
        hasTenOptions = false
    }

    package var needsWholeQuestion: Bool { consentPhrases != nil }

    /// Whether these words may interrupt even such a question: a no, or a request for a person.
    package func mayInterrupt(with text: String) -> Bool {
        consentPhrases.map { $0.declines(text) || $0.requestsAgent(text) } ?? true
    }

    /// Returns the answer that keys stand for. After a digit, * is a decimal point or separates the parts of a date.
    package func answer(ofKeys keys: String) -> String {
        if hasTenOptions, keys == "0" { return "10" }
        // Keys have no "am" or "pm", so 7*30 and 730 are in the morning.
        if isTime, let time = keys.wholeMatch(of: /(\d\d?)\*?(\d\d)/) { return "\(("0" + time.1).suffix(2)):\(time.2)" }
        return keys.hasPrefix("*") ? keys : keys.replacing("*", with: ".")
    }
}

/// Work for the phone call that carries the conversation.
package enum CallRequest: Codable, Sendable {
    /// Without an amount, the caller types one.
    case payment(application: String, amount: String?, reference: String?)
    case forward(number: String)
    /// `routing` has further fields of `POST /callbacks`, in JSON.
    case voicemail(queue: String, routing: String?)
    case optOut
    case recording(RecordingChange)
    /// Also possible in a chat, which needs the number.
    case keepPlace(number: String?, confirmation: String?)
}

extension FlowProgram {
    package func listening(in state: FlowState) -> Listening? {
        guard state.status == .message, let step = step(in: state) else { return nil }
        var listening = Listening(step, isSensitive: state.expectsSensitiveMessage)
        listening.language = voice(in: state)
        let phrases = Phrasebook.named(listening.language, in: organization.catalogue)
        let offersYes = step.fields.items(at: "options").contains {
            phrases.isYes(Words.of($0.string("label")).first ?? "")
        }
        let flow = flows[FlowVersion(state.place)]
        let leadsToConsent = step.exits.contains { flow?[$0.target]?.recordsConsent == true }
        let isConfirmation = step.fields["answer"] == "yesNo" || offersYes || leadsToConsent
        if state.isWithBot ? state.botAsksForConsent : isConfirmation {
            listening.consentPhrases = phrases
        }
        if step.kind is CardMenuStep.Type, let deck = try? CardMenuStep.deck(of: step, in: state, self) {
            listening.offer(deck.message.names)
        }
        return listening
    }
}

extension Step {
    fileprivate var recordsConsent: Bool {
        if kind is RecordingStep.Type { return fields["recording"] == "on" }
        return kind is ConsentStep.Type && fields.string("action") == ConsentRequest.Action.record.rawValue
    }
}
