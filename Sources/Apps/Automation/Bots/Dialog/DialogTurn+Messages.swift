import Expressions
import JSONDocuments
import FlowEngine
import SaidValues
import TextAnalysis

/// Templates and cards.
extension DialogTurn {
    private static let readBackLength = 100

    /// Adds cards to the last message. Their reply buttons replace its quick replies.
    mutating func show(_ cards: [BotCard]?, of task: Dialog.Task, takesAnswers: Bool) {
        dialog.cards = nil
        guard
            var shown = ShownCards(
                cards, scope: scope(of: task), takesAnswers: takesAnswers, fill: { filled($0, task) })
        else { return }
        if shown.values.isEmpty { shown.message.choices = reply.choices }
        reply.cards[reply.messages.count - 1] = shown.message
        guard !shown.values.isEmpty else { return }
        dialog.cards = shown
        dialog.choices = dialog.question == .open ? [] : shown.values
        reply.choices = []
    }

    private var numbers: ReadableNumber { ReadableNumber(language: bot.language) }

    func filled(_ template: String, _ task: Dialog.Task) -> String {
        guard let intent = bot[intent: task.intent] else { return template }
        var shown = task
        for slot in intent.slots where slot.type == .list {
            shown.slots[slot.name] = task.slots[slot.name].map(bot.shown)
        }
        let text = try? TextTemplate(template).render(scope(of: shown), numbers: numbers)
        return context.saying(intent.saidDates(of: task), in: text ?? template)
    }

    /// Unless an author has chosen, the bot reads back the tasks that change another system.
    func readsBack(_ intent: BotIntent) -> Bool {
        intent.confirms ?? bot.confirms ?? (bot.service == nil && request.changingTasks?.contains(intent.id) == true)
    }

    /// Whether the customer confirms the intent before a flow carries it out.
    func isConfirmed(_ intent: BotIntent) -> Bool { intent.confirmation != nil || readsBack(intent) }

    /// Returns the intent's own confirmation, or else a read-back of the values. Nil if the task needs neither.
    func confirmation(of task: Dialog.Task, _ intent: BotIntent) -> String? {
        if let own = intent.confirmation { return filled(own, task) }
        guard readsBack(intent), intent.confirms == true || mayAct(intent) else { return nil }
        let values: [String] = intent.slots.filter { !$0.sensitive }.compactMap { slot in
            guard var value = task.slots[slot.name] else { return nil }
            if slot.type == .yesNo { value = value == "true" ? bot.texts.yes : bot.texts.no }
            if slot.type == .list { value = bot.shown(value) }
            if slot.kind.json(value).number != nil { value = numbers.text(of: slot.kind.json(value)) }
            if slot.kind.isCalendar { value = context.words(for: value) }
            let shown = Words.cleaned(value, limit: Self.readBackLength)
            return "\(slot.title): \(shown)\(shown == value ? "" : "…")"
        }
        let sentences = ([bot.title(of: intent)] + values).map { ".!?…。؟？".contains($0.last ?? " ") ? $0 : "\($0)." }
        return (sentences + [bot.texts.confirm ?? BotTexts.confirmation.english]).joined(separator: " ")
    }

    private func scope(of task: Dialog.Task) -> ExpressionScope {
        let values = bot[intent: task.intent]?.values(of: task) ?? [:]
        let hours = values[HoursText.variable] ?? openingHours.map(JSONValue.text)
        return ExpressionScope(object: values.setting(HoursText.variable, to: hours), now: context.now)
    }
}
