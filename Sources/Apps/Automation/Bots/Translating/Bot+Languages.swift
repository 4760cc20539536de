import AppCore
import FlowEngine
import JSONDocuments
import Localization
import TandemSDK
import TextAnalysis

/// A text without a variant in one of a bot's languages, or an intent without examples in it.
struct BotGap: APIModel {
    static let rules = [
        "pointer": FieldRule(note: "The original's place in the document."),
        "text": FieldRule(note: "The key to add to the language's translations. Absent for examples."),
    ]

    let language: String
    let pointer: String
    let text: String?

    var problem: FieldProblem {
        guard let text else {
            let pointer = pointer.replacing("/examples", with: "/translatedExamples/\(language)")
            return FieldProblem(pointer, "needs at least one sentence")
        }
        return FieldProblem("/translations/\(language)/\(text.pointerEscaped)", "needs a translation")
    }
}

extension Bot {
    static let languageLimit = 20

    var tag: LanguageTag? { LanguageTag(language) }

    /// The original language comes first.
    var servedLanguages: [LanguageTag] { ([language] + (languages ?? [])).compactMap(LanguageTag.init) }

    /// Returns the closest of the bot's languages, or else its original one.
    func language(for wanted: String?) -> LanguageTag {
        wanted.flatMap(LanguageTag.init)?.best(among: servedLanguages) ?? tag ?? .english
    }

    /// Returns the bot with the examples and texts for a customer's language, and with all built-in texts that it has.
    package func serving(_ wanted: String?, _ catalogue: TextCatalogue) -> Bot {
        BotTranslator(self, into: language(for: wanted), catalogue).bot
    }

    package func phrases(in catalogue: TextCatalogue) -> Phrasebook { .named(tag, in: catalogue) }

    func variant(of text: String, in language: LanguageTag) -> String? {
        language.fallbacks.lazy.compactMap { translations?[$0.text]?[text] }.first
    }

    /// Translates a name that the flow or the author knows in the original, such as a list's value.
    func shown(_ name: String) -> String { tag.flatMap { variant(of: name, in: $0) } ?? name }

    func title(of intent: BotIntent) -> String { intent.label ?? shown(intent.title) }

    func gaps(_ catalogue: TextCatalogue) -> [BotGap] {
        servedLanguages.dropFirst().flatMap { BotTranslator(self, into: $0, catalogue).gaps }
    }

    /// The mistakes in the further languages. Those of the original are not repeated.
    var languageProblems: [FieldProblem] {
        var problems = Translations(translations ?? [:]).problems()
        for (index, name) in (languages ?? []).enumerated() where LanguageTag(name)?.text != name || name == language {
            let detail = name == language ? "is the original language" : "must be a language tag, such as de or pt-BR"
            problems.append(FieldProblem("/languages/\(index)", detail))
        }
        for (index, test) in (tests ?? []).enumerated() {
            guard let name = test.language, !servedLanguages.contains(where: { $0.text == name }) else { continue }
            problems.append(FieldProblem("/tests/\(index)/language", "is not one of the bot's languages"))
        }
        guard problems.isEmpty, servedLanguages.count > 1 else { return problems }
        let known = Set((BotCheck(self).problems + serviceProblems).map(\.pointer))
        let schema = Self.schema
        return servedLanguages.dropFirst().flatMap { language in
            let translator = BotTranslator(self, into: language, TextCatalogue())
            let bot = translator.bot
            let lengths = (try? bot.json()).map { schema.problems(of: $0) } ?? []
            let gaps = Set(translator.gaps.map(\.pointer))
            return (BotCheck(bot).problems + bot.serviceProblems + lengths).filter {
                !known.contains($0.pointer) && !gaps.contains($0.pointer)
            }.compactMap(translator.placed)
        }
    }

    /// The templates of any language that always fail.
    var failingTemplates: [FieldProblem] {
        BotCheck(self).typeProblems
            + servedLanguages.dropFirst().flatMap { language in
                let translator = BotTranslator(self, into: language, TextCatalogue())
                return BotCheck(translator.bot).typeProblems.compactMap(translator.placed)
            }
    }
}

extension BotTranslator {
    /// Moves a problem of the translated bot to the variant that causes it. Returns nil if none does.
    fileprivate func placed(_ problem: FieldProblem) -> FieldProblem? {
        if let origin = origins[problem.pointer] { return FieldProblem(origin, problem.detail) }
        if problem.pointer == "/intents" || problem.pointer == "/texts" {
            return FieldProblem(problem.pointer, "\(problem.detail) in \(bot.language)")
        }
        guard let slash = problem.pointer.lastIndex(of: "/") else { return nil }
        return origins[String(problem.pointer[..<slash])].map {
            FieldProblem($0 + problem.pointer[slash...], problem.detail)
        }
    }
}
