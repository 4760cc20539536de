import FlowEngine
import SaidValues
import TextAnalysis

/// The questions of a task, and their answers.
extension DialogTurn {
    mutating func respond(in task: Dialog.Task, of intent: BotIntent, _ understanding: some Understanding) async throws
    {
        let slot = awaitedSlot
        let reader = SlotReader(text, masked: masked, in: context)
        let agrees: Bool? = saysYes ? true : saysNo ? false : reader.unmasked.agreement
        if phrases.isGoodbye(remark.text), agrees != true {
            reply.messages.append(bot.texts.cancelled)
            while !dialog.open.isEmpty { close(isComplete: false, isCancelled: true) }
            return reply.outcome = .done
        }
        var found = readings(of: reader, for: intent, task, agrees: agrees)
        if let slot, isWithheld(slot, found) { return goOn(without: slot, .valueRefused) }
        if agrees != true, try await correctText(in: task, of: intent, found: found, reader, understanding) { return }
        if try await changeMind(about: task, of: intent, found: found, reader, understanding) { return }
        guard let slot else { return try await confirm(task, of: intent, found: found, agrees, reader, understanding) }
        if slot.type != .yesNo, slot.type == .text || found[slot.name] == nil, phrases.isAtALoss(text) {
            return goOn(without: slot, .valueUnknown)
        }
        if isDeclined(slot, found) { return goOn(without: slot, .valueRefused) }
        let isBrief = remark.length <= 3 && !remark.hasQuestionMark
        if found[slot.name] != nil, slot.sensitive || isBrief || dialog.choices.contains(text) { return fill(found) }
        if found.isEmpty, !offered.isEmpty, agrees == false { return fill([slot.name: .nothing]) }
        if !slot.sensitive, !isBrief || found.isEmpty, try await digress(found, understanding) { return }
        if let guess, guess.intent == task.intent { found.merge(checked(guess, by: reader)) { own, _ in own } }
        if task.isChanged(by: found) { fill(found) } else { miss() }
    }

    /// Reads the reply to the confirmation, or to the question what to change.
    private mutating func confirm(
        _ task: Dialog.Task, of intent: BotIntent, found: SlotReader.Readings, _ agrees: Bool?, _ reader: SlotReader,
        _ understanding: some Understanding
    ) async throws {
        // A value, or "no", can be part of another request: "no, I want to track FW-23881".
        let isLong = remark.length > 4 && agrees != true
        if isLong, try await digress(found, understanding, replaces: agrees == false) { return }
        if task.isChanged(by: found) { return fill(found) }
        if dialog.isCorrecting == true, agrees == true || says("nothing") { return advance() }
        if let agrees, !request.isEarly {
            // "No, Monday" corrects something, even if it is not clear which of two dates.
            guard
                saysYes || saysNo
                    || reader.otherValues(than: task, of: intent, isAsked: false).isEmpty
            else { return miss() }
            guard agrees else { return decline(intent) }
            try await queueFurtherRequest(with: understanding)
            return complete()
        }
        if !isLong, try await digress(found, understanding) { return }
        let proposed = guess.flatMap { $0.intent == task.intent ? checked($0, by: reader) : nil } ?? [:]
        if task.isChanged(by: proposed) { fill(proposed) } else { miss() }
    }

    /// Serves another request in the middle of a task.
    private mutating func digress(
        _ found: SlotReader.Readings, _ understanding: some Understanding, replaces: Bool = false
    ) async throws -> Bool {
        let reader = SaidReader(masked, in: context)
        let slots =
            bot[intent: dialog.open.last?.intent]?.slots.filter { found[$0.name] != nil && $0.type != .text } ?? []
        func without(_ slots: [BotSlot]) -> String {
            let values = slots.flatMap { reader.mentions($0.kind, isAsked: false) }.map(reader.words)
            return values.reduce(masked) { $0.replacing($1, with: "") }
        }
        // "It is the other order, FW-23881" is no request, however much it resembles one to track an order.
        if !slots.isEmpty, bot.recognition == .examples, !remark.isQuestion, onlyNames(slots, in: without(slots)) {
            return false
        }
        let isOpenQuestion = remark.isQuestion && (found.isEmpty || remark.hasQuestionMark)
        let searches = isOpenQuestion || (found.isEmpty && phrases.lexicon.roots(of: masked).count > (replaces ? 1 : 2))
        return try await serve(
            masked, with: understanding, searches: searches, replaces: replaces || remark.replacesRequest)
    }

