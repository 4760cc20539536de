import Alerts
import AppCore
import Database
import Drafts
import JSONDocuments
import Knowledge
import Languages
import Localization
import Reporting

/// A bot's intents, knowledge and texts.
package struct Bot: DraftedKind {
    enum Recognition: String, Choice {
        case examples, languageModel, engine, dialogflow, lex
    }

    enum AnswerMode: String, Choice {
        case highlight, generate
    }

    package static let info = KindInfo(
        path: "bots", title: "Bots", singular: "bot",
        description: "Recognize requests, collect details and answer from articles, as a step of a flow.",
        read: .readBots,
        write: .editBots)
    package static let refusesDeletionInUse = true
    package static let byteLimit = 2 << 20
    package static let defaultThreshold = 0.6
    static let intentLimit = 200
    static let exampleLimit = 15_000
    private static let variantLimit = 10_000
    static let noneExampleLimit = 2_000
    private static let share = Schema.number(0...1, step: nil)
    package static let rules = [
        "name": FieldRule(.text(1...200)), "division": FieldRule(.identifier),
        "language": FieldRule(
            Stemmer.language, note: "Of its articles, and of the values that customers say.", standard: "en"),
        "languages": FieldRule(
            .text(2...LanguageTag.lengthLimit), title: "Further languages",
            note: "Tags such as de or pt-BR. Each needs its examples and translations.", count: 0...languageLimit,
            unique: ""),
        "translations": FieldRule(
            .map(.free(1...2_000), BotTexts.text, maximum: variantLimit),
            note: "By language tag, and then by the original text.", count: 0...Translations.languageLimit),
        "translatedNoneExamples": .byLanguage(BotIntent.sentence, limit: noneExampleLimit),
        "intents": FieldRule(standard: [], count: 0...intentLimit, unique: "id"),
        "noneExamples": FieldRule(
            BotIntent.sentence, note: "Sentences that mean none of the intents.", standard: [],
            count: 0...noneExampleLimit),
        "threshold": FieldRule(
            share, note: "The lowest confidence of an intent, and score of an article.",
            standard: .number(defaultThreshold)),
        "retries": FieldRule(.integer(0...5), note: "How often to ask again before handing over.", standard: 1),
        "confirms": FieldRule(
            note:
                "Reads a task's values back before it is carried out. By default only if its path changes another system."
        ),
        "recognition": FieldRule(
            note: "A language model reads descriptions, and falls back on the examples. Dialogflow and Lex conduct "
                + "the whole dialog.", standard: "examples"),
        "provider": FieldRule(.identifier, title: "Model provider", references: "model-providers"),
        "engineUrl": FieldRule(.text(1...2_000), title: "Engine URL"),
        "engineToken": FieldRule(.text(1...4_000), note: "Sent as a bearer token.", isSecret: true),
        "serviceAccountKey": FieldRule(.text(1...10_000), note: "For Dialogflow: the JSON key file.", isSecret: true),
        "secretAccessKey": FieldRule(.text(1...200), note: "For Lex.", isSecret: true),
        "sessionToken": FieldRule(.text(1...8_000), note: "For Lex, with temporary credentials.", isSecret: true),
        "engineTimeoutSeconds": FieldRule(.integer(1...10), standard: 3),
        "knowledgeBases": FieldRule(.identifier, standard: [], count: 0...5, unique: "", references: "knowledge-bases"),
        "answerMode": FieldRule(
            note: "Quote an article, or let the language model write from articles.", standard: "highlight"),
        "summary": FieldRule(note: "Writes a summary at the end of each session.", standard: true),
        "wrapUpCodes": FieldRule(
            .identifier, title: "Wrap-up codes", note: "The codes that a session can get. The first is the default.",
            standard: [], count: 0...50, unique: "", references: "wrap-up-codes"),
        "texts": FieldRule(standard: [:]),
        "tests": FieldRule(note: "A draft is published only if all pass.", count: 0...BotTest.limit),
    ]

    package let name: String
    package let division: String?
    var language: String
    let languages: [String]?
    var intents: [BotIntent]
    var noneExamples: [String]
    let translatedNoneExamples: [String: [String]]?
    let threshold: Double
    let retries: Int
    let confirms: Bool?
    let recognition: Recognition
    let provider: String?
    let engineUrl: String?
    let engineToken: String?
    var dialogflow: DialogflowAgent?
    let serviceAccountKey: String?
    var lex: LexBot?
    let secretAccessKey: String?
    let sessionToken: String?
    let engineTimeoutSeconds: Int
    let knowledgeBases: [String]
    let answerMode: AnswerMode
    let summary: Bool
    let wrapUpCodes: [String]
    package internal(set) var texts: BotTexts
    /// In the shape of ``Translations``, which cannot tell a missing variant from one that equals its original.
    let translations: [String: [String: String]]?
    let tests: [BotTest]?

    package var secretDestination: [String] {
        [engineUrl ?? "", serviceEndpoint].compactMap { $0.map(OutboundClient.origin) }
    }
    package var intentIDs: [String] { intents.map(\.id) }
    /// Whether a chat model reads the customer's messages, and so the earlier turns too.
    var converses: Bool { recognition == .languageModel || answerMode == .generate }
    var slots: [BotSlot] { intents.flatMap(\.slots) }
    var sensitiveFormats: [String] { Set(slots.filter(\.sensitive).flatMap(\.formats)).sorted() }

    subscript(intent id: String?) -> BotIntent? { intents.first { $0.id == id } }

    package var newValues: [String] {
        intents.enumerated().flatMap { index, intent in
            let slots = intent.slots.enumerated().flatMap { number, slot in
                [slot.type == .time ? "slots/\(number)/type" : nil, slot.cards.map { _ in "slots/\(number)/cards" }]
            }
            let own = [intent.cards.map { _ in "cards" }, intent.confirms == true ? "confirms" : nil]
            return (slots + own).compactMap { $0.map { "/intents/\(index)/\($0)" } }
        } + (confirms == true ? ["/confirms"] : []) + (service == nil ? [] : ["/recognition"])
            + (languages?.isEmpty == false ? ["/languages"] : [])
    }

    package func problems() -> [FieldProblem] { BotCheck(self).problems + serviceProblems + languageProblems }

    package func problems(checkedWith services: Services) async throws -> [FieldProblem] {
        try await BotCheck.problems(ofReferencesIn: self, services) + gaps(services.catalogue).map(\.problem)
    }

    package func typeProblems(_ services: Services) async throws -> [FieldProblem] { failingTemplates }

    package func problemsOfPublishing(_ services: Services) async throws -> [FieldProblem] {
        try await BotRunner(services).results(ofTestsIn: self).enumerated().compactMap { index, result in
            result.failure.map { FieldProblem("/tests/\(index)/message", $0) }
        }
    }

    package static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        if old?.service != nil { try await ProviderHealth.clear(serviceAccount(of: id), services, in: transaction) }
        guard let new else { return try await discardDraft(id, in: transaction) }
        try await ReportDimension.bot.setName(new.name, of: id, division: new.division, in: transaction)
    }
}

