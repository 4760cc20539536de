import FlowEngine
import SaidValues
import TextAnalysis

/// Changes of mind: about a task, about one of its values, and after it is complete.
extension DialogTurn {
    private static let changing = Set(
        Words.roots(of: "wrong incorrect mistake typo change correct different another other fix update edit"))
    /// Words that can accompany them.
    private static let incidental = Set(
        Words.roots(of: "number gave give given said typed entered wrote pick choose made wait oops nope oh one"))
    /// The words of "I don't want to go ahead any more".
    private static let continuing = Set(Words.roots(of: "anymore more longer continue proceed go ahead thing"))

    /// Gives up the task, or asks again for one of its values, if the message says so.
    mutating func changeMind(
        about task: Dialog.Task, of intent: BotIntent, found: SlotReader.Readings, _ reader: SlotReader,
        _ understanding: some Understanding
    ) async throws -> Bool {
        let slot = awaitedSlot
        // "I changed my mind" can be a reason for a return.
        if let slot, slot.type == .list, found[slot.name]?.value != nil, remark.afterWithdrawal ?? "" == "",
            reader.said.refusal?.isOfAction != true
        {
            return false
        }
        if let named = slotToChange(in: task, of: intent), slot?.type == .text || !task.isChanged(by: found) {
            dialog.open[dialog.open.count - 1].apply([named.name: .nothing])
            dialog.misses = 0
            advance()
            return true
        }
        guard let rest = withdrawal(of: intent, reader) ?? (isUnneeded(intent, found, reader) ? "" : nil) else {
            return false
        }
        // The answer to a sensitive question goes to no model.
        if slot?.sensitive != true, case let rest = SpokenMasking.masked(rest, formats: formats), !rest.isEmpty {
            var next = self
            next.drop()
            let isServed = try await next.serve(rest, with: understanding)
            let isSame = next.result == .intent && next.guess?.intent == intent.id
            let own = slot?.type == .text ? [:] : found
            let corrects = own.contains { $1.value != nil && $1.value != task.slots[$0] }
            if isSame || (corrects && next.result != .intent) {
                fill(own)
                return true
            }
            let isNear = !next.nearTitles.isEmpty || next.likelyTasks.contains { $0.intent != intent.id }
            if isServed || isNear {
                if !isServed { next.admit() }
                self = next
                return true
            }
        }
        drop()
        resume()
        return true
    }

    /// Returns the rest of a message that gives up the task; nil for any other message.
    private func withdrawal(of intent: BotIntent, _ reader: SlotReader) -> String? {
        if dialog.isCorrecting == true, says(bot.texts.giveUp ?? bot.texts.no) { return "" }
        if let rest = remark.afterWithdrawal {
            // "Cancel it", at the question whether to cancel an order, could mean either.
            let names = phrases.read(
                [intent.id, bot.title(of: intent), intent.confirmation ?? ""].joined(separator: " "))
            let isUnclear = awaitedSlot == nil && remark.saysCancel && names.contains(.cancelling)
            return isUnclear ? nil : rest
        }
        guard let refusal = reader.unmasked.refusal, refusal.isOfAction, !remark.isAsked(about: refusal),
            !intent.isAsked(by: refusal, context),
            !intent.hasValue(refusedIn: reader.said)
        else { return nil }
        let unwanted = Set(Words.roots(of: refusal.unwanted)).subtracting(Self.continuing)
        let own = Set(([intent.id, intent.title] + intent.examples).flatMap(Words.roots))
        let isOfTask = unwanted.isEmpty || (awaitedSlot?.type != .text && unwanted.isSubset(of: own))
        return isOfTask ? refusal.remainder : nil
    }

    /// Whether "actually no" or "I'll be home after all" gives the task up, rather than answering the open question.
    private func isUnneeded(_ intent: BotIntent, _ found: SlotReader.Readings, _ reader: SlotReader) -> Bool {
        guard offered.isEmpty, awaitedSlot?.type != .yesNo, !request.isEarly else { return false }
        guard awaitedSlot?.type != .text else {
            // A text, such as the reason for a return, can be any statement about something else.
            let isOwn = ["i", "we", "no"].contains(Words.of(text).first { $0 != "actually" && $0 != "oh" } ?? "")
            return remark.retracts || remark.isNeedless && isOwn
        }
        // "Friday after all" answers the question, even if its value is in doubt.
        let namesValue = intent.slots.contains {
            $0.type != .text && !reader.said.mentions($0.kind, isAsked: false).isEmpty
        }
        let isAnswer = namesValue || found.contains { $1 != .nothing } || reader.said.agreement == true
        return !isAnswer && (remark.isNeedless || remark.retracts && awaitedSlot != nil)
    }

