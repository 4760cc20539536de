import Foundation
import JSONDocuments

/// One turn that a bot is to take.
package struct BotRequest: Codable, Sendable {
    package var bot: String
    /// A second bot, and the percentage of sessions that it gets.
    package var challenger: String?
    package var challengerPercent = 0
    package var flow = ""
    package var step = ""
    /// Replaces the bot's opening question.
    package var question: String?
    /// The intents for which the flow has a path.
    package var tasks: [String] = []
    /// For each of those, the data actions that its path can run without asking the customer.
    package var unaskedActions: [String: [String]]?
    /// The tasks with such an action that is not safe to repeat.
    package var changingTasks: [String]?
    /// Slot values that the flow already has.
    package var slots: [String: String] = [:]
    /// The bot's state after its previous turn.
    package var dialog: String?
    /// Nil when the flow enters the step.
    package var message: String?
    /// Messages that the customer wrote before the bot asked.
    package var unprompted: String?
    /// Whether the message was sent before the bot's latest question.
    package var isEarly = false
    /// The text of the earlier message that the customer has quoted.
    package var quoted: String?
    /// Whether the customer may still be writing.
    package var mayContinue: Bool?
    /// The sensitive formats of all bots of the flow.
    package var formats: [String] = []
    /// The flow's time, which a test can set, and the customer's zone. Default: the present, and the organization's.
    package var now: Date?
    package var timeZone: String?
    /// The conversation's language.
    package var language: String?

    package init(bot: String) { self.bot = bot }
}

/// The result of a bot's turn.
package struct BotReply: Sendable {
    package enum Outcome: String, Sendable, CaseIterable {
        case question, task, done, agent, failure
    }

    package var outcome = Outcome.question
    package var messages: [String] = []
    /// The quick replies of the last message.
    package var choices: [String] = []
    /// The cards of some messages, by their positions.
    package var cards: [Int: CardMessage] = [:]
    package var expectsSensitiveMessage = false
    /// Whether a yes to its question can make the bot act.
    package var asksForConsent = false
    /// Whether the bot wants the rest of what the customer is writing. The reply must then be dropped.
    package var isPremature = false
    package var dialog = ""
    /// The dates and times among the slots that the flow is to say in words.
    package var saidDates: [String] = []
    package var saidLanguage: String?
    /// Whether the bot has several languages, and so follows the conversation's.
    package var isMultilingual: Bool?

    package init() {}
}

/// A search for the one article that answers a question.
package struct KnowledgeRequest: Codable, Sendable {
    package let base: String
    package let query: String
    package let threshold: Double
    /// The conversation's language.
    package var language: String?
}
