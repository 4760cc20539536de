import AppCore
import FlowEngine
import Foundation
import JSONDocuments
import Localization
import SaidValues
import TandemSDK
import TextAnalysis

/// The stored state of a run: the interpreter's state, its pending effects, and its position in the transcript.
struct RunProgress: Codable {
    /// The customer's message that precedes the flow's first effect.
    struct Opening: Codable {
        let number: Int
        /// The flow begins at this time even without it.
        let deadline: Date
        /// The flow's inputs, if the rest of the customer's turn can still change them.
        var inputs: [String: String]?
    }

    /// A customer's message as the transcript showed it, because its redaction does not say what it has removed.
    struct Heard: Codable {
        let number: Int
        let text: String
    }

    /// Reads the interpreter's state while the run is loaded, so that an unreadable one fails only this run.
    private struct StoredState: Codable {
        let value: FlowState

        init(_ value: FlowState) { self.value = value }
        init(from decoder: any Decoder) throws { value = try FlowState(json: EmbeddedJSON(from: decoder).value) }

        func encode(to encoder: any Encoder) throws { try EmbeddedJSON(value.json).encode(to: encoder) }
    }

    /// The most written turns of a customer. It ends an exchange with an automatic responder.
    private static let turnLimit = 100
    /// A redaction is recognized by the start of this many of the newest messages.
    private static let heardLimit = 100
    private static let heardLength = 1_000

    var opening: Opening?
    /// Whether the run belongs to a phone call that Tandem carries.
    var isOnCall: Bool?
    /// The last message for the caller, which is repeated after a restart.
    var spokenMessage: SpokenMessage?
    /// The same, as earlier releases store it.
    private(set) var spoken: String?
    private var state = StoredState(FlowState())
    private(set) var pending: [RunEffect] = []
    /// The number of effects that are done. It makes the idempotency key of the next one.
    private(set) var sequence = 0
    /// Whether the next effect is a data action that is not safe to repeat, and may have been sent.
    var isAttempted = false
    var isConcealing = false
    /// Whether a sensitive question has timed out, so that the answer to a later one may get concealed.
    var hasMissedSecret: Bool?
    /// The flow's newest message.
    private var repeatable: RunEffect?
    /// The formats of the sensitive slots of the flow's bots; nil without a bot.
    var formats: [String]?
    /// Whether the messages that a bot is to get were all sent before its latest question.
    private(set) var isEarly: Bool?
    /// The number of the flow's newest message.
    var prompt = 0
    /// The number of the message that first asked the open question.
    private(set) var question: Int?
    /// No message up to this number can be an answer any more.
    var consumed = 0
    /// The newest message of a turn that the run has found incomplete.
    var heldThrough: Int?
    /// The number of the customer's written turns.
    private var turns: Int?
    private(set) var deadline: Date?
    private(set) var waitingSince: Date?
    private(set) var error: String?
    var path = RunPath()
    /// Nil under a lease.
    var phase: PhaseProgress?
    /// Nil until there is one.
    private(set) var choices: FlowChoices?
    /// Nil until there is one.
    var heard: [Heard]?

    init(_ program: FlowProgram, context: JSONValue, inputs: JSONValue, now: Date) {
        adopt(program.start(context: context, inputs: inputs, now: now), of: program, now: now)
    }

    var flow: FlowState { state.value }

    /// The message that the customer is to answer now.
    var openPrompt: Int? { pending.isEmpty && flow.status == .message ? prompt : nil }

    /// The formats to mask in a message that a bot may get, as JSON. A question of another step gets its answer
    /// unmasked.
    var masks: String? {
        guard let formats, prompt == 0 || flow.status != .message || flow.isWithBot else { return nil }
        return JSONValue.list(formats.map(JSONValue.text)).encodedText
    }

    /// Whether a run in a phase has reached its end, for which it needs no command to the cluster.
    var isOver: Bool {
        switch pending.first {
        case .end, .fallBack: phase != nil
        default: false
        }
    }

    mutating func observe(_ wait: WaitFacts) {
        var flow = flow
        flow.observe(wait)
        state = StoredState(flow)
    }

    mutating func adopt(_ language: LanguageTag) {
        guard flow.conversationLanguage != language else { return }
        var flow = flow
        flow.adopt(language)
        state = StoredState(flow)
    }

