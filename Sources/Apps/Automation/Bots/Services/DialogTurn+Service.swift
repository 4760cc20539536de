import FlowEngine
import Foundation
import JSONDocuments
import SaidValues
import TextAnalysis

/// The state of a dialog that a ``BotService`` conducts.
struct ServiceDialog: Codable, Sendable {
    let session: String
    var hasBegun = false
    var options: [ServiceReply.Option] = []
    /// The intent and the slot of the service's open question.
    var question: [String]?
    /// Whether the service's latest response asked for anything, also outside a task.
    var isAsking: Bool?
    /// Whether the answer to that question may be a sensitive value.
    var isSensitive: Bool?
    /// The number of the latest turn that went to the service.
    var sentTurn: Int?
    /// The time of that turn.
    var sentAt: Date?
    /// See ``ServiceReply/sessionValues``.
    var values: [String: String]?
}

/// A turn that a service conducts. The bot keeps the count of misses, the tasks and the ways out to the flow.
extension DialogTurn {
    private static let messageLimit = 10
    private static let messageLength = 4_000
    /// A shorter value is a part of too many other words and numbers to be masked in the service's messages.
    private static let shortestSecret = 3

    /// - Parameters:
    ///   - session: used if the dialog has none yet.
    ///   - number: the turn's number in the flow's run.
    ///   - memory: the pause after which the service may have forgotten the session.
    ///   - understanding: answers from articles what the service does not understand.
    mutating func run(
        session: String, number: Int?, zone: String, memory: TimeInterval, _ understanding: some Understanding,
        with send: (ServiceQuery) async throws -> ServiceReply
    ) async throws {
        readMessage()
        var state = dialog.service ?? ServiceDialog(session: session)
        try await forgetOutdatedArticles(understanding)
        defer {
            if reply.outcome != .question || dialog.question == .anythingElse { state.isSensitive = nil }
            reply.expectsSensitiveMessage = state.isSensitive == true
            dialog.service = state
            dialog.keep(articles: articles)
        }
        let option = request.message == nil ? nil : state.options.first { $0.label == text || says($0.label) }
        guard let input = input(choosing: option, isFirst: !state.hasBegun) else { return }
        // The service cannot take a turn back, so it gets the message only when the customer has finished.
        guard request.mayContinue != true || option != nil else { return reply.isPremature = true }
        var query = ServiceQuery(session: state.session, input: input, timeZone: zone)
        let mayBeForgotten = state.sentAt.map { context.now >= $0 + memory } ?? false
        if !state.hasBegun || mayBeForgotten {
            let known = request.slots.mapValues { SpokenMasking.masked($0, formats: formats) }
            query.values = known.merging(state.values ?? [:]) { _, own in own }
        }
        state.sentTurn = number
        state.sentAt = context.now
        let response = concealing(try await send(query))
        let question = response.awaitedSlot.map { [response.intent ?? "", $0] }
        let isUnknown = response.progress == .notUnderstood && !response.handsOver && !response.endsDialog
        let wasAsking = !dialog.open.isEmpty || (state.isAsking == true && dialog.question == .open)
        var isAnswered = false
        if isUnknown, mayBeForgotten, wasAsking {
            startAgain()
            isAnswered = true
        } else if isUnknown, dialog.open.isEmpty, !phrases.isSmallTalk(masked) {
            isAnswered = try await answer(masked, with: understanding, beating: nil)
        }
        if !isAnswered { try apply(response, repeatsQuestion: question != nil && question == state.question) }
        state.values = response.sessionValues
        state.isAsking = !isUnknown && response.asksQuestion
        state.isSensitive = asksForSensitiveValue(response)
        if case .event = input { result = nil }
        state.hasBegun = true
        state.question = question
        state.options = Self.options(of: response).filter { reply.choices.contains($0.label) }
        if let task, let intent = bot[intent: task.intent] { reply.saidDates = intent.saidDates(of: task) }
        reply.saidLanguage = context.language?.tag
    }

    /// Gives up the task that the service has forgotten. The customer's answer was no miss.
    private mutating func startAgain() {
        if !dialog.open.isEmpty { finishTask(isComplete: false, isCancelled: true) }
        result = .phrase
        dialog.misses = 0
        reply.messages = [bot.texts.startAgain ?? bot.texts.invalid]
        askOpenly()
    }

