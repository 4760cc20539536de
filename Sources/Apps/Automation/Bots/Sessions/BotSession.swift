import AppCore
import Foundation
import TextAnalysis

/// What one bot did in a conversation.
package struct BotSession: APIModel {
    enum Ending: String, Choice {
        case completed, abandoned, handedOver
    }

    struct BotTask: APIModel {
        static let rules = [
            "slots": FieldRule(note: "Sensitive values are masked."),
            "missing": FieldRule(note: "The slots of an unfinished task that have no value."),
            "isCancelled": FieldRule(note: "True if the customer has given the task up."),
        ]
        let intent: String
        let description: String?
        let confidence: Double?
        let slots: [String: String]
        let missing: [String]?
        let isComplete: Bool
        let isCancelled: Bool?

        init(_ task: Dialog.Task, of bot: Bot) {
            let own = bot[intent: task.intent]
            intent = task.intent
            description = own?.label ?? own?.description
            confidence = task.confidence
            let shown = Set((own?.slots ?? []).filter { !$0.sensitive }.map(\.name))
            slots = Dictionary(
                uniqueKeysWithValues: task.slots.map { ($0, shown.contains($0) ? $1 : Masking.placeholder) })
            let isOpen = !task.isComplete && task.isCancelled != true
            missing = isOpen ? own?.slots.map(\.name).filter { task.slots[$0] == nil } : nil
            isComplete = task.isComplete
            isCancelled = task.isCancelled
        }
    }

    /// The context for an agent who takes over, besides the tasks. It holds only the bot's own texts.
    struct BotContext: APIModel {
        static let rules = [
            "cause": FieldRule(note: "What went wrong just before the bot gave up."),
            "likelyIntents": FieldRule(note: "The labels of the intents that the last request may have meant."),
            "articles": FieldRule(note: "The titles of the latest articles that the bot has answered from."),
        ]
        var cause: DialogTurn.HandOverCause?
        let likelyIntents: [String]
        let articles: [String]

        init(_ turn: DialogTurn, of bot: Bot) {
            cause = turn.cause
            let offered = turn.cause == .choicesRejected ? [] : turn.dialog.offer?.tasks ?? []
            let likely = turn.result == .unmatched && !turn.likelyTasks.isEmpty ? turn.likelyTasks : offered
            likelyIntents = turn.reason == nil ? [] : likely.compactMap { bot[intent: $0.intent]?.title }
            articles = turn.dialog.cited ?? []
        }
    }

    package static let rules = [
        "ending": FieldRule(note: "Absent until the flow has finished, like summary and wrapUpCode."),
        "reason": FieldRule(
            .choice(["requested", "notUnderstood", "intent", "failure"]),
            note: "Why the bot gave the conversation up."),
        "unanswered": FieldRule(note: "The latest masked messages that matched no intent or article, oldest first."),
    ]

    let bot: String
    let flow: String
    package let startedAt: Date
    let tasks: [BotTask]
    let ending: Ending?
    let reason: String?
    let context: BotContext?
    let unanswered: [String]
    let summary: String?
    let wrapUpCode: String?

    /// Tells desktops that a conversation has a new or changed summary.
    package static func signal(for conversation: String) -> Signal {
        ConversationSignal.assist.on(conversation)
    }

    package var intents: [String] { tasks.map(\.intent) }

}
