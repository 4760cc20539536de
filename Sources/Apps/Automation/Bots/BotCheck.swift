import AppCore
import Expressions
import FlowEngine
import JSONDocuments
import Knowledge
import TandemSDK
import TextAnalysis

/// Finds the mistakes of a bot that its schema cannot.
struct BotCheck {
    private static let formatLimit = 50
    /// The other fields of a bot step's variable.
    static let reservedNames = ["intent", "reason"]

    private(set) var problems: [FieldProblem] = []
    /// The templates that always fail.
    private(set) var typeProblems: [FieldProblem] = []

    init(_ bot: Bot) {
        expect(
            bot.recognition != .engine || bot.engineUrl != nil, "/engineUrl", "is required for recognition by an engine"
        )
        expect(
            bot.engineToken?.utf8.allSatisfy({ (0x21...0x7E).contains($0) }) != false, "/engineToken",
            "must be ASCII, without spaces")
        expect(
            bot.intents.map(\.examples.count).reduce(0, +) <= Bot.exampleLimit, "/intents",
            "must have at most \(Bot.exampleLimit) examples")
        expect(
            bot.sensitiveFormats.count <= Self.formatLimit, "/intents",
            "must have at most \(Self.formatLimit) sensitive formats")
        expect(
            bot.texts.yes.count <= 80 && bot.texts.no.count <= 80, "/texts",
            "must have at most 80 characters for yes and for no")
        var owners: [String: String] = [:]
        for example in bot.noneExamples { owners[Words.key(of: example)] = "the sentences that mean no intent" }
        let sensitive = Set(bot.slots.filter(\.sensitive).map(\.name))
        for (index, intent) in bot.intents.enumerated() {
            let path = "/intents/\(index)"
            let own = "the intent \(intent.id)"
            expect(
                bot.recognition != .examples || !intent.examples.isEmpty, "\(path)/examples",
                "needs at least one sentence")
            expect(
                intent.wrapUpCode.map(bot.wrapUpCodes.contains) ?? true, "\(path)/wrapUpCode",
                "is not one of the bot's wrap-up codes")
            for (number, example) in intent.examples.enumerated() {
                let owner = owners.updateValue(own, forKey: Words.key(of: example)) ?? own
                expect(owner == own, "\(path)/examples/\(number)", "is also in \(owner)")
            }
            check(intent.confirmation, at: "\(path)/confirmation", slots: intent.slots[...])
            check(intent.reply, at: "\(path)/reply", slots: intent.slots[...])
            check(
                intent.cards, at: "\(path)/cards", slots: intent.slots[...], values: bot.intentIDs, of: "an intent's id"
            )
            expect(intent.reply != nil || intent.cards?.isEmpty != false, "\(path)/reply", "is required with cards")
            for (number, slot) in intent.slots.enumerated() {
                let path = "\(path)/slots/\(number)"
                check(slot, at: path)
                check(slot.prompt, at: "\(path)/prompt", slots: intent.slots[..<number])
                check(
                    slot.cards, at: "\(path)/cards", slots: intent.slots[..<number],
                    values: slot.sensitive ? [] : slot.values.map(\.value),
                    of: "a value of a list that is not sensitive")
                expect(
                    slot.sensitive == sensitive.contains(slot.name), "\(path)/sensitive",
                    "must be true, as in the other slots of this name")
            }
        }
    }

