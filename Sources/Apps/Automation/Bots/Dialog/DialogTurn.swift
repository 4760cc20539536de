import FlowEngine
import Foundation
import JSONDocuments
import SaidValues
import TextAnalysis

/// One turn of a bot. Its result depends only on the arguments and on what the ``Understanding`` returns.
package struct DialogTurn {
    static let choiceLimit = 10
    static let choiceLength = 80
    /// Intents and articles with less than this share of the threshold are not considered.
    static let nearShare = 0.55
    /// Further requests to wait or to repeat count as misses.
    private static let pauseLimit = 3

    let bot: Bot
    /// Whether a task was open before this turn.
    let continuesTask: Bool
    let request: BotRequest
    let phrases: Phrasebook
    private(set) var context: SaidContext
    package internal(set) var dialog: Dialog
    package internal(set) var reply = BotReply()
    package internal(set) var result: Result?
    package internal(set) var reason: Reason?
    package internal(set) var cause: HandOverCause?
    /// The message without its sensitive parts.
    package internal(set) var masked = ""
    /// The value of ``HoursText/variable``.
    var openingHours: String?
    /// The likeliest intent, even below the threshold.
    var guess: Dialog.Task?
    /// A second intent that is about as likely.
    var rival: Dialog.Task?
    private(set) var text = ""
    private(set) var remark = Remark("")
    /// The intent of the card's button that the message chooses.
    private(set) var chosenIntent: String?
    var nearTitles: [String] = []
    /// Whether the first of those is offered even beside several intents.
    var hasRelatedArticle = false
    /// The message of this turn that quotes an article.
    var quotation: String?
    /// The articles of this turn's answer or offer.
    var articles: [Dialog.Article] = []
    /// The titles of the remembered articles that have since been changed, withdrawn or made internal.
    private(set) var outdatedTitles: [String] = []

    /// - Parameter bot: in the customer's language.
    package init(_ bot: Bot, dialog: Dialog, request: BotRequest, context: SaidContext, phrases: Phrasebook) {
        self.phrases = phrases
        self.bot = bot
        self.dialog = dialog
        continuesTask = !dialog.open.isEmpty
        self.request = request
        self.context = context
        // The bot can have been edited since the last turn.
        self.dialog.open.removeAll { bot[intent: $0.intent] == nil }
        if dialog.offer?.tasks.contains(where: { bot[intent: $0.intent] == nil }) == true { self.dialog.offer = nil }
    }

    /// The task that the flow is to carry out, or the one that an agent takes over.
    package var task: Dialog.Task? {
        reply.outcome == .task || reason == .intent ? dialog.past.last : dialog.open.last ?? dialog.past.last
    }

    var formats: [String] { Array(Set(bot.sensitiveFormats + request.formats)) }

    var quote: QuoteReader? { QuoteReader(request.quoted, answeredBy: text, formats: formats, in: context) }

    var awaitedSlot: BotSlot? {
        guard case .slot(let name) = dialog.question else { return nil }
        return bot[intent: dialog.open.last?.intent]?.slots.first { $0.name == name }
    }

    /// Whether the message answers the question for a sensitive slot.
    var isConcealed: Bool {
        request.message != nil && (awaitedSlot?.sensitive == true || dialog.service?.isSensitive == true)
    }

    /// Whether a yes to the open question can make the bot act. A service asks that once it has all values.
    var asksForConsent: Bool {
        guard let task = dialog.open.last else { return false }
        guard bot.service == nil else { return bot[intent: task.intent]?.slots.allSatisfy(task.isSettled) ?? true }
        return dialog.question == .confirmation ? dialog.isCorrecting != true : awaitedSlot?.type == .yesNo
    }

    /// The candidates that the open question names. An early message cannot refer to them.
    var offered: [String] {
        request.isEarly ? [] : awaitedSlot.flatMap { dialog.open.last?.candidates?[$0.name] } ?? []
    }

    mutating func readMessage() {
        context.question = awaitedSlot?.prompt ?? ""
        // One character more shows the reader that the message is too long.
        text = Words.cleaned(request.message ?? request.unprompted ?? "", limit: SaidReader.lengthLimit + 1)
        if request.message != nil, offered.isEmpty { readChoice() }
        if awaitedSlot.map({ $0.type == .date && !$0.sensitive }) ?? bot.slots.contains(where: { $0.type == .date }),
            context.language?.tag == "en"
        {
            text = Remark.withCalendarSpelled(text)
        }
        remark = Remark(text, phrases)
        masked = isConcealed ? Masking.placeholder : SpokenMasking.masked(text, formats: formats)
    }

    package mutating func run(with understanding: some Understanding) async throws {
        readMessage()
        try await forgetOutdatedArticles(understanding)
        let isFreeText = awaitedSlot?.type == .text
        if phrases.requestsAgent(remark.text) {
            result = .phrase
            handOver(.requested)
        } else if request.message == nil {
            try await enter(understanding)
        } else if try await !pause(understanding) {
            try await respond(understanding)
        }
        if let task, let intent = bot[intent: task.intent] { reply.saidDates = intent.saidDates(of: task) }
        reply.saidLanguage = context.language?.tag
        let isUnusable = result == .unmatched || result == .invalid || result == .askedBack
        reply.isPremature = request.mayContinue == true && (isUnusable || (isFreeText && Fragments.mayContinue(text)))
        remember()
        dialog.keep(articles: articles)
    }

    mutating func forgetOutdatedArticles(_ understanding: some Understanding) async throws {
        for article in dialog.articles ?? [] where try await !understanding.isCurrent(article) {
            outdatedTitles.append(article.title)
        }
        dialog.forget(titles: outdatedTitles)
    }

    var saysYes: Bool { says(bot.texts.yes) || phrases.agreement(in: text) == true }
    var saysNo: Bool { says(bot.texts.no) || phrases.agreement(in: text) == false }

    func says(_ choice: String) -> Bool { Words.key(of: text) == Words.key(of: choice) }

    mutating func fail() {
        reply.outcome = .failure
        reply.messages = [bot.texts.failure]
        reason = .failure
    }

    private mutating func readChoice() {
        guard let button = dialog.cards?.button(in: text, context) else { return text = choiceByPosition() ?? text }
        text = awaitedSlot == nil ? button.name : button.value
        if awaitedSlot == nil { chosenIntent = button.value }
    }

    /// Reads "2", and for choices other than yes and no also "the second one".
    private func choiceByPosition() -> String? {
        guard !dialog.choices.isEmpty, text.count <= Self.choiceLength, !dialog.choices.contains(where: says) else {
            return nil
        }
        let said = SaidReader(text, in: context)
        let isNamed = awaitedSlot.map { !said.mentions($0.kind, isAsked: true).isEmpty } ?? false
        guard Int(text) != nil || (!isNamed && dialog.choices != [bot.texts.yes, bot.texts.no]) else { return nil }
        // "The last one" is not the choice that rejects the others.
        return said.position(among: Int(text) == nil ? dialog.offer?.names ?? dialog.choices : dialog.choices).value
    }

    /// An article's text stays out of the lines, so that instructions in it never reach the choice of an intent.
    private mutating func remember() {
        guard bot.converses else { return }
        let cited = "(answers from the article \"\(dialog.topic?.article ?? "")\")"
        let said = reply.messages.map { $0 == quotation ? cited : SpokenMasking.masked($0, formats: formats) }
        dialog.remember(masked, reply: said.joined(separator: " "))
    }

    /// A message that the bot has not asked for is used if possible, and otherwise costs no retry.
    private mutating func enter(_ understanding: some Understanding) async throws {
        dialog.question = .open
        dialog.offer = nil
        dialog.misses = 0
        if dialog.open.isEmpty, !phrases.isSmallTalk(Remark(masked, phrases).text) {
            if try await serve(masked, with: understanding) { return }
            result = .unmatched
            if !remark.isPreamble { return admit() }
        }
        resume()
    }

    /// Waits, or repeats the question, if the customer asks for that.
    private mutating func pause(_ understanding: some Understanding) async throws -> Bool {
        let pauses = dialog.pauses ?? 0
        dialog.pauses = nil
        let isAcknowledgement =
            remark.isThanks && offered.isEmpty && awaitedSlot.map { ![.text, .yesNo, .list].contains($0.type) } == true
        guard remark.isPause || remark.asksToRepeat || isAcknowledgement, !request.isEarly,
            !dialog.choices.contains(where: says)
        else {
            return false
        }
        dialog.pauses = pauses + 1
        guard pauses < Self.pauseLimit else { return false }
        result = .phrase
        if remark.isPause, let waiting = bot.texts.waiting {
            reply.messages = [waiting]
            reply.expectsSensitiveMessage = awaitedSlot?.sensitive == true
        } else if !dialog.open.isEmpty {
            advance()
            return true
        } else if hasOutdatedChoice || (dialog.said == nil && !outdatedTitles.isEmpty) {
            try await repeatWithCurrentArticles(understanding)
            return true
        } else {
            reply.messages = dialog.said ?? [bot.texts.question]
        }
        reply.choices = dialog.cards == nil && !hasOutdatedChoice ? dialog.choices : []
        return true
    }

    private var hasOutdatedChoice: Bool { dialog.offer?.articles.contains(where: outdatedTitles.contains) == true }

    private mutating func repeatWithCurrentArticles(_ understanding: some Understanding) async throws {
        if let earlier = dialog.offer {
            if offer(earlier.tasks, articles: earlier.articles) { return }
        } else if let topic = dialog.topic, topic.article != nil {
            if try await answerAgain(topic.question, with: understanding) { return }
        }
        askOpenly(bot.texts.unknown)
    }

    private mutating func respond(_ understanding: some Understanding) async throws {
        result = .phrase
        if let task = dialog.open.last, let intent = bot[intent: task.intent] {
            return try await respond(in: task, of: intent, understanding)
        }
        if try await choose(with: understanding) { return }
        if remark.rejectsAnswer, dialog.topic?.article != nil { return handOver(.notUnderstood, .answerRejected) }
        // The bot has asked for other words.
        if remark.isBareNo, dialog.misses > 0, !request.isEarly { return handOver(.notUnderstood, .noMatch) }
        let agreement = SaidReader(text, in: context)
        let isShortNo = dialog.question == .anythingElse && remark.length == 1 && agreement.agreement == false
        let isParting = (phrases.isParting(remark.text) && !remark.startsAsQuestion) || saysNo || isShortNo
        let isYes = (!isParting && agreement.isPlainYes) || phrases.isYes(text) || saysYes
        if phrases.isGreeting(remark.text) || (isYes && dialog.question == .anythingElse) { return askOpenly() }
        if isParting, chosenIntent == nil { return reply.outcome = .done }
        if try await serve(masked, with: understanding) || revisit() { return }
        if remark.isPreamble, !phrases.isSmallTalk(text), dialog.question == .anythingElse { return askOpenly() }
        miss()
    }

    /// Returns to an interrupted task, or asks for the next request.
    mutating func resume() {
        if !dialog.open.isEmpty {
            reply.messages.append(bot.texts.resume)
            advance()
        } else if dialog.hasServed {
            ask(.anythingElse, bot.texts.anythingElse, choices: [bot.texts.yes, bot.texts.no])
        } else {
            askOpenly()
        }
    }

    mutating func miss(_ given: HandOverCause? = nil) {
        guard !request.isEarly else {
            // The customer has not seen the open question yet, so it stays open.
            result = nil
            reply.expectsSensitiveMessage = awaitedSlot?.sensitive == true
            return
        }
        result = dialog.open.isEmpty ? .unmatched : .invalid
        // The first question about two likely intents costs no retry.
        if rival == nil || dialog.offer != nil || !dialog.open.isEmpty { dialog.misses += 1 }
        guard dialog.misses <= bot.retries else {
            let usual: HandOverCause =
                dialog.open.isEmpty ? .noMatch : awaitedSlot == nil ? .notConfirmed : .invalidAnswer
            return handOver(.notUnderstood, given ?? (text.isEmpty ? .silence : usual))
        }
        guard !dialog.open.isEmpty else { return admit() }
        let isAside = remark.isQuestion && remark.length > 3
        reply.messages.append((isAside ? bot.texts.noAnswer : nil) ?? bot.texts.invalid)
        advance()
    }

    mutating func askOpenly(_ text: String? = nil) {
        let labels = bot.intents.compactMap(\.label).prefix(Self.choiceLimit)
        ask(.open, text ?? request.question ?? bot.texts.question, choices: Array(labels))
    }

    mutating func ask(_ question: Dialog.Question, _ text: String, choices: [String]) {
        reply.messages.append(text)
        dialog.question = question
        dialog.choices = choices
        dialog.cards = nil
        dialog.offer = nil
        dialog.isCorrecting = nil
        dialog.said = dialog.open.isEmpty ? reply.messages : nil
        reply.choices = choices
    }

    mutating func handOver(_ reason: Reason, _ cause: HandOverCause? = nil) {
        reply.messages.append(bot.texts.handOver)
        reply.outcome = .agent
        self.reason = reason
        self.cause = cause
    }
}
