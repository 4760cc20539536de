import FlowEngine
import SaidValues
import TextAnalysis

/// New requests: starting a task, answering from an article, and asking back.
extension DialogTurn {
    /// An intent interrupts a task only with this confidence.
    private static let digressionThreshold = 0.75
    /// With less confidence, an article with a higher score is preferred to the intent.
    private static let sureConfidence = 0.8
    /// The classifier gives unfamiliar words a low confidence, even if they point to only one intent.
    private static let classifierNearShare = 0.25
    private static let offerLimit = 4
    private static let referringWords: Set = ["it", "that", "this", "them", "those", "these", "same"]

    /// The intents that the message may have meant.
    var likelyTasks: [Dialog.Task] {
        let share = bot.recognition == .engine ? Self.nearShare : Self.classifierNearShare
        let near = [guess, rival].compactMap(\.self).filter {
            rival != nil || $0.confidence ?? 0 >= bot.threshold * share
        }
        guard near.isEmpty, Refusal(masked, in: context) == nil else { return near }
        // An order number by itself is about one of the tasks that need it.
        let said = SaidReader(masked, in: context)
        let needing = bot.intents.filter {
            $0.slots.contains { $0.type == .pattern && Reading(said.mentions($0.kind, isAsked: false)).value != nil }
        }
        return needing.count <= Self.offerLimit ? needing.map { Dialog.Task(intent: $0.id) } : []
    }

    /// Starts the task that a masked message asks for, or answers its question. Returns false if it can do neither.
    /// - Parameter replaces: whether another task ends the present one instead of interrupting it.
    mutating func serve(
        _ message: String, with understanding: some Understanding, searches: Bool = true, replaces: Bool = false
    ) async throws -> Bool {
        let labelled =
            bot[intent: chosenIntent]
            ?? bot.intents.first {
                ($0.label ?? (dialog.choices.contains(text) ? $0.examples.first : nil)).map(says) == true
            }
        guard labelled != nil || !Words.of(message).isEmpty else { return false }
        var found = Recognized(guess: labelled.map { Dialog.Task(intent: $0.id, confidence: 1) })
        if labelled == nil { found = try await understanding.recognize(message, for: bot, in: dialog, context) }
        let followUp = FollowUp(message, after: dialog.topic)
        // The classifier knows nothing of what "that" is.
        if labelled == nil, followUp?.isBare == true, bot.recognition != .engine, found.guess?.confidence != nil {
            found = Recognized()
        }
        if labelled == nil, isRisky(found.guess, in: message) || mayBeRefused(found.guess, in: message) {
            found.isDoubtful = true
        }
        guess = found.guess
        rival = found.rival
        if let guess, let intent = bot[intent: guess.intent], isAccepted(found) {
            guard guess.intent != dialog.open.last?.intent else { return false }
            if let confidence = guess.confidence, confidence < Self.sureConfidence, searches,
                try await answer(message, with: understanding, beating: confidence)
            {
                return true
            }
            if replaces { drop() }
            let earlier =
                dialog.open.first { $0.intent == intent.id } ?? dialog.offer?.tasks.first { $0.intent == intent.id }
            start(task(for: intent, from: guess, continuing: earlier))
            return true
        }
        guard searches, followUp != nil || !phrases.isSmallTalk(message) else { return false }
        return try await answer(message, with: understanding, beating: nil)
    }

    /// Keeps the request in "yes, and I also want to return the boots" for after the present task.
    mutating func queueFurtherRequest(with understanding: some Understanding) async throws {
        guard dialog.open.count < Dialog.depthLimit, let link = masked.firstRange(of: /(?i)\b(and|also)\b/),
            case let rest = String(masked[link.upperBound...]), !phrases.isSmallTalk(rest)
        else { return }
        let found = try await understanding.recognize(rest, for: bot, in: dialog, context)
        guard let guess = found.guess, let intent = bot[intent: guess.intent], isAccepted(found),
            !dialog.open.contains(where: { $0.intent == intent.id })
        else { return }
        dialog.open.insert(task(for: intent, from: guess, continuing: nil), at: dialog.open.count - 1)
    }

    /// Whether a task would be carried out without a confirmation, for a request such as "cancel my newsletter".
    private func isRisky(_ guess: Dialog.Task?, in message: String) -> Bool {
        guard let confidence = guess?.confidence, confidence >= bot.threshold, bot.recognition != .engine,
            let intent = bot[intent: guess?.intent], intent.id != dialog.open.last?.intent, mayAct(intent),
            intent.confirms != false, !isConfirmed(intent)
        else { return false }
        let said = SaidReader(message, in: context)
        let values = intent.slots.flatMap { said.mentions($0.kind, isAsked: false) }.map(said.words)
        let words = values.reduce(Phrases.request(in: message)) { $0.replacing($1, with: " ") }
        return phrases.lexicon.isForeign(words, to: intent.examples, named: bot.title(of: intent))
    }

