import Localization
import Synchronization
import TextAnalysis

/// The lists of phrases, which the catalogue translates like texts.
extension Phrasebook {
    package static let english = named(.english, in: TextCatalogue())

    private static let cacheLimit = 100
    private static let cache = Mutex<[[Kind: String]: Phrasebook]>([:])
    /// The English of these kinds is only a sample for translators.
    private static let samples: Set<Kind> = [
        .person, .request, .greeting, .yes, .no, .parting, .goodbye, .atALoss, .refusal, .wrong, .filler, .background,
    ]
    private static let lists: [Kind: CustomerText] = [
        .interjection: CustomerText(
            """
            no, nope, oh, ah, ok, okay, well, actually, sorry, wait, hmm, um, erm, hi, hello, hey, please, pls, \
            just, then, so, and, but, yes, oops, second, thought, thoughts, on
            """),
        .courtesy: CustomerText("please, pls, thanks, thank, you, then, now, for, sorry, actually, anyway, again"),
        .withdrawal: CustomerText(
            """
            forget about it, forget about that, forget about this, forget it, forget that, leave it as it is, leave \
            it, I think I'll keep it, I don't want that, don't bother, dont bother, don't worry about it, dont worry \
            about it, cancel that, cancel it, cancel this, cancel, undo that, stop, it doesn't matter, doesn't \
            matter, doesnt matter, I'll keep it, I'll keep them, ill keep it, I will keep it, I'll leave it, I'll do \
            it later, start over, start again
            """),
        .dismissal: CustomerText(
            """
            never mind that, never mind, nevermind, nvm, scratch that, I've changed my mind, ive changed my mind, I \
            have changed my mind, I changed my mind, changed my mind, I've had second thoughts
            """),
        .needless: CustomerText(
            """
            after all, no longer need, no longer needed, no longer necessary, not needed any more, not needed \
            anymore, need it any more, need it anymore, need that any more, need that anymore, need this anymore, no \
            need, sorted it, it's sorted, problem solved, solved it, figured it out, worked it out, fine as it is, \
            works now, working now, just arrived, just turned up
            """),
        .wish: CustomerText(
            """
            want, would like, I'd like, I need, go ahead, do it, let's, I'll take, can you, could you, can I
            """),
        .cancelling: CustomerText("cancel, cancelled, canceled, cancelling, canceling, cancellation"),
        .pause: CustomerText(
            """
            wait, hold on, hang on, one moment, one second, one sec, one minute, one min, a moment, a second, a sec, \
            a minute, moment, give me a moment, give me a second, give me a sec, give me a minute, wait a moment, \
            wait a second, wait a minute, let me check, let me look, let me see, let me think, let me find it, I'll \
            check, I'll look, brb
            """),
        .repetition: CustomerText(
            """
            what, pardon, come again, repeat, repeat that, say that again, say again, can you repeat that, could you \
            repeat that, can you say that again, could you say that again, what did you say, I didn't hear that, I \
            didn't catch that, what was that, what was the question, repeat the question
            """),
        .back: CustomerText("go back, previous question"),
        .rejection: CustomerText(
            """
            no, nope, nah, neither, none, neither of them, neither of these, neither of those, none of them, none of \
            these, none of those, something else, not really, not that, nein, non
            """),
        .both: CustomerText("both, both of them"),
        .complaint: CustomerText(
            """
            not what I asked, not what I meant, not my question, not helpful, unhelpful, doesn't help, doesnt help, \
            does not help, didn't help, didnt help, did not help, doesn't answer, doesnt answer, does not answer, \
            didn't answer, did not answer, useless
            """),
        .doubt: CustomerText(
            """
            why do you need, why do you want, why do you ask, why are you asking, why would you need, what do you \
            mean, what do you need that for, what do you need it for, do you need that, do you really need, do I \
            have to say
            """),
        .thanks: CustomerText("thanks, thank you, ok, okay"),
        .questionWord: CustomerText(
            """
            how, what, whats, when, where, wheres, why, which, who, do, does, is, are, can, could, will
            """),
        .revision: CustomerText(
            """
            make it, make that, change it to, change that to, I meant, I meant to say, instead
            """),
        .contrast: CustomerText("not, and not"),
        .link: CustomerText("but, is, it is, it's, should be, it should be, was"),
        .refusal: CustomerText("I don't want, do not"),
        .article: CustomerText("the, my, his, her, a, an"),
        .replacement: CustomerText("instead, rather, meant"),
        .declining: CustomerText("no, nope, nah, no way"),
        .skipping: CustomerText(
            """
            skip, skip it, skip this, skip that, skip this one, skip this question, skip that question, can I skip, \
            can I skip this, can we skip this, can we skip that, let's skip that, pass, I'll pass, I pass, next \
            question, no comment, no answer, not telling, not saying, private, that's private, thats private, it's \
            private, that is private, that's personal, it's personal, confidential, that's confidential, it's a \
            secret, anonymous, leave it blank, leave that blank, leave blank, n/a
            """),
        .withholding: CustomerText(
            """
            rather not say, prefer not to say, none of your business, not your business, mind your own business, \
            stay anonymous, remain anonymous, keep that private, keep it private, keep that to myself, you don't \
            need that, you don't need to know, you don't need to know that, rather not answer, rather not answer \
            that, prefer not to answer, prefer not to answer that, don't want to answer, don't want to answer that, \
            do not want to answer, I won't answer that, I refuse to answer, decline to answer
            """),
        .unwilling: CustomerText(
            """
            I'd rather not, id rather not, I would rather not, rather not, I'd prefer not to, I would prefer not to, \
            I prefer not to, prefer not to, I don't want to, I dont want to, I do not want to, I really don't want \
            to, don't want to, dont want to, I don't wanna, I don't wish to, I do not wish to, I won't, I wont, I \
            will not, I'm not going to, im not going to, I am not going to, not going to, I'm not comfortable, I am \
            not comfortable, not comfortable, I don't feel comfortable, I'm not giving, im not giving, I am not \
            giving, not giving, I'm not telling, im not telling, I am not telling, not telling, I'm not saying, I'm \
            not sharing, I am not sharing, not sharing, I refuse, I refuse to, I decline, I decline to, I'd \
            prefer not, I would prefer not, I prefer not, prefer not, I'm not willing to, I am not willing to
            """),
        .disclosing: CustomerText(
            """
            say, saying, tell, telling, give, giving, share, sharing, provide, providing, disclose, disclosing, \
            reveal, revealing, hand out, give out, hand over
            """),
        .polarQuestion: CustomerText(
            """
            any, anything, anything else, if any, do you have, do you need, do you want, do you use, do we, does, \
            did, is there, is it, is this, is that, is the, is your, is anything, are there, are you, are they, was \
            it, was the, was there, were, have you, has, will you be, would you like, should I, should we, shall I, \
            shall we, yes or no
            """),
        .person: CustomerText("agent, human, person, representative"),
        .request: CustomerText("I want, speak to, connect me with, real"),
        .greeting: CustomerText("hello, good morning"),
        .yes: CustomerText("yes, correct, go ahead"),
        .no: CustomerText("no, nothing"),
        .parting: CustomerText("thanks, that is all"),
        .goodbye: CustomerText("bye, goodbye"),
        .atALoss: CustomerText("I don't know, I don't have it"),
        .wrong: CustomerText("wrong, change"),
        .filler: CustomerText("I, my, the, want, can, how"),
        .background: CustomerText(
            """
            I want to paint the fence, How do I bake bread, Where is the north pole, Can you sing, My garden is full \
            of bees
            """),
    ]

    /// Returns the phrases of a language together with the English ones, which customers use in any language.
    package static func named(_ language: LanguageTag?, in catalogue: TextCatalogue) -> Phrasebook {
        var joined: [Kind: String] = [:]
        for (kind, list) in lists {
            let own = catalogue.translation(of: list, in: language ?? .english)
            // English question words, such as "will" and "do", start statements in other languages.
            let isReplaced = samples.contains(kind) || (kind == .questionWord && own != nil)
            joined[kind] = isReplaced ? own : "\(list.english), \(own ?? "")"
        }
        if let known = cache.withLock({ $0[joined] }) { return known }
        let book = Phrasebook(joined)
        cache.withLock {
            if $0.count >= cacheLimit { $0 = [:] }
            $0[joined] = book
        }
        return book
    }
}
