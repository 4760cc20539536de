import AppCore
import Campaigns
import Channels
import Expressions
import Foundation
import JSONDocuments
import Languages
import Localization

/// The text of an SMS or a mail, with placeholders.
struct NotificationTemplate: ConfigurationKind {
    static let info = KindInfo.outbound(
        "notification-templates", "Message templates", "message template", "The texts of SMS and email notifications.")
    static let refusesDeletionInUse = true
    static let rules = [
        "name": FieldRule(.text(1...200)), "subject": FieldRule(.text(1...500), note: "Required for email."),
        "text": FieldRule(
            .text(1...16_000), note: "{{name}} needs a value, and {{contact.name}} may be empty.", widget: .multiline),
        "html": FieldRule(
            .text(1...60_000), title: "HTML", note: "For email, besides the text. Values are escaped.",
            widget: .multiline),
        "language": .language(note: "Of these texts. The value or column named language chooses a translation."),
        "translations": .translations, "division": FieldRule(.identifier),
    ]

    let name: String
    let subject: String?
    let text: String
    let html: String?
    let division: String?
    var language: String?
    var translations: Translations?

    func problems() -> [FieldProblem] {
        let translated = translations.problems { original, variant in
            do {
                let known = try Set(ContactTemplate(original).references.map(\.path))
                let used = try Set(ContactTemplate(variant).references.map(\.path))
                return used == known ? nil : "must have the same placeholders as the original"
            } catch { return "is not a valid template: \(error)" }
        }
        return templateProblems + translated + LanguageTag.problems(of: language, at: "/language")
    }

    private var templateProblems: [FieldProblem] {
        [("subject", subject), ("text", text), ("html", html)].compactMap { field, source in
            do { _ = try source.map(ContactTemplate.init) } catch {
                return FieldProblem("/\(field)", "is not a valid template: \(error)")
            }
            return nil
        }
    }
}

/// Fills a template for one channel.
struct Composer: Sendable {
    static let unsubscribeName = "unsubscribeUrl"
    private static let smsLimit = 1_600
    private static let mailLimit = 32_000
    private static let valueLimit = 1_000

    private let text: ContactTemplate
    private var subject: ContactTemplate?
    private var html: ContactTemplate?
    private var language: LanguageTag?
    private var variants: [LanguageTag: Composer] = [:]

    init(_ template: NotificationTemplate, for channel: OutboundChannel) throws {
        try self.init(template, for: channel, variant: nil)
        for tag in template.translations.languages {
            variants[tag] = try Composer(template, for: channel, variant: tag)
        }
    }

    private init(_ template: NotificationTemplate, for channel: OutboundChannel, variant: LanguageTag?) throws {
        let translate = template.translations.translator(for: variant)
        language = variant ?? template.language.flatMap(LanguageTag.init)
        text = try ContactTemplate(translate(template.text))
        if channel == .email {
            subject = try template.subject.map(translate).map(ContactTemplate.init)
            html = try template.html.map(translate).map(ContactTemplate.init)
        }
    }

    init(column: String) throws { text = try ContactTemplate("{{\(column)}}") }

    var references: [VariableReference] { [text, subject, html].flatMap { $0?.references ?? [] } }

    /// - Parameter given: its value `language` chooses the translation.
    func content(
        _ given: [String: String], numbers: NumberStyle? = nil, unsubscribeURL: String?, _ catalogue: TextCatalogue
    ) throws(ContactTemplate.Failure) -> NoticeContent {
        if let tag = LanguageTag(attributes: given)?.best(among: variants.keys), let variant = variants[tag] {
            return try variant.content(given, numbers: numbers, unsubscribeURL: unsubscribeURL, catalogue)
        }
        var numbers = numbers
        numbers?.language = LanguageTag(attributes: given) ?? language
        var values = given
        values[Self.unsubscribeName] = unsubscribeURL
        var content = try NoticeContent(
            text: text.render(values, numbers: numbers), subject: subject?.render(values, numbers: numbers),
            html: html?.render(values, numbers: numbers, escape: \.htmlEscaped))
        guard content.text.nonBlank != nil else { throw .init("The message is empty.") }
        content.addUnsubscribeLink(unsubscribeURL, in: language, catalogue)
        return content
    }

    /// Returns why the channel cannot carry the message.
    static func excess(of content: NoticeContent, on channel: OutboundChannel) -> String? {
        if let values = content.template?.parameters.values {
            return values.contains { $0.unicodeScalars.count > valueLimit }
                ? "A value is longer than \(valueLimit) characters." : nil
        }
        let (length, limit) =
            channel == .sms ? (content.text.utf16.count, smsLimit) : (content.text.utf8.count, mailLimit)
        return length > limit ? "The text is longer than \(limit) \(channel == .sms ? "characters" : "bytes")." : nil
    }
}

extension NoticeContent {
    /// Sets the headers' link, and appends it to a body that lacks it.
    mutating func addUnsubscribeLink(_ url: String?, in language: LanguageTag?, _ catalogue: TextCatalogue) {
        guard let url else { return }
        let label = catalogue.text(CustomerText("Unsubscribe"), in: language)
        unsubscribeURL = url
        if !text.contains(url) { text += "\n\n\(label): \(url)" }
        guard var body = html, !body.contains(url.htmlEscaped) else { return }
        let end = body.range(of: "</body>", options: [.caseInsensitive, .backwards])?.lowerBound ?? body.endIndex
        body.insert(contentsOf: "<p><a href=\"\(url.htmlEscaped)\">\(label.htmlEscaped)</a></p>", at: end)
        html = body
    }
}