    /// Returns what to send to the service, or else takes the turn without it.
    private mutating func input(choosing option: ServiceReply.Option?, isFirst: Bool) -> ServiceQuery.Input? {
        let isAnswer = request.message != nil
        let isAtOwnQuestion = isAnswer && dialog.question == .anythingElse
        let said = SaidReader(text, in: context)
        let agrees: Bool? = saysYes || said.isPlainYes ? true : saysNo ? false : nil
        result = text.isEmpty ? nil : .phrase
        if !isAnswer { dialog.misses = 0 }
        if let option, !request.isEarly { return .text(option.value) }
        if phrases.requestsAgent(remark.text) {
            handOver(.requested)
        } else if isAnswer, !dialog.open.isEmpty, phrases.withholds(text) {
            handOver(.notUnderstood, .valueRefused)
        } else if masked.isEmpty || text.isEmpty, isAnswer {
            result = .unmatched
            if countMiss(.silence) { ask(dialog.said ?? [bot.texts.question], choices: dialog.choices) }
        } else if masked.isEmpty {
            if isFirst, let event = bot.dialogflow?.welcomeEvent { return .event(event) }
            offerHelp()
        } else if request.isEarly, agrees != nil || option != nil {
            // It would answer a question that the customer has not seen.
            result = nil
        } else if isAtOwnQuestion, agrees == false || phrases.isParting(remark.text) {
            reply.outcome = .done
        } else if isAtOwnQuestion, agrees == true {
            askOpenly()
        } else {
            return .text(isConcealed ? text : masked)
        }
        return nil
    }

    /// Dialogflow CX does not say which slot it asks for, so it may be any that has no value.
    private func asksForSensitiveValue(_ response: ServiceReply) -> Bool {
        let task = dialog.open.last
        let slots = (bot[intent: task?.intent]?.slots ?? bot.slots).filter(\.sensitive)
        if let name = response.awaitedSlot { return slots.contains { name.isSameName(as: $0.name) } }
        guard let task, bot.dialogflow?.edition == .cx || response.progress == .notUnderstood else { return false }
        return slots.contains { task.slots[$0.name] == nil }
    }

    /// Masks the sensitive values that the service repeats in its messages and quick replies.
    private func concealing(_ given: ServiceReply) -> ServiceReply {
        let names = bot.slots.filter(\.sensitive).map(\.name)
        guard !names.isEmpty else { return given }
        let sent = given.values.filter { value in
            value.value != .null && names.contains { value.name.isSameName(as: $0) }
        }
        let stored = (dialog.past + dialog.open).flatMap { task in names.compactMap { task.slots[$0] } }
        let refused = isConcealed && sent.allSatisfy { BotSlot.text(of: $0.value).isEmpty } ? [text] : []
        let secrets = (sent.map { BotSlot.text(of: $0.value) } + stored + refused).filter {
            $0.count >= Self.shortestSecret
        }
        .sorted { $0.count > $1.count }
        func conceal(_ text: String) -> String {
            secrets.reduce(Masking.masked(text, formats: formats)) {
                $0.replacingOccurrences(of: $1, with: Masking.placeholder, options: .caseInsensitive)
            }
        }
        var response = given
        response.messages = given.messages.map(conceal)
        response.options = given.options.map { .init(label: conceal($0.label), value: $0.value) }
        return response
    }

    private mutating func apply(_ response: ServiceReply, repeatsQuestion: Bool) throws {
        let messages = response.messages.map { Words.cleaned($0, limit: Self.messageLength) }.filter { !$0.isEmpty }
        var said = Array(messages.prefix(Self.messageLimit))
        let choices = Self.options(of: response).map(\.label)
        try updateTask(from: response)
        let task = dialog.open.last
        let awaited = bot[intent: task?.intent]?.slots.first { response.awaitedSlot?.isSameName(as: $0.name) == true }
        if said.isEmpty, let task, let awaited { said = [filled(awaited.prompt, task)] }
        let isMiss = response.progress == .notUnderstood || repeatsQuestion
        if isMiss { result = task == nil && !repeatsQuestion ? .unmatched : .invalid } else { dialog.misses = 0 }
        let isComplete = response.progress == .complete
        if task != nil, isComplete || response.progress == .cancelled || response.handsOver || response.endsDialog {
            finishTask(isComplete: isComplete, isCancelled: response.progress == .cancelled)
        }
        if isComplete, let task, request.tasks.contains(task.intent), !response.handsOver {
            reply.messages = said
            reply.outcome = .task
        } else if response.handsOver || (isComplete && said.isEmpty && !response.endsDialog) {
            // Without a path or a message, nothing has carried the intent out.
            handOver(.intent)
            if !said.isEmpty { reply.messages = said }
        } else if response.progress == .failed {
            reply.messages = said
            handOver(.notUnderstood, .invalidAnswer)
        } else if response.endsDialog || (result == .unmatched && request.message != nil && phrases.isParting(text)) {
            reply.messages = response.endsDialog ? said : []
            reply.outcome = .done
        } else if result == .unmatched, request.message == nil, phrases.isSmallTalk(masked) {
            result = .phrase
            offerHelp()
        } else if isMiss {
            // A message that the bot has not asked for costs no retry.
            let isFree = request.message == nil || request.isEarly
            guard isFree || countMiss(result == .invalid ? .invalidAnswer : .noMatch) else { return }
            ask(said.isEmpty ? [bot.texts.notUnderstood] : said, choices: choices)
        } else if said.isEmpty || (response.isIdle && choices.isEmpty && said.last?.hasSuffix("?") == false) {
            reply.messages = said
            dialog.hasServed = dialog.hasServed || !phrases.isSmallTalk(masked)
            offerHelp()
        } else {
            ask(said, choices: choices)
        }
    }