    mutating func hear(_ text: String, as number: Int) {
        let others = (heard ?? []).filter { $0.number != number }
        heard =
            others.suffix(Self.heardLimit - 1) + [Heard(number: number, text: String(text.prefix(Self.heardLength)))]
    }

    /// Drops the values that the flow has taken from these messages.
    mutating func redact(_ numbers: [Int]) {
        for message in heard ?? [] where numbers.contains(message.number) {
            let text = RedactedText(message.text, placeholder: Redaction.placeholder)
            var flow = flow
            flow.redact(text)
            state = StoredState(flow)
            if opening?.number == message.number { opening?.inputs?["message"] = Redaction.placeholder }
        }
        heard?.removeAll { numbers.contains($0.number) }
    }

    mutating func choose(_ change: (inout FlowChoices) -> Void) {
        var changed = choices ?? FlowChoices()
        change(&changed)
        choices = changed
    }

    mutating func step(_ input: FlowInput, of program: FlowProgram, now: Date) {
        adopt(program.step(flow, input, now: now), of: program, now: now)
    }

    /// Whether the next effect is a sensitive question, or that question is open.
    var isAboutToAskForSecret: Bool {
        guard flow.expectsSensitiveMessage, pending.first?.isMessage != false else { return false }
        return !pending.dropFirst().contains(where: \.isMessage)
    }

    mutating func withdrawQuestion(because reason: String, of program: FlowProgram, now: Date) {
        pending.removeAll { if case .timer = $0 { true } else { $0.isMessage } }
        step(.exposed(reason), of: program, now: now)
    }

    /// Drops the open step. Its idempotency key is not used again, and the path continues.
    mutating func restart(_ program: FlowProgram, context: JSONValue, now: Date) {
        pending = []
        sequence += 1
        isAttempted = false
        spoken = nil
        spokenMessage = nil
        path.end(as: .abandoned)
        adopt(program.start(context: context, inputs: [:], now: now), of: program, now: now)
    }

    /// Whether the messages that were just read have already been found to be an incomplete turn.
    var isHeld: Bool { heldThrough == consumed }

    /// Whether a further message could make a better answer of these.
    func expectsMore(after answers: [Answer], of program: FlowProgram, now: Date) -> Bool {
        guard let last = answers.last else { return false }
        if isHeld { return true }
        if flow.isWithBot { return Fragments.leadsOn(last.text) }
        if program.takesFreeText(in: flow), Fragments.mayContinue(last.text) { return true }
        return turn(for: answers, of: program, now: now)?.isValid != true
    }

    /// Takes the first valid answer. Without one, all that the customer wrote since the last prompt costs one retry.
    /// - Returns: whether the flow took a step.
    mutating func answer(with answers: [Answer], of program: FlowProgram, now: Date) -> Bool {
        guard !answers.isEmpty else { return false }
        guard countTurn() else { return true }
        if flow.isWithBot {
            isEarly = answers.allSatisfy { $0.number < prompt }
            step(.message(Fragments.joined(answers.map(\.text))), of: program, now: now)
            return true
        }
        guard let chosen = turn(for: answers, of: program, now: now) else { return false }
        adopt(chosen.progress, of: program, now: now)
        return true
    }

    private func turn(
        for answers: [Answer], of program: FlowProgram, now: Date
    ) -> (progress: FlowProgram.Progress, isValid: Bool)? {
        var chosen: FlowProgram.Progress?
        let context = SaidContext(now: now, zone: .gmt, language: .named(program.language(in: flow)?.text ?? ""))
        for (number, text) in readings(of: Self.joiningCorrections(answers, in: context), program) {
            let turn = program.step(flow, .message(text), now: now)
            if program.isAnswered(flow, by: turn.actions) { return (turn, true) }
            if number > prompt { chosen = turn }
        }
        return chosen.map { ($0, false) }
    }

    /// Returns the texts to try, in order: each message together with those before it, and then by itself.
    private func readings(of answers: [Answer], _ program: FlowProgram) -> [(number: Int, text: String)] {
        guard TurnPause.seconds > 0, !flow.expectsSensitiveMessage, let last = answers.last else {
            return answers.map { ($0.number, $0.text) }
        }
        if program.takesFreeText(in: flow) {
            return [(last.number, Fragments.joined(answers.map(\.text).filter { !$0.isEmpty }))]
        }
        var readings: [(number: Int, text: String)] = []
        for (index, answer) in answers.enumerated() {
            if index > 0, answer.isTyped {
                readings.append((answer.number, answers[...index].map(\.text).joined(separator: " ")))
            }
            readings.append((answer.number, answer.text))
        }
        return readings
    }

