import AppCore

extension DialogTurn {
    /// What the bot made of the customer's message.
    package enum Result: String, CaseIterable {
        case intent, answer, slot, phrase, invalid, unmatched, askedBack
    }

    /// Why the bot gave the conversation up.
    package enum Reason: String {
        case requested, notUnderstood, intent, failure
    }

    /// The failure that made the bot give up.
    package enum HandOverCause: String, Choice {
        case noMatch, silence, choicesRejected, answerRejected, invalidAnswer, valueUnknown, notConfirmed
        case changeAfterwards, valueRefused
    }
}