    /// Takes over the intent and the values that the bot declares. The service's other intents are its own business.
    private mutating func updateTask(from response: ServiceReply) throws {
        guard response.progress != .notUnderstood else { return }
        let named = response.intent.flatMap { name in
            bot.intents.first { $0.id.isSameName(as: name) }
                ?? bot.intents.first { $0.label?.isSameName(as: name) == true }
        }
        // In CX, the intents of answers such as "yes" occur within a task. Elsewhere an intent replaces the last.
        let isReplaced = named != nil || (response.intent != nil && bot.dialogflow?.edition != .cx)
        if isReplaced, let open = dialog.open.last, open.intent != named?.id {
            finishTask(isComplete: false, isCancelled: true)
        }
        result = dialog.open.isEmpty ? .answer : .slot
        if let named, dialog.open.isEmpty {
            let confidence = response.confidence.flatMap { (0...1).contains($0) ? $0 : nil }
            dialog.open.append(Dialog.Task(intent: named.id, confidence: confidence))
            guess = dialog.open.last
            result = .intent
        }
        guard let intent = bot[intent: dialog.open.last?.intent] else { return }
        let index = dialog.open.count - 1
        for slot in intent.slots {
            let given = response.values.first { $0.name.isSameName(as: slot.name) }?.value ?? .null
            let isEmpty = given == .null || given == "" || given == []
            // CX can have dropped the parameters with the end of its session.
            if isEmpty, response.endsDialog { continue }
            let value = isEmpty ? nil : slot.stored(given, in: context)
            guard isEmpty || value != nil || response.progress != .complete else {
                throw ServiceClient.Failure(
                    detail:
                        "The service's value for the slot \(slot.name) does not fit its type, \(slot.type.rawValue).")
            }
            dialog.open[index].slots[slot.name] = value
        }
    }

    private mutating func finishTask(isComplete: Bool, isCancelled: Bool) {
        var task = dialog.open.removeLast()
        task.isComplete = isComplete
        task.isCancelled = isCancelled ? true : nil
        dialog.past = dialog.past.suffix(Dialog.historyLimit - 1) + [task]
        dialog.hasServed = true
    }

    /// Returns false, after handing over, if no retry is left.
    private mutating func countMiss(_ cause: HandOverCause) -> Bool {
        dialog.misses += 1
        if dialog.misses > bot.retries { handOver(.notUnderstood, cause) }
        return dialog.misses <= bot.retries
    }

    private mutating func offerHelp() {
        if dialog.hasServed, dialog.open.isEmpty { resume() } else { askOpenly() }
    }

    private mutating func ask(_ messages: [String], choices: [String]) {
        reply.messages = messages.dropLast()
        ask(.open, messages.last ?? bot.texts.question, choices: choices)
        dialog.said = messages
    }

    private static func options(of response: ServiceReply) -> [ServiceReply.Option] {
        var labels: Set<String> = []
        let fitted: [ServiceReply.Option] = response.options.map {
            let label = Words.cleaned(
                $0.label.split(whereSeparator: \.isNewline).joined(separator: " "), limit: choiceLength)
            return .init(label: label, value: Words.cleaned($0.value, limit: messageLength))
        }
        return Array(
            fitted.filter { !$0.label.isEmpty && labels.insert($0.label.lowercased()).inserted }.prefix(choiceLimit))
    }
}