    /// Returns the filled slot that "the day is wrong" or "go back" names.
    func slotToChange(in task: Dialog.Task, of intent: BotIntent) -> BotSlot? {
        let filled = intent.slots.filter(task.isSettled)
        if remark.goesBack {
            return intent.slots.prefix { $0.name != awaitedSlot?.name }.last(where: task.isSettled)
        }
        let isCorrecting = dialog.isCorrecting == true
        if isCorrecting, let chosen = filled.first(where: { says($0.title) }) { return chosen }
        if case let wrong = filled.filter({ remark.callsWrong($0.title) }), wrong.count == 1 { return wrong[0] }
        let roots = Set(Words.roots(of: text))
        guard isCorrecting || !roots.isDisjoint(with: Self.changing) else { return nil }
        let rest = roots.subtracting(Self.changing)
        let allowed = Self.incidental.union(Words.roots(of: intent.title))
        let named = filled.filter { !rest.isDisjoint(with: $0.roots) && rest.isSubset(of: allowed.union($0.roots)) }
        return named.count == 1 ? named[0] : nil
    }

    /// Whether a text has a word such as "wrong" or "change".
    func saysChange(_ text: String) -> Bool {
        !Self.changing.isDisjoint(with: Words.roots(of: text)) || phrases.read(text).contains(.wrong)
    }

    /// Whether a text has only the names of these slots, and words that correct something.
    func onlyNames(_ slots: [BotSlot], in text: String) -> Bool {
        let names = slots.flatMap { $0.roots.union(Words.roots(of: $0.prompt)) }
        return Self.changing.union(Self.incidental).union(names).isSuperset(of: Words.roots(of: text))
    }

    /// Handles "no" at a confirmation. A task that is not read back is cancelled.
    mutating func decline(_ intent: BotIntent) {
        let isFinal = dialog.isCorrecting == true || remark.hasThanks
        guard readsBack(intent), !isFinal, !intent.slots.isEmpty,
            let question = bot.texts.whatToChange
        else {
            drop()
            return resume()
        }
        askWhatToChange(in: intent, question)
    }

    mutating func askWhatToChange(in intent: BotIntent, _ question: String) {
        var seen: Set<String> = []
        let names = intent.slots.map(\.title).prefix(Self.choiceLimit - 1) + [bot.texts.giveUp ?? bot.texts.no]
        ask(.confirmation, question, choices: names.filter { seen.insert($0).inserted })
        dialog.isCorrecting = true
    }

    mutating func drop() {
        close(isComplete: false, isCancelled: true)
        reply.messages.append(bot.texts.cancelled)
    }

    /// Handles a message without an intent that refers to the latest task: "sorry, Monday", or "and to Rome?".
    mutating func revisit() -> Bool {
        guard !request.isEarly else { return false }
        let isWithdrawal = remark.afterWithdrawal == ""
        let undoes =
            remark.isNeedless && !Words.of(text).starts(with: ["no", "need"])
            || isWithdrawal && (remark.saysCancel || !Set(Words.of(remark.text)).isDisjoint(with: ["changed", "undo"]))
        if dialog.question == .anythingElse, dialog.topic?.article == nil, let task = dialog.past.last,
            task.isComplete, let intent = bot[intent: task.intent]
        {
            let reader = SlotReader(text, masked: masked, in: context)
            let values = reader.readings(for: intent).filter { $1.value != nil && $1.value != task.slots[$0] }
            let corrects = !values.isEmpty && reader.said.isCorrection
            let hasActed = intent.confirms != false && mayAct(intent)
            let correctsText = remark.revisesValue && !remark.isQuestion && intent.slots.contains { $0.type == .text }
            // The bot cannot take back what it has done.
            if hasActed, undoes || corrects || correctsText {
                handOver(.intent, .changeAfterwards)
                return true
            }
            var next = Dialog.Task(intent: intent.id)
            next.apply(values)
            if corrects || (!values.isEmpty && FollowUp.isElliptic(text)), offer([next]) { return true }
        }
        guard isWithdrawal, !remark.saysCancel else { return false }
        if dialog.question == .anythingElse {
            reply.outcome = .done
        } else {
            dialog.misses = 0
            ask(.anythingElse, bot.texts.anythingElse, choices: [bot.texts.yes, bot.texts.no])
        }
        return true
    }
}

extension BotSlot {
    /// The roots of the words by which a customer names it.
    var roots: Set<String> {
        let usual: [Kind: String] = [
            .date: "day date", .time: "time hour", .amount: "amount sum price", .email: "email mail address",
            .phone: "phone number", .pattern: "number code",
        ]
        return Set(Words.roots(of: "\(title) \(String(sentenceFromName: name)) \(usual[type] ?? "")"))
    }
}
