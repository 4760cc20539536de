import Localization
import SaidValues
import TextAnalysis

extension Turn {
    /// The phrases of the present question's language, and of the customer's.
    var phrasebooks: [Phrasebook] {
        let asked = (program.questionLanguage(in: state) ?? saidContext.language?.tag).flatMap(LanguageTag.init)
        let languages = asked == state.conversationLanguage ? [asked] : [asked, state.conversationLanguage]
        return languages.map { .named($0, in: program.organization.catalogue) }
    }

    /// Whether a message refuses to answer the open question.
    /// - Parameters:
    ///   - kind: nil for a free text.
    ///   - reading: the answer that the message would otherwise be.
    func isRefusal(_ text: String, of kind: SaidKind?, readAs reading: Reading) -> Bool {
        let books = phrasebooks
        let isWithheld = books.contains { $0.withholds(text) }
        switch kind {
        case nil:
            let question = saidContext.question
            // The flow expects a word that its question offers, as in "Type skip if you have none".
            guard !isWithheld else { return !Phrasebook.english.read(question).contains(phrase: text) }
            return books.contains { $0.declines(text) } && books.allSatisfy { !$0.isPolar(question) }
        case .yesNo: return isWithheld
        case .choice: return reading == .nothing && isWithheld
        default:
            // After "Did you mean", a no only rejects the candidates.
            let isDeclined = state.candidates.isEmpty && books.contains { $0.declines(text) }
            return reading == .nothing && (isWithheld || isDeclined)
        }
    }
}
