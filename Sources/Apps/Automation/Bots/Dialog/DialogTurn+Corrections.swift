import SaidValues
import TextAnalysis

/// Corrections of text slots, whose values have no form by which a reader could find them.
extension DialogTurn {
    /// A new value with more words than this beyond the old one's is a remark.
    private static let addedWords = 2

    /// Handles "sorry, I meant Rob", "the name is Rob" and "Rob, not Bob". Returns false for any other message.
    mutating func correctText(
        in task: Dialog.Task, of intent: BotIntent, found: SlotReader.Readings, _ reader: SlotReader,
        _ understanding: some Understanding
    ) async throws -> Bool {
        let awaited = awaitedSlot
        let isOtherValue = found.contains { name, reading in
            reading.value != task.slots[name] && (name != awaited?.name || awaited?.type != .text || !offered.isEmpty)
        }
        guard awaited?.sensitive != true, !isOtherValue, !remark.isQuestion, slotToChange(in: task, of: intent) == nil
        else { return false }
        let all = intent.slots.compactMap { slot in correction(of: slot, in: task, of: intent).map { (slot, $0) } }
        let named = all.filter { $0.1.namesSubject }
        let previous = intent.slots.prefix { $0.name != awaited?.name }.last
        let latest = awaited == nil ? [] : all.filter { $0.0.name == previous?.name }
        let meant = [named, latest, all].first { !$0.isEmpty } ?? []
        guard let (slot, correction) = meant.first,
            !isAccepted(try await understanding.recognize(correction.value, for: bot, in: dialog, context))
        else { return false }
        guard meant.count == 1 else {
            guard awaited == nil, isConfirmed(intent), let question = bot.texts.whatToChange else { return false }
            askWhatToChange(in: intent, question)
            return true
        }
        // After a failed answer or at a later question, the message may be meant for another slot.
        let isCertain = awaited == nil || !named.isEmpty || (!latest.isEmpty && dialog.misses == 0)
        let old = task.slots[slot.name] ?? ""
        fill([
            slot.name: isCertain || old == correction.value
                ? .value(correction.value) : .ambiguous([old, correction.value])
        ])
        return true
    }

    private func correction(of slot: BotSlot, in task: Dialog.Task, of intent: BotIntent) -> PhraseReader.Correction? {
        guard slot.type == .text, !slot.sensitive, let old = task.slots[slot.name],
            let correction = phrases.read(masked).correction(of: [old, slot.title, String(sentenceFromName: slot.name)]
            ),
            !phrases.isSmallTalk(correction.value)
                || correction.value.first?.isUppercase == true && correction.isAnnounced,
            phrases.lexicon.words(of: correction.value).count <= phrases.lexicon.words(of: old).count + Self.addedWords
        else { return nil }
        let remainder = Remark(correction.value, phrases)
        let roots = Words.roots(of: correction.value)
        let namesSlot = !roots.isEmpty && intent.slots.contains { $0.roots.isSuperset(of: roots) }
        let said = SaidReader(correction.value, in: context)
        let isOfOtherKind = intent.slots.contains { $0.type != .text && !said.mentions($0.kind, isAsked: true).isEmpty }
        guard !namesSlot, correction.namesSubject || !isOfOtherKind, remainder.afterWithdrawal == nil,
            !remainder.isNeedless, !saysChange(correction.value),
            !dialog.choices.contains(where: says)
        else { return nil }
        // At a question for a text, "make it blue" and "the name is Rob" can be the answer.
        if awaitedSlot?.type == .text {
            return correction.isAnnounced && (correction.namesSubject || phrases.read(masked).contains(.replacement))
                || correction.namesSubject && phrases.read(masked).contains(phrase: old) && remark.replacesRequest
                ? correction : nil
        }
        // "No, Rob" replaces a name at the confirmation.
        let areNames = [old, correction.value].allSatisfy {
            $0.split(separator: " ").allSatisfy { $0.first?.isUppercase == true }
        }
        let isBareName =
            awaitedSlot == nil && areNames && (correction.value.count < masked.count - 2 || dialog.isCorrecting == true)
        return correction.isAnnounced || correction.namesSubject || isBareName ? correction : nil
    }
}
