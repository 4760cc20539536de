import FlowEngine
import JSONDocuments
import SaidValues

/// The state of a bot between two turns. It holds sensitive values, so only its flow's run stores it.
///
/// The previous release reads and writes it too, so a new field is optional, and ``Question`` gets no new case.
package struct Dialog: Codable, Sendable {
    /// An intent, and the slots that are filled so far.
    package struct Task: Codable, Sendable {
        package let intent: String
        var confidence: Double?
        package var slots: [String: String] = [:]
        /// The readings of ambiguous values, by slot, until the customer has chosen.
        package var candidates: [String: [String]]?
        var isComplete = false
        /// True if the customer has given it up.
        package var isCancelled: Bool?
        /// The optional slots that the customer has not answered.
        var skipped: [String]?

        package init(intent: String, confidence: Double? = nil, slots: [String: String] = [:]) {
            self.intent = intent
            self.confidence = confidence
            self.slots = slots
        }

        /// Whether the slot needs no question.
        func isSettled(_ slot: BotSlot) -> Bool { slots[slot.name] != nil || skipped?.contains(slot.name) == true }

        func isChanged(by readings: SlotReader.Readings) -> Bool {
            readings.contains { $1.value == nil || $1.value != slots[$0] }
        }

        mutating func apply(_ readings: SlotReader.Readings) {
            var open = candidates ?? [:]
            for (name, reading) in readings {
                slots[name] = reading.value
                skipped?.removeAll { $0 == name }
                open[name] = if case .ambiguous(let values) = reading { values } else { nil }
            }
            candidates = open.isEmpty ? nil : open
        }
    }

    enum Question: Codable, Sendable, Equatable {
        case open, anythingElse, confirmation
        case slot(name: String)
    }

    /// A further digression replaces the newest task.
    package static let depthLimit = 3
    static let historyLimit = 20

    let bot: String
    /// The present task comes last, after those that it interrupted.
    package var open: [Task] = []
    /// The completed and cancelled tasks, oldest first.
    package var past: [Task] = []
    var question = Question.open
    /// The quick replies of that question, which channels without buttons number.
    var choices: [String] = []
    var cards: ShownCards?
    /// The consecutive messages that the bot could not use.
    var misses = 0
    /// Whether the bot has served a request.
    var hasServed = false
    /// Whether the question at a confirmation is what to change.
    var isCorrecting: Bool?
    /// The consecutive requests to wait or to repeat.
    var pauses: Int?
    /// The bot's latest messages outside a task, to repeat them.
    var said: [String]?
    var offer: Offer?
    package var topic: Topic?
    /// The titles of the articles that the bot has answered from, oldest first.
    var cited: [String]?
    /// The articles that `said`, `choices` and `lines` name. Each turn checks that they are still public.
    var articles: [Article]?
    /// The latest masked messages of both sides, for a language model.
    package var lines: [String]?
    /// The messages that the customer had deleted or replaced by the last turn, and the redactions.
    var withdrawn: Int?
    var service: ServiceDialog?

    package init(bot: String) { self.bot = bot }
}

extension Bot {
    /// A bot that has kept the default language can be written in another, so its texts decide.
    package var saidLanguage: SaidLanguage? {
        let own = intents.flatMap {
            $0.slots.map(\.prompt) + [$0.confirmation, $0.reply, $0.examples.first].compactMap(\.self)
        }
        let named = SaidLanguage.named(language)
        return named === SaidLanguage.english ? SaidLanguage.recognized(in: own.joined(separator: " ")) : named
    }
}

extension BotSlot {
    /// A text is found in a sentence only as a name.
    var kind: SaidKind {
        switch type {
        case .text: .name
        case .number: .number
        case .amount: .amount
        case .date: .date
        case .time: .time
        case .list: .choice(values.map { SaidChoice($0.value, synonyms: $0.synonyms) })
        case .pattern: .code(formats: formats)
        case .email: .email
        case .phone: .phone(country: nil)
        case .yesNo: .yesNo
        }
    }
}

extension BotIntent {
    func values(of task: Dialog.Task) -> JSONValue {
        .object(slots.filter(task.isSettled).map { .init($0.name, task.slots[$0.name].map($0.kind.json) ?? .null) })
    }

    /// Returns the dates and times to say in words.
    func saidDates(of task: Dialog.Task) -> [String] {
        slots.filter { $0.kind.isCalendar && !$0.sensitive }.compactMap { task.slots[$0.name] }
    }

    /// Returns the slot whose time does not exist on the task's only date, because the clocks skip it.
    func skippedTime(of task: Dialog.Task, in context: SaidContext) -> BotSlot? {
        let dates = slots.filter { $0.type == .date }
        guard dates.count == 1, let date = task.slots[dates[0].name] else { return nil }
        return slots.first {
            $0.type == .time && task.slots[$0.name].map { context.exists(time: $0, on: date) } == false
        }
    }
}
