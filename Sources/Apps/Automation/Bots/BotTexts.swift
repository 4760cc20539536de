import AppCore
import JSONDocuments
import Localization

/// The bot's own messages.
package struct BotTexts: APIModel {
    typealias Stored = (name: String, field: any WritableKeyPath<Self, String> & Sendable, text: CustomerText)
    typealias Unstored = (name: String, field: any WritableKeyPath<Self, String?> & Sendable, text: CustomerText)

    static let text = Schema.text(1...2_000)
    static let apology = CustomerText("Sorry, I did not understand that. Could you put it another way?")
    static let confirmation = CustomerText("Shall I go ahead?")
    /// A document gets these in English. They count as built in until its author changes them.
    static let stored: [Stored] = [
        ("question", \.question, CustomerText("How can I help you?")),
        ("anythingElse", \.anythingElse, CustomerText("Is there anything else I can help with?")),
        ("notUnderstood", \.notUnderstood, apology),
        ("unknown", \.unknown, CustomerText("Sorry, I do not know the answer to that. Could you put it another way?")),
        ("nearMiss", \.nearMiss, CustomerText("Did you mean one of these?")),
        ("invalid", \.invalid, CustomerText("Sorry, I could not use that answer.")),
        ("resume", \.resume, CustomerText("Now back to your earlier request.")),
        ("cancelled", \.cancelled, CustomerText("All right, I will not go ahead with that.")),
        ("handOver", \.handOver, CustomerText("I will pass you on to a colleague.")),
        ("failure", \.failure, CustomerText("Sorry, I cannot help with that at the moment.")),
        ("source", \.source, CustomerText("Source:")), ("yes", \.yes, CustomerText("Yes")),
        ("no", \.no, CustomerText("No")),
    ]
    /// These have no stored default, which would put English into the released bots of other languages.
    static let unstored: [Unstored] = [
        ("confirm", \.confirm, confirmation), ("whatToChange", \.whatToChange, CustomerText("What should I change?")),
        ("giveUp", \.giveUp, CustomerText("Never mind")),
        ("somethingElse", \.somethingElse, CustomerText("Something else")),
        ("noAnswer", \.noAnswer, CustomerText("Sorry, I do not know the answer to that.")),
        ("waiting", \.waiting, CustomerText("Take your time.")),
        ("mayHelp", \.mayHelp, CustomerText("I am not sure, but this may help:")),
    ]
    /// A bot works without these, so a language without a built-in translation has no gap.
    static let optional: [Unstored] = [
        ("startAgain", \.startAgain, CustomerText("Some time has passed, so we need to start again."))
    ]
    package static let rules: [String: FieldRule] = [
        "confirm": FieldRule(text, note: "After a read-back of the values. Default: \(confirmation.english)"),
        "whatToChange": FieldRule(text, note: "After no at a confirmation."),
        "giveUp": FieldRule(.text(1...80), note: "The quick reply that then cancels the task."),
        "somethingElse": FieldRule(.text(1...80), note: "The quick reply that rejects the choices of nearMiss."),
        "noAnswer": FieldRule(text, note: "For a question in the middle of a task that no article answers."),
        "waiting": FieldRule(text, note: "For a customer who asks for a moment."),
        "mayHelp": FieldRule(text, note: "Before an article that may only be related, in the middle of a task."),
        "startAgain": FieldRule(text, note: "For a late answer to a question that Dialogflow or Lex has forgotten."),
    ].merging(stored.map { ($0.name, FieldRule(text, standard: .text($0.text.english))) }) { own, _ in own }

    var question: String
    package var anythingElse: String
    var notUnderstood: String
    var unknown: String
    var nearMiss: String
    var invalid: String
    package var resume: String
    var cancelled: String
    var handOver: String
    var failure: String
    var source: String
    var yes: String
    var no: String
    var confirm: String?
    var whatToChange: String?
    var giveUp: String?
    var somethingElse: String?
    var noAnswer: String?
    var waiting: String?
    var mayHelp: String?
    var startAgain: String?

    /// The texts that say nothing about a customer's request.
    var routine: [String] {
        [handOver, resume, notUnderstood, unknown, invalid, cancelled, nearMiss]
            + [whatToChange, noAnswer, waiting, startAgain].compactMap(\.self)
    }
}
