import AppCore
import BusinessHours
import FlowRuns
import JSONDocuments
import Languages
import Localization
import TandemSDK

/// Where an account's conversations go, and what is sent to the customer automatically.
package struct ChannelRouting: APIModel {
    package struct KeywordRule: APIModel {
        enum Scope: String, Choice {
            case anywhere, subject, body
        }

        package static let rules = [
            "keywords": FieldRule(.text(1...100), note: "Whole words or phrases, in any case.", count: 1...50),
            "searchIn": FieldRule(standard: "anywhere"), "category": FieldRule(.text(1...100), note: "Agents see it."),
            "queue": FieldRule(.identifier, references: "queues"), "skills": RouteSkill.listRule,
            "priority": RouteSkill.priorityRule, "acknowledgement": ChannelRouting.response("Replaces the account's."),
        ]

        let keywords: [String]
        let searchIn: Scope
        let category: String?
        let queue: String?
        let skills: [RouteSkill]
        let priority: Int?
        let acknowledgement: String?
    }

    package static let rules = [
        "queue": FieldRule(.identifier, note: "The default, and the fallback.", references: "queues"),
        "serviceLine": FieldRule(
            .identifier, note: "Sets the opening hours. While it is open, its queue, skills and treatments apply.",
            references: "service-lines"),
        "alwaysOpen": .alwaysOpen,
        "flow": FieldRule(.identifier, note: "A published flow that serves customers first.", references: "flows"),
        "skills": RouteSkill.listRule, "language": FieldRule(.identifier, references: "skills"),
        "priority": RouteSkill.priorityRule,
        "keywordRules": FieldRule(
            note: "All matching rules add their skills. The first decides the rest.", standard: [], count: 0...50),
        "lastAgent": FieldRule(
            title: "Return to the last agent", note: "A reply skips the flow if that agent is on queue.", standard: true
        ),
        "acknowledgement": response(
            "Sent for a new conversation. It can use {{name|fallback}} and {{subject}}."),
        "closedMessage": response("Sent instead outside the opening hours. The conversation waits for opening."),
        "emergencyMessage": response("Sent instead while the service line has an emergency."),
        "repeatResponseHours": FieldRule(
            .integer(0...720), title: "Pause between identical responses (hours)",
            note: "One person gets the same text only once in this time. "
                + "Default: \(AutomaticResponses.usualPauseHours). With 0, each conversation gets it."),
        "customerLanguage": .language(
            note: "Of its customers and these texts, such as de. A customer's record takes precedence."),
        "translations": .translations,
    ]

    package let queue: String
    let serviceLine: String?
    let alwaysOpen: Bool?
    let flow: String?
    let skills: [RouteSkill]
    let language: String?
    let priority: Int?
    let keywordRules: [KeywordRule]
    let lastAgent: Bool
    let acknowledgement: String?
    let closedMessage: String?
    let emergencyMessage: String?
    let repeatResponseHours: Int?
    let customerLanguage: String?
    let translations: Translations?

    var ownLanguage: LanguageTag? { customerLanguage.flatMap(LanguageTag.init) }

    private static func response(_ note: String) -> FieldRule {
        FieldRule(.text(1...4_000), note: note, widget: .multiline)
    }

    /// Applies the message's own route, then the keyword rules, then the defaults. The default queue stays nil.
    package func route(for message: IncomingMessage) -> RouteChoice {
        let matching = rules(matching: message)
        var route = message.route ?? RouteChoice()
        route.queue = route.queue ?? matching.compactMap(\.queue).first
        route.flow = route.flow ?? (message.route?.queue == nil ? flow : nil)
        route.priority = route.priority ?? matching.compactMap(\.priority).first ?? priority
        route.category = route.category ?? matching.compactMap(\.category).first
        route.acknowledgement = matching.compactMap(\.acknowledgement).first ?? acknowledgement
        var seen: Set<String> = []
        route.skills = (route.skills + matching.flatMap(\.skills) + skills).filter { seen.insert($0.skill).inserted }
        return route
    }

    private func rules(matching message: IncomingMessage) -> [KeywordRule] {
        guard !keywordRules.isEmpty else { return [] }
        let subject = SearchableText(message.subject ?? "")
        let body = SearchableText(message.text.storable(32_768))
        return keywordRules.filter { rule in
            (rule.searchIn != .body && rule.keywords.contains(where: subject.mentions))
                || (rule.searchIn != .subject && rule.keywords.contains(where: body.mentions))
        }
    }

    func problems(of account: some ChannelAccount, _ services: Services) async throws -> [FieldProblem] {
        var references = RouteReferences(division: account.division, mediaType: account.mediaType, services)
        references.add(
            "/routing", queue: queue, serviceLine: serviceLine, language: language, skills: skills.map(\.skill))
        for (index, rule) in keywordRules.enumerated() {
            references.add("/routing/keywordRules/\(index)", queue: rule.queue, skills: rule.skills.map(\.skill))
        }
        return try await references.problems(flow: flow, at: "/routing/flow")
            + LanguageTag.problems(of: customerLanguage, at: "/routing/customerLanguage")
            + translations.problems().map { FieldProblem("/routing" + $0.pointer, $0.detail) }
    }
}

package struct RouteSkill: APIModel {
    package static let listRule = FieldRule(standard: [], count: 0...20, unique: "skill")
    package static let priorityRule = FieldRule(.integer(-25_000_000...25_000_000))
    package static let rules = [
        "skill": FieldRule(.identifier, references: "skills"),
        "minimumProficiency": FieldRule(.number(0...5, step: 0.1)),
    ]

    package let skill: String
    let minimumProficiency: Double?
}

/// The routing of one message.
package struct RouteChoice: Codable, Sendable {
    package var queue: String?
    package var flow: String?
    package var skills: [RouteSkill] = []
    package var priority: Int?
    package var category: String?
    /// The agent who is asked first, and with whom a denied or missed offer is parked.
    package var subscriber: String?
    package internal(set) var acknowledgement: String?

    package init() {}
}