    /// Covers the languages in which ``Refusal`` cannot tell what a message refuses.
    private func mayBeRefused(_ guess: Dialog.Task?, in message: String) -> Bool {
        guard guess?.confidence != nil, bot.recognition != .engine, let intent = bot[intent: guess?.intent],
            phrases.read(message).contains(.refusal), Refusal(message, in: context) == nil
        else { return false }
        return !intent.examples.contains { phrases.read($0).contains(.refusal) }
    }

    func mayAct(_ intent: BotIntent) -> Bool { request.tasks.contains(intent.id) || !intent.slots.isEmpty }

    func isAccepted(_ found: Recognized) -> Bool {
        guard let guess = found.guess, !found.isDoubtful, found.rival == nil else { return false }
        let threshold = dialog.open.isEmpty ? bot.threshold : max(bot.threshold, Self.digressionThreshold)
        return guess.confidence ?? 1 >= threshold
    }

    mutating func answer(
        _ message: String, with understanding: some Understanding, beating rival: Double?
    ) async throws -> Bool {
        // An article about returns is no answer to "I don't want to return it".
        let refusal = Refusal(message, in: context).flatMap { Remark(message, phrases).isAsked(about: $0) ? nil : $0 }
        let query = refusal?.isOfAction == true ? refusal?.remainder : nil
        if let query, phrases.isSmallTalk(query) { return false }
        var asked = dialog
        // "Where do I find that?" is about the value that the bot has asked for.
        if let slot = awaitedSlot, dialog.topic?.article == nil, FollowUp(message, after: dialog.topic)?.isBare == false
        {
            let words = Words.of(Words.sentences(of: slot.prompt).first { $0.contains("?") } ?? slot.title)
            let subject = words.filter { !Words.filler.contains($0) }.joined(separator: " ")
            asked.topic = Dialog.Topic(question: "", subject: subject, article: nil)
        }
        return give(try await understanding.answer(to: query ?? message, beating: rival, in: asked))
    }

    /// Searches for a title or an earlier question, which is no follow-up.
    mutating func answerAgain(_ question: String, with understanding: some Understanding) async throws -> Bool {
        var fresh = dialog
        fresh.topic = nil
        return give(try await understanding.answer(to: question, beating: nil, in: fresh))
    }

    private mutating func give(_ answer: KnowledgeAnswer) -> Bool {
        articles = answer.articles
        nearTitles = answer.near
        hasRelatedArticle = answer.isRelated
        guard let text = answer.text else { return false }
        reply.messages.append(text)
        quotation = text
        result = .answer
        dialog.topic = answer.topic
        if let title = answer.topic?.article {
            dialog.cited = ((dialog.cited ?? []).filter { $0 != title } + [title]).suffix(Dialog.citationLimit)
        }
        dialog.misses = 0
        dialog.hasServed = true
        resume()
        return true
    }

    private mutating func start(_ task: Dialog.Task) {
        dialog.open.removeAll { $0.intent == task.intent }
        if dialog.open.count >= Dialog.depthLimit { close(isComplete: false) }
        dialog.open.append(task)
        dialog.question = .open
        dialog.offer = nil
        dialog.misses = 0
        dialog.topic = Dialog.Topic(question: "", subject: bot[intent: task.intent]?.title ?? "", article: nil)
        fill([:])
        result = .intent
    }

    /// Returns a task with the values of the flow, the message, and the earlier turns that it refers to.
    private func task(for intent: BotIntent, from guess: Dialog.Task, continuing earlier: Dialog.Task?) -> Dialog.Task {
        var task = earlier ?? Dialog.Task(intent: intent.id, confidence: guess.confidence)
        for slot in intent.slots where task.slots[slot.name] == nil && task.candidates?[slot.name] == nil {
            guard let given = request.slots[slot.name] else { continue }
            let known = slot.sensitive ? given : SpokenMasking.masked(given, formats: formats)
            task.apply([slot.name: SlotReader.reading(ofGiven: known, for: slot, in: context)])
        }
        // An example that was offered as a choice has values that are not the customer's.
        guard intent.label != nil || !dialog.choices.contains(text) else { return task }
        let reader = SlotReader(text, masked: masked, in: context)
        // A model can tell which of several values is meant, but not overrule the only one.
        let quoted = quote?.codes(for: intent).filter { task.slots[$0.key] == nil } ?? [:]
        let own = reader.readings(for: intent, filled: task.slots).merging(quoted) { own, _ in own }
        task.apply(own.merging(checked(guess, by: reader)) { $0.value == nil ? $1 : $0 })
        for slot in intent.slots where task.slots[slot.name] == nil && task.candidates?[slot.name] == nil {
            if let value = remembered(for: slot, guess) { task.apply([slot.name: .ambiguous([value])]) }
        }
        return task
    }

