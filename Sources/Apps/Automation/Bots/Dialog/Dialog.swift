import JSONDocuments

/// The state of a bot between two turns. It holds sensitive values, so only its flow's run stores it.
package struct Dialog: Codable, Sendable {
    /// An intent, and the slots that are filled so far.
    package struct Task: Codable, Sendable {
        let intent: String
        var confidence: Double?
        package var slots: [String: String] = [:]
        var isComplete = false

        package init(intent: String, confidence: Double? = nil, slots: [String: String] = [:]) {
            self.intent = intent
            self.confidence = confidence
            self.slots = slots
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
    var past: [Task] = []
    var question = Question.open
    /// The quick replies of that question, which channels without buttons number.
    var choices: [String] = []
    /// The consecutive messages that the bot could not use.
    var misses = 0
    /// Whether the bot has served a request.
    var hasServed = false

    package init(bot: String) { self.bot = bot }
}

extension BotSlot {
    /// Returns a stored value with the type that flows and templates get.
    func json(_ value: String) -> JSONValue {
        switch type {
        case .number, .amount: (try? JSONParser.parse(Array(value.utf8))) ?? .null
        case .yesNo: .flag(value == "true")
        default: .text(value)
        }
    }
}

extension BotIntent {
    func values(of task: Dialog.Task) -> JSONValue {
        .object(slots.compactMap { slot in task.slots[slot.name].map { .init(slot.name, slot.json($0)) } })
    }
}