    private func readings(
        of reader: SlotReader, for intent: BotIntent, _ task: Dialog.Task, agrees: Bool?
    ) -> SlotReader.Readings {
        var found = reader.readings(for: intent, filled: task.slots, asked: awaitedSlot, offered: offered)
        guard let slot = awaitedSlot else {
            // "No, make it 300" needs no currency.
            let others =
                found.isEmpty && (reader.said.isCorrection || dialog.isCorrecting == true)
                ? reader.otherValues(than: task, of: intent, isAsked: true) : [:]
            return others.count == 1 ? others : found
        }
        if slot.type == .yesNo { found[slot.name] = agrees.map { .value("\($0)") } }
        if offered.count == 1, saysYes { found[slot.name] = .value(offered[0]) }
        if found.isEmpty { found[slot.name] = quote?.answer(for: slot) }
        if request.isEarly, slot.type == .text || slot.type == .yesNo { found[slot.name] = nil }
        if slot.type == .text, remark.questionsTheQuestion { found[slot.name] = nil }
        if slot.type == .text, !slot.sensitive, offered.isEmpty, !phrases.read(masked).rests(after: .revision).isEmpty {
            // "Sorry, I meant 400" is no answer to a question for a text.
            let others = reader.otherValues(than: task, of: intent, isAsked: true).filter { task.slots[$0.key] != nil }
            if others.count == 1 { return others }
        }
        // A bare number could be a failed answer to a question for digits.
        let takesDigits = slot.sensitive || slot.kind.isNumeric || [.text, .pattern, .phone].contains(slot.type)
        if found.isEmpty, !takesDigits, remark.revisesValue {
            let others = reader.otherValues(than: task, of: intent, isAsked: true).filter { task.slots[$0.key] != nil }
            if others.count == 1 { return others }
        }
        return found
    }

    /// Returns those values from an engine or a model that fit their slots and the message.
    func checked(_ task: Dialog.Task, by reader: SlotReader) -> SlotReader.Readings {
        var readings = SlotReader.Readings()
        for slot in bot[intent: task.intent]?.slots ?? [] {
            readings[slot.name] = task.slots[slot.name].map {
                reader.check($0, for: slot, isQuoted: bot.recognition != .engine)
            }
        }
        return readings.filter { $1 != .nothing }
    }

    /// An answer that stays ambiguous after the question about it counts as a miss.
    mutating func fill(_ readings: SlotReader.Readings) {
        let index = dialog.open.count - 1
        let misses = dialog.misses
        if readings.contains(where: { $1.value != nil }) {
            dialog.misses = 0
        } else if !offered.isEmpty {
            dialog.misses += 1
        }
        dialog.open[index].apply(readings)
        result = .slot
        if let slot = bot[intent: dialog.open[index].intent]?.skippedTime(of: dialog.open[index], in: context) {
            dialog.open[index].apply([slot.name: .nothing])
            dialog.misses = misses + 1
            reply.messages.append(bot.texts.invalid)
        }
        if dialog.misses > bot.retries { handOver(.notUnderstood, .invalidAnswer) } else { advance() }
    }

    /// Asks the present task's next question, or completes it.
    mutating func advance() {
        guard let task = dialog.open.last, let intent = bot[intent: task.intent] else { return }
        if let slot = intent.slots.first(where: { task.candidates?[$0.name] != nil && !$0.sensitive }) {
            let lead = context.hasWording ? nil : filled(slot.prompt, task)
            let candidates = (task.candidates?[slot.name] ?? []).map { slot.type == .list ? bot.shown($0) : $0 }
            let which = context.question(among: candidates, of: slot.kind, lead: lead)
            ask(.slot(name: slot.name), which.text, choices: which.choices)
        } else if let slot = intent.slots.first(where: { !task.isSettled($0) }) {
            let choices = slot.type == .yesNo ? [bot.texts.yes, bot.texts.no] : slot.values.map { bot.shown($0.value) }
            let isOffered = choices.count <= Self.choiceLimit && !slot.sensitive
            ask(.slot(name: slot.name), filled(slot.prompt, task), choices: isOffered ? choices : [])
            reply.expectsSensitiveMessage = slot.sensitive
            show(slot.cards, of: task, takesAnswers: true)
        } else if let confirmation = confirmation(of: task, intent) {
            ask(.confirmation, confirmation, choices: [bot.texts.yes, bot.texts.no])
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
        // Buttons that start an intent take the place of the question whether there is anything else.
        show(intent.cards, of: task, takesAnswers: !hasPath && dialog.open.isEmpty)
        dialog.said = reply.messages.isEmpty ? nil : reply.messages
        if hasPath { reply.outcome = .task } else if dialog.cards == nil { resume() }
    }

    mutating func close(isComplete: Bool, isCancelled: Bool = false) {
        var task = dialog.open.removeLast()
        task.isComplete = isComplete
        task.isCancelled = isCancelled ? true : nil
        dialog.past = dialog.past.suffix(Dialog.historyLimit - 1) + [task]
        dialog.question = .open
        dialog.isCorrecting = nil
        dialog.misses = 0
        dialog.hasServed = true
    }
}
