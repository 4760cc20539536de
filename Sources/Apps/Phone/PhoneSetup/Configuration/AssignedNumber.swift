import AppCore
import BusinessHours
import Database
import FlowEngine
import Flows
import JSONDocuments
import Languages
import Localization

/// One of the centre's own numbers, and where its calls go.
package struct AssignedNumber: ConfigurationKind {
    package enum Recording: String, Choice {
        case off, announce, ask
    }

    package static let info = KindInfo.telephony(
        "phone-numbers", "Phone numbers", "phone number", "The centre's numbers and extensions, and where they lead.")
    package static let rules = [
        "name": FieldRule(.text(1...200)),
        "number": FieldRule(.text(1...16), note: "Such as +442079460123, or an extension such as 1001."),
        "user": FieldRule(.identifier, note: "Rings this user, without routing or recording.", references: "users"),
        "ringGroup": FieldRule(.identifier, references: "ring-groups"),
        "attendant": FieldRule(
            .identifier, note: "It hears names through the model provider.", references: "attendants"),
        "unassignedForward": FieldRule(
            .text(1...16), title: "While unassigned, forward to",
            note: "Another of the centre's numbers. It also applies once the user is disabled or deleted."),
        "unassignedMessage": FieldRule(
            .text(1...2_000), title: "While unassigned, say", note: "Without it or a forward, calls are refused.",
            widget: .multiline),
        "queue": FieldRule(.identifier, note: "With a flow, this is its fallback.", references: "queues"),
        "serviceLine": FieldRule(
            .identifier, note: "In place of a queue: its hours, emergency switch and menu apply.",
            references: "service-lines"),
        "alwaysOpen": .alwaysOpen,
        "flow": FieldRule(.identifier, note: "Runs before the queue.", references: "flows"),
        "greeting": FieldRule(.text(1...2_000), note: "Spoken first, while the line is open.", widget: .multiline),
        "closedGreeting": FieldRule(
            .text(1...2_000), note: "Spoken before a closed line's action, unless that has a text.", widget: .multiline),
        "emergencyGreeting": FieldRule(
            .text(1...2_000), note: "Spoken before an emergency's action, unless that has a text.", widget: .multiline),
        "recording": FieldRule(
            note: "Announce tells callers that the call is recorded. Ask records only those who agree.", standard: "off"
        ),
        "provider": FieldRule(
            .identifier, title: "Model provider", note: "Speaks prompts and hears callers in the flow.",
            references: "model-providers"),
        "language": FieldRule(
            .text(2...5), note: "Of prompts and callers until a flow chooses another, such as de or en-GB.",
            standard: "en"),
        "translations": .translations,
        "division": FieldRule(.identifier),
    ]

    package let name: String
    package let number: String
    package let user: String?
    package let ringGroup: String?
    package let attendant: String?
    let unassignedForward: String?
    package let unassignedMessage: String?
    package let queue: String?
    package let serviceLine: String?
    package let alwaysOpen: Bool?
    package let flow: String?
    package let greeting: String?
    package let closedGreeting: String?
    package let emergencyGreeting: String?
    package let recording: Recording
    let provider: String?
    let language: String
    package let translations: Translations?
    package let division: String?

    package var speech: Speech { Speech(provider: provider, language: language, division: division) }
    package var isRouted: Bool { queue != nil || serviceLine != nil }

    package func mediaType(sentTo reference: Reference) -> String? { "voice" }

    package func problems() -> [FieldProblem] { translations.problems() }

    package func problems(checkedWith services: Services) async throws -> [FieldProblem] {
        var checks = KindChecks(services, division: division)
        checks.expectNumber(number, at: "/number")
        checks.expect(
            try await !EmergencyNumbers.contain(number, services), "/number",
            "is an emergency number, so dialling it calls the emergency services; choose another extension")
        checks.expect(
            [user, ringGroup, attendant, queue, serviceLine].count { $0 != nil } <= 1, user == nil ? "/queue" : "/user",
            "must be the only one of user, ring group, attendant, queue and service line")
        checks.expectNumber(unassignedForward, at: "/unassignedForward")
        try await checks.expectDocument("ring-groups", ringGroup, at: "/ringGroup")
        try await checks.expectDocument("attendants", attendant, at: "/attendant")
        checks.expect(flow == nil || isRouted, "/queue", "is required with a flow, as its fallback")
        checks.expect(language.fits(pattern: "[a-z]{2}(-[A-Z]{2})?"), "/language", "must be a code such as en or en-GB")
        var languages: Set = [speech.standard]
        if let flow {
            let program = try await FlowLibrary(services).program(flow, of: .conversation, for: division)
            checks.expect(program != nil, "/flow", "names no published flow that is shared or in the same division")
            languages.formUnion(program?.chosenLanguages ?? [])
        }
        try await checks.expectUser(user)
        try await checks.expectInCluster("queues", queue, at: "/queue")
        try await checks.expectInCluster("service-lines", serviceLine, at: "/serviceLine")
        try await checks.expectDocument("model-providers", provider, at: "/provider")
        for language in languages.sorted() {
            try await checks.expectVoice(for: language, from: provider, at: "/provider")
        }
        return checks.problems
    }

    package static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        guard let new, new.number != old?.number else { return }
        try await requireUnique(
            id, at: "/number", limit: 40_000, services, in: transaction, isStoredField: true, by: \.number)
    }
}
