import JSONDocuments
import Localization

/// Makes the bot that a customer of one language talks with, and finds what that language lacks.
struct BotTranslator {
    private(set) var bot: Bot
    /// The texts that a customer would see in the original language, and the intents without examples.
    private(set) var gaps: [BotGap] = []
    /// The place of each variant in the document, by the pointer of its original.
    private(set) var origins: [String: String] = [:]

    private let original: Bot
    private let language: LanguageTag
    private let catalogue: TextCatalogue

    /// - Parameter language: one of the bot's ``Bot/servedLanguages``.
    init(_ original: Bot, into language: LanguageTag, _ catalogue: TextCatalogue) {
        self.original = original
        self.language = language
        self.catalogue = catalogue
        bot = original
        translateTexts()
        guard !isOriginal else { return }
        bot.language = language.text
        bot.noneExamples = original.translatedNoneExamples?[language.text] ?? []
        origins["/noneExamples"] = "/translatedNoneExamples/\(language)"
        let intents = original.intents.enumerated().map { translated($1, at: "/intents/\($0)") }
        bot.intents = intents
        if let code = original.dialogflow?.languageCode {
            let own = variant(of: code, at: "/dialogflow/languageCode")
            bot.dialogflow?.languageCode = own
        }
        if let locale = original.lex?.localeId {
            let own = variant(of: locale, at: "/lex/localeId")
            bot.lex?.localeId = own
        }
    }

    private var isOriginal: Bool { language.text == original.language }

    /// Returns the original if it has no variant.
    private mutating func variant(of text: String, at pointer: String, isNeeded: Bool = true) -> String {
        guard !isOriginal else { return text }
        origins[pointer] = "/translations/\(language)/\(text.pointerEscaped)"
        if let variant = original.variant(of: text, in: language) { return variant }
        if isNeeded, text.contains(where: \.isLetter) {
            gaps.append(BotGap(language: language.text, pointer: pointer, text: text))
        }
        return text
    }

    private mutating func translateTexts() {
        // A released bot can have kept the language "en" although its texts are in another.
        let isEnglish =
            language.base == "en"
            && (!isOriginal || original.saidLanguage?.tag == "en"
                || original.texts.notUnderstood == BotTexts.apology.english)
        func text(_ own: String?, _ standard: CustomerText, _ name: String) -> String? {
            if let own, own != standard.english { return variant(of: own, at: "/texts/\(name)") }
            let authored = isOriginal ? nil : original.variant(of: standard.english, in: language)
            let builtIn = catalogue.translation(of: standard, in: language) ?? (isEnglish ? standard.english : nil)
            if isOriginal || (authored == nil && builtIn != nil) { return builtIn ?? own }
            return variant(of: standard.english, at: "/texts/\(name)")
        }
        var texts = original.texts
        for (name, field, standard) in BotTexts.stored {
            texts[keyPath: field] = text(texts[keyPath: field], standard, name) ?? standard.english
        }
        for (name, field, standard) in BotTexts.unstored {
            texts[keyPath: field] = text(texts[keyPath: field], standard, name)
        }
        for (name, field, standard) in BotTexts.optional {
            let own = texts[keyPath: field]
            let isAuthored = own != nil || original.variant(of: standard.english, in: language) != nil
            let builtIn = catalogue.translation(of: standard, in: language) ?? (isEnglish ? standard.english : nil)
            texts[keyPath: field] = isAuthored ? text(own, standard, name) : builtIn
        }
        bot.texts = texts
    }

    private mutating func translated(_ given: BotIntent, at path: String) -> BotIntent {
        var intent = given
        let readsBack = original.service == nil && given.confirms ?? (original.confirms == true)
        intent.examples = given.translatedExamples?[language.text] ?? []
        origins["\(path)/examples"] = "\(path)/translatedExamples/\(language)"
        if intent.examples.isEmpty, original.recognition == .examples {
            gaps.append(BotGap(language: language.text, pointer: "\(path)/examples", text: nil))
        }
        // Without a label, the intent is named by its first example, or else by its id.
        let isNamed =
            given.label != nil || readsBack
            || (intent.examples.isEmpty && [.languageModel, .engine].contains(original.recognition))
        let title = variant(of: given.title, at: "\(path)/label", isNeeded: isNamed)
        intent.label = given.label == nil ? nil : title
        intent.confirmation = given.confirmation.map { variant(of: $0, at: "\(path)/confirmation") }
        intent.reply = given.reply.map { variant(of: $0, at: "\(path)/reply") }
        intent.cards = translated(given.cards, at: "\(path)/cards")
        intent.slots = given.slots.enumerated().map { translated($1, at: "\(path)/slots/\($0)", isNamed: readsBack) }
        return intent
    }

    private mutating func translated(_ given: BotSlot, at path: String, isNamed: Bool) -> BotSlot {
        var slot = given
        slot.prompt = variant(of: given.prompt, at: "\(path)/prompt")
        slot.label = variant(of: given.title, at: "\(path)/label", isNeeded: isNamed)
        slot.cues = given.translatedCues?[language.text] ?? []
        slot.cards = translated(given.cards, at: "\(path)/cards")
        for (index, value) in given.values.enumerated() {
            let isShown = !given.sensitive && original.service == nil
            let name = variant(of: value.value, at: "\(path)/values/\(index)/value", isNeeded: isShown)
            slot.values[index].synonyms = [name] + (value.translatedSynonyms?[language.text] ?? [])
        }
        return slot
    }

    private mutating func translated(_ cards: [BotCard]?, at path: String) -> [BotCard]? {
        cards?.enumerated().map { index, given in
            var card = given
            card.title = variant(of: given.title, at: "\(path)/\(index)/title")
            card.text = given.text.map { variant(of: $0, at: "\(path)/\(index)/text") }
            for (number, button) in given.buttons.enumerated() {
                card.buttons[number].label = variant(of: button.label, at: "\(path)/\(index)/buttons/\(number)/label")
            }
            return card
        }
    }
}