    /// Makes one answer of "Friday" and "sorry, Monday".
    private static func joiningCorrections(_ answers: [Answer], in context: SaidContext) -> [Answer] {
        answers.reduce(into: []) { joined, answer in
            guard let last = joined.last, SaidReader(answer.text, in: context).isCorrection else {
                return joined.append(answer)
            }
            joined[joined.count - 1] = answer
            joined[joined.count - 1].text = last.text + "\n" + answer.text
        }
    }

    /// Asks again, at no cost of a retry, after a message that was taken for a late secret.
    mutating func repeatPrompt() {
        if hasMissedSecret == true, let repeatable { pending.append(repeatable) }
    }

    /// Asks again, at no cost of a retry, after a button of an earlier message.
    mutating func replyToOldButton(_ program: FlowProgram) {
        guard pending.isEmpty, let repeatable, let text = repeatable.text, countTurn() else { return }
        if let notice = program.oldButtonNotice(in: flow, question: text) {
            pending.append(.say(text: notice, choices: []))
        }
        pending.append(repeatable)
    }

    /// Returns false, and fails the run, at the limit of turns.
    private mutating func countTurn() -> Bool {
        let count = (turns ?? 0) + 1
        turns = count
        phase?.unanswered = 0
        guard count > Self.turnLimit else { return true }
        fail("The run has reached its limit of \(Self.turnLimit) turns. The customer may be an automatic responder.")
        return false
    }

    mutating func replaceRoutedBody(with body: JSONValue) { pending[0] = pending[0].replacingRoutedBody(with: body) }

    mutating func completeEffect() {
        let done = pending.removeFirst()
        if done.isMessage { repeatable = done }
        if done.isMessage { phase?.unanswered += 1 }
        sequence = sequence + 1
        isAttempted = false
    }

    /// Starts to wait, once the prompt is posted.
    mutating func wait(until time: Date, now: Date) {
        waitingSince = now
        deadline = time
        if flow.isWithBot {
            question = prompt
        } else if question == nil {
            question = prompt
            consumed = max(consumed, prompt)
        }
    }

    /// Drops the pending effects and sends the conversation to its fallback queue.
    mutating func fail(_ reason: String) {
        pending = [.fallBack]
        error = reason
    }

    /// Drops the pending effects and ends a run in a phase, which is no failure.
    mutating func stop(_ reason: String) {
        pending = [.end]
        path.note(reason)
    }

    /// Returns how the run ended, given the last state of its lease; nil if the conversation has a newer one, or is
    /// gone.
    func ending(lease: String?) -> FlowRun.State {
        switch (lease, pending.last) {
        case (_, .fallBack): .failed
        case ("expired", _): .expired
        case ("transferred", _), (nil, .transfer): .transferred
        case (_, .end): .completed
        default: .abandoned
        }
    }

    private mutating func adopt(_ turn: FlowProgram.Progress, of program: FlowProgram, now: Date) {
        state = StoredState(turn.state)
        deadline = nil
        for action in turn.actions {
            if case .entered(let place) = action { path.enter(place, at: now) }
            path.mark(action, of: program, at: now)
            switch action {
            case .entered:
                question = nil
                isEarly = nil
            case .left(let place, let exit): path.leave(place, by: exit)
            case .outcome(let name, let isSuccess):
                path.update {
                    $0.name = name
                    $0.success = isSuccess
                }
            case .survey(let name, let score):
                path.update {
                    $0.name = name
                    $0.score = score
                }
                choices?.didAnswer(name, score: score, now: now)
            case .warning(_, let text): path.add(note: text)
            case .say(let text, let choices): pending.append(.say(text: text, choices: choices))
            case .show(let message): pending.append(.show(message: message))
            case .startTimer(let seconds): pending.append(.timer(seconds: seconds))
            case .setAttributes(let changed): pending.append(.attributes(changed: changed))
            case .request(let request): pending.append(RunEffect(request))
            case .end: pending.append(.end)
            case .fail(_, let reason):
                path.note(reason)
                pending.append(.fallBack)
                error = RunPath.storable(reason)
            }
        }
    }
}
