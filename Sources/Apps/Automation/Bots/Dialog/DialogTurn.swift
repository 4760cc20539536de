import Expressions
import FlowEngine
import Foundation
import JSONDocuments
import TextAnalysis

/// The sources of meaning for a message. They get it masked.
package protocol Understanding: Sendable {
    /// Returns the likeliest intent, however low its confidence. The slots' values are not checked yet.
    func intent(of text: String, in dialog: Dialog) async throws -> Dialog.Task?
    /// - Parameter rival: the confidence of an intent, which an article's score must exceed.
    func answer(to text: String, beating rival: Double?) async throws -> KnowledgeAnswer
}

package struct KnowledgeAnswer {
    /// With its source. Nil if no article has the answer.
    var text: String?
    /// The titles of articles that nearly matched.
    var near: [String] = []

    package init(text: String? = nil, near: [String] = []) {
        self.text = text
        self.near = near
    }
}

/// One turn of a bot. Its result depends only on the arguments and on what the ``Understanding`` returns.
package struct DialogTurn {
    /// What the bot made of the customer's message.
    package enum Result: String {
        case intent, answer, slot, phrase, invalid, unmatched
    }

    /// Why the bot gave the conversation up.
    package enum Reason: String {
        case requested, notUnderstood, intent, failure
    }

    private static let messageLimit = 4_000
    /// An intent interrupts a task only with this confidence.
    private static let digressionThreshold = 0.75
    /// With less confidence, an article with a higher score is preferred to the intent.
    private static let sureConfidence = 0.8
    private static let choiceLimit = 10
    private static let choiceLength = 80
    /// An intent or an article with this share of the threshold is offered as a choice.
    static let nearShare = 0.55

    let bot: Bot
    private let request: BotRequest
    private let now: Date
    package private(set) var dialog: Dialog
    package private(set) var reply = BotReply()
    package private(set) var result: Result?
    package private(set) var reason: Reason?
    /// The message without its sensitive parts.
    package private(set) var masked = ""
    /// The likeliest intent, even below the threshold.
    private(set) var guess: Dialog.Task?
    private var text = ""
    private var nearTitles: [String] = []

    package init(_ bot: Bot, dialog: Dialog, request: BotRequest, now: Date) {
        self.bot = bot
        self.dialog = dialog
        self.request = request
        self.now = now
        // The bot can have been edited since the last turn.
        self.dialog.open.removeAll { bot[intent: $0.intent] == nil }
    }

    /// The task that the flow is to carry out, or the one that an agent takes over.
    package var task: Dialog.Task? {
        reply.outcome == .task || reason == .intent ? dialog.past.last : dialog.open.last ?? dialog.past.last
    }

    private var formats: [String] { Array(Set(bot.sensitiveFormats + request.formats)) }

    private var awaitedSlot: BotSlot? {
        guard case .slot(let name) = dialog.question else { return nil }
        return bot[intent: dialog.open.last?.intent]?.slots.first { $0.name == name }
    }

    package mutating func run(with understanding: some Understanding) async throws {
        text = Words.cleaned(request.message ?? request.unprompted ?? "", limit: Self.messageLimit)
        if let number = Int(text), dialog.choices.indices.contains(number &- 1), !dialog.choices.contains(text),
            request.message != nil
        {
            text = dialog.choices[number - 1]
        }
        let isConcealed = request.message != nil && awaitedSlot?.sensitive == true
        masked = isConcealed ? Masking.placeholder : Masking.masked(text, formats: formats)
        if Phrases.requestsAgent(text) {
            result = .phrase
            handOver(.requested)
        } else if request.message != nil {
            try await respond(understanding)
        } else {
            try await enter(understanding)
        }
    }

    mutating func fail() {
        reply.outcome = .failure
        reply.messages = [bot.texts.failure]
        reason = .failure
    }

    /// A message that the bot has not asked for is used if possible, and otherwise costs no retry.
    private mutating func enter(_ understanding: some Understanding) async throws {
        dialog.question = .open
        dialog.misses = 0
        if dialog.open.isEmpty, !Phrases.isSmallTalk(masked) {
            if try await serve(understanding) { return }
            result = .unmatched
        }
        resume()
    }

    private mutating func respond(_ understanding: some Understanding) async throws {
        result = .phrase
        guard let task = dialog.open.last, let intent = bot[intent: task.intent] else {
            let isYes = Phrases.isYes(text) || says(bot.texts.yes)
            if Phrases.isGreeting(text) || (isYes && dialog.question == .anythingElse) { return askOpenly() }
            if Phrases.isParting(text) || says(bot.texts.no) { return reply.outcome = .done }
            if try await !serve(understanding) { miss() }
            return
        }
        let slot = awaitedSlot
        let agrees: Bool? = says(bot.texts.yes) ? true : says(bot.texts.no) ? false : Phrases.agrees(text)
        if Phrases.isParting(text), Words.of(text).contains(where: { $0.hasSuffix("bye") }), agrees != true {
            reply.messages.append(bot.texts.cancelled)
            while !dialog.open.isEmpty { close(isComplete: false) }
            return reply.outcome = .done
        }
        // "Cancel it", at the question whether to cancel an order, could mean either.
        if Phrases.isCancellation(text), slot != nil || !Words.of(text).contains("cancel") { return cancel() }
        if slot != nil, slot?.type != .yesNo, Phrases.isAtALoss(text) { return handOver(.notUnderstood) }
        var found = values(for: intent, task, asked: slot, agrees: agrees)
        let isBrief = Words.of(text).count <= 3 && !text.contains("?")
        if let slot {
            if found[slot.name] != nil, slot.sensitive || isBrief { return fill(found) }
        } else if found.contains(where: { task.slots[$0.key] != $0.value }) {
            // A correction, as in "no, to Rome".
            return fill(found)
        } else if let agrees, !request.isEarly {
            return agrees ? complete() : cancel()
        }
        let isQuestion = text.contains("?") || (found.isEmpty && Words.roots(of: masked).count > 2)
        if slot?.sensitive != true, !isBrief || slot == nil || found.isEmpty,
            try await serve(understanding, searches: isQuestion)
        {
            return
        }
        if let guess, guess.intent == task.intent { found.merge(checked(guess)) { own, _ in own } }
        if found.contains(where: { task.slots[$0.key] != $0.value }) { fill(found) } else { miss() }
    }

    private func says(_ choice: String) -> Bool { Words.key(of: text) == Words.key(of: choice) }

    private func values(
        for intent: BotIntent, _ task: Dialog.Task, asked slot: BotSlot?, agrees: Bool?
    ) -> [String: String] {
        let filled = slot == nil ? [] : Set(task.slots.keys)
        var found = reader(of: text, isConcealed: slot?.sensitive == true).values(
            for: intent, asked: slot, filled: filled)
        guard let slot else { return found }
        if slot.type == .yesNo { found[slot.name] = agrees.map { "\($0)" } }
        if request.isEarly, slot.type == .text || slot.type == .yesNo {
            found[slot.name] = nil
        } else if found[slot.name] == nil, [.number, .amount, .date, .pattern].contains(slot.type) {
            // The answer can happen to have the format of a sensitive slot, as an amount has that of a PIN.
            found[slot.name] = SlotReader(text, masked: Masking.masked(text), now: now).answer(for: slot)
        }
        return found
    }

    private mutating func cancel() {
        close(isComplete: false)
        reply.messages.append(bot.texts.cancelled)
        resume()
    }

    /// Starts the task that the message asks for, or answers its question. Returns false if it can do neither.
    private mutating func serve(_ understanding: some Understanding, searches: Bool = true) async throws -> Bool {
        let labelled = bot.intents.first { $0.label.map(Words.key) == Words.key(of: text) }
        guard labelled != nil || !Words.of(masked).isEmpty else { return false }
        guess = labelled.map { Dialog.Task(intent: $0.id, confidence: 1) }
        if guess == nil { guess = try await understanding.intent(of: Phrases.request(in: masked), in: dialog) }
        let threshold = dialog.open.isEmpty ? bot.threshold : max(bot.threshold, Self.digressionThreshold)
        if let guess, let intent = bot[intent: guess.intent], guess.confidence ?? 1 >= threshold {
            guard guess.intent != dialog.open.last?.intent else { return false }
            if let confidence = guess.confidence, confidence < Self.sureConfidence, searches,
                try await answer(understanding, beating: confidence)
            {
                return true
            }
            start(intent, from: guess)
            return true
        }
        guard searches, !Phrases.isSmallTalk(masked) else { return false }
        return try await answer(understanding, beating: nil)
    }

    private mutating func answer(_ understanding: some Understanding, beating rival: Double?) async throws -> Bool {
        let answer = try await understanding.answer(to: masked, beating: rival)
        nearTitles = answer.near
        guard let text = answer.text else { return false }
        reply.messages.append(text)
        result = .answer
        dialog.misses = 0
        dialog.hasServed = true
        resume()
        return true
    }

    private mutating func start(_ intent: BotIntent, from guess: Dialog.Task) {
        let earlier = dialog.open.firstIndex { $0.intent == intent.id }.map { dialog.open.remove(at: $0) }
        if dialog.open.count >= Dialog.depthLimit { close(isComplete: false) }
        var task = earlier ?? Dialog.Task(intent: intent.id, confidence: guess.confidence)
        let known = checked(Dialog.Task(intent: intent.id, slots: request.slots))
        task.slots = [known, task.slots, checked(guess)].reduce([:]) { $0.merging($1) { $1 } }
        dialog.open.append(task)
        fill(reader(of: text).values(for: intent, asked: nil))
        result = .intent
    }

    private func reader(of text: String, isConcealed: Bool = false) -> SlotReader {
        SlotReader(text, masked: isConcealed ? "" : Masking.masked(text, formats: formats), now: now)
    }

    /// Returns those values from a flow, an engine or a model that fit their slots.
    private func checked(_ task: Dialog.Task) -> [String: String] {
        var values: [String: String] = [:]
        for slot in bot[intent: task.intent]?.slots ?? [] {
            values[slot.name] = task.slots[slot.name].flatMap { reader(of: $0).answer(for: slot) }
        }
        return values
    }

    private mutating func fill(_ values: [String: String]) {
        dialog.open[dialog.open.count - 1].slots.merge(values) { $1 }
        result = .slot
        dialog.misses = 0
        advance()
    }

    /// Asks the present task's next question, or completes it.
    private mutating func advance() {
        guard let task = dialog.open.last, let intent = bot[intent: task.intent] else { return }
        if let slot = intent.slots.first(where: { task.slots[$0.name] == nil }) {
            let choices = slot.type == .yesNo ? [bot.texts.yes, bot.texts.no] : slot.values.map(\.value)
            let isOffered = choices.count <= Self.choiceLimit && !slot.sensitive
            ask(.slot(name: slot.name), filled(slot.prompt, task), choices: isOffered ? choices : [])
            reply.expectsSensitiveMessage = slot.sensitive
        } else if let confirmation = intent.confirmation {
            ask(.confirmation, filled(confirmation, task), choices: [bot.texts.yes, bot.texts.no])
        } else {
            complete()
        }
    }

    private mutating func complete() {
        guard let task = dialog.open.last, let intent = bot[intent: task.intent] else { return }
        let hasPath = request.tasks.contains(intent.id)
        close(isComplete: true)
        guard hasPath || intent.reply != nil else { return handOver(.intent) }
        if let text = intent.reply { reply.messages.append(filled(text, task)) }
        if hasPath { reply.outcome = .task } else { resume() }
    }

    private mutating func close(isComplete: Bool) {
        var task = dialog.open.removeLast()
        task.isComplete = isComplete
        dialog.past = dialog.past.suffix(Dialog.historyLimit - 1) + [task]
        dialog.question = .open
        dialog.misses = 0
        dialog.hasServed = true
    }

    /// Returns to an interrupted task, or asks for the next request.
    private mutating func resume() {
        if !dialog.open.isEmpty {
            reply.messages.append(bot.texts.resume)
            advance()
        } else if dialog.hasServed {
            ask(.anythingElse, bot.texts.anythingElse, choices: [bot.texts.yes, bot.texts.no])
        } else {
            askOpenly()
        }
    }

    private mutating func miss() {
        guard !request.isEarly else {
            // The customer has not seen the open question yet, so it stays open.
            result = nil
            reply.expectsSensitiveMessage = awaitedSlot?.sensitive == true
            return
        }
        dialog.misses += 1
        result = dialog.open.isEmpty ? .unmatched : .invalid
        guard dialog.misses <= bot.retries else { return handOver(.notUnderstood) }
        guard dialog.open.isEmpty else {
            reply.messages.append(bot.texts.invalid)
            return advance()
        }
        let apology =
            bot.knowledgeBases.isEmpty || Phrases.isSmallTalk(masked) ? bot.texts.notUnderstood : bot.texts.unknown
        let intent = guess?.confidence ?? 0 >= bot.threshold * Self.nearShare ? bot[intent: guess?.intent] : nil
        var seen: Set<String> = []
        let near = ([intent?.label ?? intent?.examples.first].compactMap(\.self) + nearTitles).filter {
            $0.unicodeScalars.count <= Self.choiceLength && seen.insert($0).inserted
        }
        if near.isEmpty { askOpenly(apology) } else { ask(.open, bot.texts.nearMiss, choices: near) }
    }

    private mutating func askOpenly(_ text: String? = nil) {
        let labels = bot.intents.compactMap(\.label).prefix(Self.choiceLimit)
        ask(.open, text ?? request.question ?? bot.texts.question, choices: Array(labels))
    }

    private mutating func ask(_ question: Dialog.Question, _ text: String, choices: [String]) {
        reply.messages.append(text)
        dialog.question = question
        dialog.choices = choices
        reply.choices = choices
    }

    private mutating func handOver(_ reason: Reason) {
        reply.messages.append(bot.texts.handOver)
        reply.outcome = .agent
        self.reason = reason
    }

    private func filled(_ template: String, _ task: Dialog.Task) -> String {
        let scope = ExpressionScope(object: bot[intent: task.intent]?.values(of: task) ?? [:], now: now)
        return (try? TextTemplate(template).render(scope)) ?? template
    }
}