/// A goal that customers have.
struct BotIntent: APIModel {
    static let exampleLimit = 1_000
    static let sentence = Schema.text(1...500)
    static let rules = [
        "id": FieldRule(.identifier), "label": FieldRule(.text(1...80), note: "Offers the intent as a quick reply."),
        "description": FieldRule(sentence, note: "Tells a language model, and agents, what the intent means."),
        "examples": FieldRule(sentence, standard: [], count: 0...exampleLimit),
        "translatedExamples": .byLanguage(sentence, limit: exampleLimit),
        "slots": FieldRule(note: "Asked for in this order.", standard: [], count: 0...20, unique: "name"),
        "confirmation": FieldRule(
            BotTexts.text, note: "A yes-or-no question once the slots are filled. It can use {{slot}}."),
        "confirms": FieldRule(note: "Replaces the bot's setting. False suits a task that only looks something up."),
        "reply": FieldRule(BotTexts.text, note: "With neither a reply nor a path in the flow, the bot hands over."),
        "wrapUpCode": FieldRule(.identifier, note: "One of the bot's codes."), "cards": BotCard.listRule,
    ]

    let id: String
    var label: String?
    let description: String?
    var examples: [String]
    let translatedExamples: [String: [String]]?
    var slots: [BotSlot]
    var confirmation: String?
    let confirms: Bool?
    var reply: String?
    let wrapUpCode: String?
    var cards: [BotCard]?

    var title: String { label ?? String(sentenceFromName: id) }
}

/// A detail that an intent needs.
package struct BotSlot: APIModel {
    enum Kind: String, Choice {
        case text, number, amount, date, time, list, pattern, email, phone, yesNo
    }

    struct BotSlotValue: APIModel {
        static let rules = [
            "value": FieldRule(.text(1...80)), "synonyms": FieldRule(.text(1...80), standard: [], count: 0...20),
            "translatedSynonyms": .byLanguage(.text(1...80), limit: 20),
        ]
        let value: String
        var synonyms: [String]
        let translatedSynonyms: [String: [String]]?
    }

    package static let rules = [
        "name": FieldRule(.text(1...64)), "type": FieldRule(standard: "text"),
        "label": FieldRule(.text(1...80), note: "Names the value in a read-back. Default: the name, in words."),
        "prompt": FieldRule(BotTexts.text, note: "The question for it. It can use earlier slots as {{slot}}."),
        "description": FieldRule(BotIntent.sentence, note: "For a language model."),
        "values": FieldRule(note: "For a list.", standard: [], count: 0...1_000, unique: "value"),
        "formats": FieldRule(
            .text(1...64), note: "For a pattern, as ORD-######: # is a digit, @ a letter, * either.", standard: [],
            count: 0...20),
        "cues": FieldRule(
            .text(1...40), note: "Words that come before the value, such as from.", standard: [], count: 0...10),
        "translatedCues": .byLanguage(.text(1...40), limit: 10),
        "sensitive": FieldRule(note: "Masks the value everywhere. Only data actions get it.", standard: false),
        "optional": FieldRule(note: "The bot goes on if the customer refuses or lacks it. Otherwise it hands over."),
        "cards": BotCard.listRule,
    ]

    let name: String
    var label: String?
    let type: Kind
    var prompt: String
    let description: String?
    var values: [BotSlotValue]
    let formats: [String]
    var cues: [String]
    let translatedCues: [String: [String]]?
    let sensitive: Bool
    let optional: Bool?
    var cards: [BotCard]?

    var title: String { label ?? String(sentenceFromName: name) }
}

extension FieldRule {
    /// The rule of a list's variants for the further languages.
    fileprivate static func byLanguage(_ item: Schema, limit: Int) -> Self {
        Self(.list(item, 0...limit, unique: nil), note: "By language tag.", count: 0...Translations.languageLimit)
    }
}

extension String {
    /// Makes "Order number" of `order-number`, `order_number` and `orderNumber`.
    init(sentenceFromName name: String) {
        let spaced = name.replacing(/([a-z0-9])([A-Z])/) { "\($0.1) \($0.2)" }.replacing(/[-_.]+/, with: " ")
        self = spaced.prefix(1).uppercased() + spaced.dropFirst().lowercased()
    }
}
