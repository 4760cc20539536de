import AppCore
import Campaigns
import Channels
import Foundation
import Localization

/// Fills a template that the provider has approved with a contact's values.
struct TemplateComposer: Sendable {
    /// A template that WhatsApp has refused is read again before its campaign continues.
    private static let approved = ExpiringCache<[String], MessageTemplate>(
        lifetime: AttemptLedger.templatePause, capacity: 1_000)
    /// Fits every kind of variable, also the address of a file.
    private static let sampleValue = "https://example.com/sample"

    private let template: MessageTemplate
    private let variables: [String: ContactTemplate]

    /// - Parameter isStarting: asks the provider even if the template is known, and checks the fixed values too.
    /// - Throws: ``ChannelFailure`` with the reason why the campaign cannot use the template.
    init(
        _ choice: MessagingSettings.ApprovedTemplate, list: ContactList, _ context: ChannelContext, isStarting: Bool
    ) async throws {
        template = try await Self.template(choice, context, isFresh: isStarting)
        if let missing = template.parameters.first(where: { choice.values[$0] == nil }) {
            throw ChannelFailure.rejected("Its template's variable {{\(missing)}} has no value.")
        }
        if let extra = choice.values.keys.sorted().first(where: { [template] in !template.parameters.contains($0) }) {
            throw ChannelFailure.rejected("Its template has no variable {{\(extra)}}.")
        }
        variables = try choice.values.mapValues(ContactTemplate.init)
        if let problem = list.problem(of: variables.values.flatMap(\.references), besides: []) {
            throw ChannelFailure.rejected("Its template \(problem).")
        }
        guard isStarting else { return }
        let columns = Dictionary(list.columns.map { ($0.name, Self.sampleValue) }) { first, _ in first }
        // An expression may need a real value, such as a number.
        guard let sample = try? content(columns, numbers: nil) else { return }
        try await ChannelNotice(id: "sample", to: context.account.ownAddress, content: sample).check(on: context)
    }

    var isMarketing: Bool { template.isMarketing }

    func content(_ values: [String: String], numbers: NumberStyle?) throws(ContactTemplate.Failure) -> NoticeContent {
        var numbers = numbers
        numbers?.language = LanguageTag(template.language)
        var parameters: [String: String] = [:]
        for name in template.parameters {
            // WhatsApp refuses line breaks, tabs and runs of spaces in a value.
            let words =
                try variables[name]?.render(values, numbers: numbers).split(whereSeparator: \.isWhitespace) ?? []
            guard !words.isEmpty else { throw .init("The template's variable {{\(name)}} is empty.") }
            parameters[name] = words.joined(separator: " ")
        }
        var content = NoticeContent(text: template.text.filling(parameters))
        content.template = .init(name: template.name, language: template.language, parameters: parameters)
        return content
    }

    private static func template(
        _ choice: MessagingSettings.ApprovedTemplate, _ context: ChannelContext, isFresh: Bool
    ) async throws -> MessageTemplate {
        let key = [context.key, choice.name, choice.language]
        if !isFresh, let known = approved.value(for: key, now: context.services.now) { return known }
        let templates = try await context.account.templates(context)
        guard let found = templates.first(where: { $0.name == choice.name && $0.language == choice.language }) else {
            throw ChannelFailure.rejected(
                "Its template \"\(choice.name)\" is not approved in the language \(choice.language). "
                    + "WhatsApp may have paused or disabled it.")
        }
        approved.set(found, for: key, now: context.services.now)
        return found
    }
}