    static func problems(ofReferencesIn bot: Bot, _ services: Services) async throws -> [FieldProblem] {
        let library = KnowledgeLibrary(services)
        var problems = try await library.providers.problems(
            ofReference: bot.provider, at: "/provider", in: bot.division)
        if problems.isEmpty, bot.converses,
            try await library.providers.document(bot.provider, usableIn: bot.division)?.chatModel == nil
        {
            problems.append(FieldProblem("/provider", "must have a chat model, to recognize intents or write answers"))
        }
        for (index, id) in bot.knowledgeBases.enumerated() {
            problems += try await library.bases.problems(
                ofReference: id, at: "/knowledgeBases/\(index)", in: bot.division)
        }
        let cluster = services.cluster.client(forChannel: Bots.name)
        for (index, id) in bot.wrapUpCodes.enumerated() {
            let code: Empty? = try await cluster.referencedDocument("wrap-up-codes", id)
            if code == nil { problems.append(FieldProblem("/wrapUpCodes/\(index)", "does not exist")) }
        }
        if let problem = bot.engineUrl.flatMap(services.outbound.policy.problem) {
            problems.append(FieldProblem("/engineUrl", problem))
        }
        if let problem = bot.serviceEndpoint.flatMap(services.outbound.policy.problem) {
            problems.append(FieldProblem(bot.lex == nil ? "/dialogflow/endpoint" : "/lex/endpoint", problem))
        }
        return problems
    }

    private mutating func expect(_ isMet: Bool, _ pointer: String, _ detail: @autoclosure () -> String) {
        if !isMet { problems.append(FieldProblem(pointer, detail())) }
    }

    private mutating func check(_ slot: BotSlot, at path: String) {
        expect(
            CELExpression.isVariableName(slot.name) && !Self.reservedNames.contains(slot.name), "\(path)/name",
            "must be letters, digits and _, not start with a digit, and not be intent, reason or a reserved word")
        expect(
            (slot.type == .list) != slot.values.isEmpty, "\(path)/values", "are needed for a list, and only for a list")
        expect(
            (slot.type == .pattern) != slot.formats.isEmpty, "\(path)/formats",
            "are needed for a pattern, and only for a pattern")
        for (index, format) in slot.formats.enumerated() {
            let isRegularExpression = format.contains { "\\[]{}^$".contains($0) }
            expect(
                TextFormat(format).hasPlaceholder && !isRegularExpression, "\(path)/formats/\(index)",
                "must be a shape such as ORD-######, with # for a digit, @ for a letter or * for either")
        }
    }

    private mutating func check(
        _ cards: [BotCard]?, at path: String, slots: ArraySlice<BotSlot>, values: [String], of owner: String
    ) {
        for (index, card) in (cards ?? []).enumerated() {
            let path = "\(path)/\(index)"
            check(card.title, at: "\(path)/title", slots: slots)
            check(card.text, at: "\(path)/text", slots: slots)
            check(card.image, at: "\(path)/image", slots: slots, isAddress: true)
            for (number, button) in card.buttons.enumerated() {
                let path = "\(path)/buttons/\(number)"
                check(button.url, at: "\(path)/url", slots: slots, isAddress: true)
                expect(button.label.nonBlank != nil, "\(path)/label", "must not be blank")
                expect((button.url == nil) != (button.value == nil), "\(path)/value", "is needed, or else a url")
                expect(button.value.map(values.contains) ?? true, "\(path)/value", "must be \(owner)")
            }
        }
    }

    private mutating func check(_ source: String?, at path: String, slots: ArraySlice<BotSlot>, isAddress: Bool = false)
    {
        guard let source else { return }
        do {
            let template = try TextTemplate(source)
            expect(!isAddress || template.isCardAddress, path, CardMessage.addressRule)
            let report = template.check { name in
                slots.first { $0.name == name }.map { .init(declared: $0.kind.typeName) }
                    ?? (name == HoursText.variable ? .string : nil)
            }
            typeProblems += report.fatalMistakes.map { FieldProblem(path, $0) }
            for name in template.references.map(\.name) {
                let slot = slots.first { $0.name == name }
                expect(
                    slot != nil || name == HoursText.variable, path,
                    "uses {{\(name)}}, which is no slot that is filled by then")
                expect(slot?.sensitive != true, path, "uses the sensitive slot \(name)")
            }
        } catch {
            expect(false, path, error.description)
        }
    }
}
