/// The phrases with which a customer steers a dialog, in English and in one further language.
///
/// Case, accents and punctuation do not matter. In scripts without spaces, a phrase can start at any character.
package struct Phrasebook: Sendable {
    package enum Kind: Sendable, CaseIterable {
        /// Words that can precede a phrase, and that can follow it.
        case interjection, courtesy
        /// Gives a task up. A withdrawal can also start a request ("cancel my order"), and a dismissal cannot.
        case withdrawal, dismissal
        /// Says, anywhere in a message, that a task is no longer needed, unless the message also has a `wish`.
        case needless, wish
        case cancelling, pause, repetition, back, rejection, both, complaint, doubt, thanks, questionWord
        /// The parts of a correction: "no, *the* name *is* Rob, *not* Bob", "*I meant* Rob".
        case revision, contrast, link, article
        case replacement
        /// Refusals to answer. A plain no, a whole message, and the end of one.
        case declining, skipping, withholding
        /// The parts of a further one: "*I don't want to* *give* my name".
        case unwilling, disclosing
        /// Starts or ends a question to which "no" is an answer.
        case polarQuestion
        /// ``Phrases`` and ``Words`` have the English for these.
        case person, request, greeting, yes, no, parting, goodbye, atALoss, refusal, wrong, filler, background
    }

    /// By their first unit.
    let phrases: [String: [(kind: Kind, units: [String])]]
    /// The words that say nothing about the subject of a request.
    package let lexicon: Lexicon
    /// Everyday sentences that mean no intent.
    package let background: [String]

    /// - Parameter lists: the phrases of each kind, separated by commas.
    package init(_ lists: [Kind: String]) {
        let entries = lists.mapValues { $0.split(whereSeparator: ",،、，".contains).map(String.init) }
        let all: [(kind: Kind, units: [String])] = entries.filter { $0.key != .background }.flatMap { kind, list in
            list.map { (kind, PhraseReader.units(of: $0).map(\.text)) }
        }
        phrases = Dictionary(grouping: all.filter { !$0.units.isEmpty }) { $0.units[0] }
        lexicon = Lexicon(filler: Words.filler.union((entries[.filler] ?? []).flatMap(Lexicon.spelled)))
        background = entries[.background] ?? []
    }

    package func read(_ text: String) -> PhraseReader { PhraseReader(text, self) }

    /// Whether the customer asks for a person.
    package func requestsAgent(_ text: String) -> Bool {
        Phrases.requestsAgent(text)
            || text.split(whereSeparator: ",.!?\n،؟、。！？".contains).contains {
                read(String($0)).consists(of: [.person], allowing: [.request, .courtesy, .interjection, .article])
            }
    }

    package func isGreeting(_ text: String) -> Bool {
        Phrases.isGreeting(text) || read(text).consists(of: [.greeting], allowing: [.courtesy])
    }

    /// Returns the answer to a yes-or-no question, if the message says nothing else.
    package func agreement(in text: String) -> Bool? {
        let reader = read(text)
        if reader.consists(of: [.no], allowing: [.courtesy]) { return false }
        return reader.consists(of: [.yes], allowing: [.courtesy]) ? true : nil
    }

    /// Whether the customer has a further request, without naming it.
    package func isYes(_ text: String) -> Bool { Phrases.isYes(text) || agreement(in: text) == true }

    /// Whether the customer has no further request.
    package func isParting(_ text: String) -> Bool {
        Phrases.isParting(text) || read(text).consists(of: [.no, .parting, .goodbye], allowing: [.courtesy])
    }

    package func isGoodbye(_ text: String) -> Bool {
        isParting(text) && (Words.of(text).contains { $0.hasSuffix("bye") } || read(text).contains(.goodbye))
    }

    /// Whether the customer cannot answer a question.
    package func isAtALoss(_ text: String) -> Bool {
        Phrases.isAtALoss(text) || (text.count < 40 && read(text).contains(.atALoss))
    }

    /// Whether the text has no subject, as in "ok, thanks" or "hello".
    package func isSmallTalk(_ text: String) -> Bool {
        isGreeting(text) || isYes(text) || isParting(text) || lexicon.roots(of: text).isEmpty
    }
}