    /// Returns the earlier value that "return it" may mean. The customer has to confirm it.
    private func remembered(for slot: BotSlot, _ guess: Dialog.Task) -> String? {
        guard !slot.sensitive, slot.type != .yesNo else { return nil }
        if let proposed = guess.candidates?[slot.name]?.first {
            return SlotReader.reading(ofGiven: proposed, for: slot, in: context).value
        }
        let words = Words.of(masked)
        guard slot.type == .pattern ? !Self.referringWords.isDisjoint(with: words) : words.contains("same"),
            !words.contains("other"), !words.contains("another"),
            let value = (dialog.past + dialog.open).compactMap({ $0.slots[slot.name] }).last
        else { return nil }
        return SlotReader.reading(ofGiven: value, for: slot, in: context).value
    }

    /// Says that the message was not understood, or offers what it may have meant.
    mutating func admit() {
        let tasks = likelyTasks.compactMap { guess in
            bot[intent: guess.intent].map { task(for: $0, from: guess, continuing: nil) }
        }
        let articles = nearTitles.prefix(max(hasRelatedArticle ? 1 : 0, 2 - tasks.count))
        guard !offer(tasks, articles: Array(articles)) else { return }
        let isQuestion = FollowUp(masked, after: dialog.topic) != nil || !phrases.isSmallTalk(masked)
        let searched = !bot.knowledgeBases.isEmpty && isQuestion && !(dialog.offer != nil && remark.rejectsChoices)
        askOpenly(searched ? bot.texts.unknown : bot.texts.notUnderstood)
    }

    /// Returns false if there is nothing to offer.
    mutating func offer(_ tasks: [Dialog.Task], articles: [String] = []) -> Bool {
        var offer = Dialog.Offer()
        func adds(_ name: String) -> Bool {
            guard name.unicodeScalars.count <= Self.choiceLength, !offer.names.contains(name) else { return false }
            offer.names.append(name)
            return true
        }
        for task in tasks {
            guard let intent = bot[intent: task.intent] else { continue }
            if intent.label.map(adds) ?? (intent.examples.contains(where: adds) || adds(bot.title(of: intent))) {
                offer.tasks.append(task)
            }
        }
        for title in articles where (nearTitles.contains(title) || !outdatedTitles.contains(title)) && adds(title) {
            offer.articles.append(title)
        }
        guard !offer.names.isEmpty else { return false }
        let other = bot.texts.somethingElse.flatMap { offer.names.contains($0) ? nil : [$0] } ?? []
        ask(.open, bot.texts.nearMiss, choices: offer.names + other)
        dialog.offer = offer
        if offer.tasks.count > 1 { result = .askedBack }
        return true
    }

    /// Reads the reply to an offer. Returns false for a message that is a new request.
    mutating func choose(with understanding: some Understanding) async throws -> Bool {
        guard let offer = dialog.offer, !request.isEarly else { return false }
        if remark.choosesBoth, offer.tasks.count == 2 {
            dialog.open = [offer.tasks[1]]
            return try await take(0, of: offer, with: understanding)
        }
        if let index = position(in: offer) { return try await take(index, of: offer, with: understanding) }
        let said = SaidReader(text, in: context)
        if remark.rejectsChoices || saysNo || dialog.choices.contains(where: says)
            || (remark.length == 1 && said.agreement == false)
        {
            miss(.choicesRejected)
            // "No" is no sentence to assign to an intent.
            result = .phrase
            return true
        }
        guard said.isPlainYes || saysYes else { return false }
        if offer.names.count == 1 { return try await take(0, of: offer, with: understanding) }
        // The choices are repeated once.
        dialog.misses += 1
        if dialog.misses > bot.retries + 1 || !self.offer(offer.tasks, articles: offer.articles) {
            handOver(.notUnderstood, .noMatch)
        }
        result = .phrase
        return true
    }

    /// Returns the choice that the message names, whole or by some of its words.
    private func position(in offer: Dialog.Offer) -> Int? {
        if let index = offer.names.firstIndex(where: says) { return index }
        let roots = Set(phrases.lexicon.roots(of: text)).subtracting(["one"])
        let isNegated =
            !Set(Words.of(text)).isDisjoint(with: ["not", "no", "t", "dont"]) || phrases.read(text).contains(.contrast)
        guard !roots.isEmpty, !isNegated else { return nil }
        let named = offer.names.indices.filter { index in
            let own = phrases.lexicon.roots(of: offer.names[index])
            return roots.allSatisfy(own.contains)
        }
        return named.count == 1 ? named[0] : nil
    }

    private mutating func take(
        _ index: Int, of offer: Dialog.Offer, with understanding: some Understanding
    ) async throws -> Bool {
        guard index < offer.tasks.count else {
            if try await !answerAgain(offer.names[index], with: understanding) { miss() }
            return true
        }
        start(offer.tasks[index])
        return true
    }
}
