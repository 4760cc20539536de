import AppCore
import BusinessHours
import FlowRuns
import JSONDocuments
import Knowledge
import Languages
import Localization
import MessageStore
import TandemSDK

/// The settings of the widget on one site.
package struct WebDeployment: StandbyKind {
    enum Mode: String, Choice {
        case chat, messaging

        var mediaType: String { self == .chat ? "chat" : "message" }
    }

    enum Position: String, Choice {
        case right, left
    }

    package static let lastingChanges: LastingChanges = .deletionWithSecret
    package static let info = KindInfo(
        path: "web-deployments", title: "Chat widgets", singular: "chat widget",
        description: "The chat widget on a site: where it may appear, how it looks, and where its conversations go.",
        read: .manageDeployments, write: .manageDeployments)
    package static let rules = [
        "name": FieldRule(.text(1...200)),
        "mode": FieldRule(
            note: "A chat is live and ends for good. Messaging continues whenever the visitor writes again.",
            standard: "chat"),
        "allowedOrigins": SiteOrigins.rule,
        "title": FieldRule(
            .text(1...100), note: "The heading of the chat window.",
            standard: .text(CustomerText("Chat with us").english)),
        "welcomeMessage": FieldRule(
            .text(0...1_000), standard: .text(CustomerText("Hello! How can we help?").english), widget: .multiline),
        "color": FieldRule(.text(7...7, colorPattern), standard: "#2f5bea", widget: .color),
        "position": FieldRule(note: "The corner of the page.", standard: "right"),
        "askName": FieldRule(title: "Ask for a name", note: "Shown before the first message.", standard: true),
        "askEmail": FieldRule(
            title: "Ask for an email address", note: "It identifies the customer without proof.", standard: true),
        "routeByClaim": FieldRule(
            title: "Route by typed addresses",
            note: "Anyone who types a customer's address then gets that customer's priority and last agent."),
        "greetVerifiedOnly": FieldRule(
            title: "No personal greeting for typed addresses",
            note: "Without it, anyone who types a customer's address gets that customer's treatment and greeting.",
            standard: true),
        "topics": FieldRule(
            title: "Subjects", note: "Visitors choose one if there are several.", count: 1...20, unique: "id"),
        "flow": FieldRule(
            .identifier, note: "A published flow that serves visitors first. The subject's queue is the fallback.",
            references: "flows"),
        "hoursServiceLine": FieldRule(
            .identifier, title: "Opening hours",
            note: "The service line whose opening hours apply. By default the organization's.",
            references: "service-lines"),
        "alwaysOpen": .alwaysOpen,
        "hideWhenClosed": FieldRule(
            note: "Hides the chat button while it is closed. By default only with a service line of its own."),
        "closedMessage": FieldRule(
            .text(1...1_000), standard: .text(CustomerText("We are closed at the moment.").english), widget: .multiline),
        "idleSeconds": FieldRule(
            .integer(30...86_400), title: "Idle timeout (seconds)",
            note: "A connected chat closes after this much silence.", standard: 900),
        "idleMessage": FieldRule(
            .text(1...1_000), standard: .text(CustomerText("This chat was closed because of inactivity.").english),
            widget: .multiline),
        "disconnectSeconds": FieldRule(
            .integer(20...3_600), title: "Disconnect timeout (seconds)",
            note: "A chat closes this long after the visitor has left the site.", standard: 60),
        "allowFiles": FieldRule(note: "Visitors may send files and images.", standard: true),
        "fileTypes": FieldRule(
            note: "The kinds of files that visitors may send.", standard: ["images", "documents", "video"],
            count: 1...4, unique: ""),
        "askRating": FieldRule(
            title: "Ask for a rating", note: "Shown when a conversation with an agent has ended.", standard: false),
        "mailbox": FieldRule(
            .identifier, title: "Mailbox for unread replies",
            note: "It emails unread replies to visitors whose address is confirmed.", references: "mailboxes"),
        "cookieDomain": FieldRule(.text(1...253), note: "Keeps one chat across subdomains, as shop.example."),
        "signedIdentity": FieldRule(
            note: "The site may vouch for signed-in customers. Turning it off deletes both secrets.", standard: false),
        "identitySecret": FieldRule(
            .text(32...200), note: "The site's server signs identities with it.", widget: .signingSecret,
            isSecret: true),
        "secondIdentitySecret": FieldRule(
            .text(32...200), note: "Also accepted, so that the site can change its secret without a gap.",
            widget: .signingSecret, isSecret: true),
        "knowledgeBase": FieldRule(
            .identifier, note: "Visitors can search its public articles, also while the chat is closed.",
            references: "knowledge-bases"),
        "articleLanguage": FieldRule(Stemmer.language, note: "Default: that of the knowledge base."),
        "language": .language(
            note: "Of these texts, and for visitors whose own is not offered. "
                + "Without it, further languages or translations, the widget is always English."),
        "languages": .language(
            title: "Further languages", note: "Limits the languages that visitors get. Default: all that have texts.",
            count: 0...Translations.languageLimit),
        "translations": .translations,
        "coBrowse": FieldRule(title: "Co-browse", note: "Lets visitors share the page with their agent."),
        "division": FieldRule(.identifier, note: "Limits it to the queues and service lines of this division."),
    ]

    private static let colorPattern = "^#[0-9A-Fa-f]{6}$"

    let name: String
    let mode: Mode
    package let allowedOrigins: [String]
    let title: String
    let welcomeMessage: String
    package let color: String
    let position: Position
    let askName: Bool
    let askEmail: Bool
    let routeByClaim: Bool?
    let greetVerifiedOnly: Bool
    let topics: [WebTopic]
    let flow: String?
    let hoursServiceLine: String?
    let alwaysOpen: Bool?
    let hideWhenClosed: Bool?
    let closedMessage: String
    let idleSeconds: Int
    let idleMessage: String
    let disconnectSeconds: Int
    let allowFiles: Bool
    let fileTypes: [FileType.Group]
    let askRating: Bool
    let mailbox: String?
    let cookieDomain: String?
    let signedIdentity: Bool
    let identitySecret: String?
    let secondIdentitySecret: String?
    let knowledgeBase: String?
    let articleLanguage: String?
    let language: String?
    let languages: [String]?
    let translations: Translations?
    package let coBrowse: CoBrowseSettings?
    package let division: String?

    package var mediaType: String { mode.mediaType }

    /// A topic's own queue takes precedence over that of its service line.
    package func mediaType(sentTo reference: Reference) -> String? {
        guard reference.kind == "service-lines" else { return mediaType }
        let routes = topics.indices.filter { topics[$0].queue == nil }.map { "/topics/\($0)/serviceLine" }
        return routes.contains(reference.pointer) ? mediaType : nil
    }
    package var secretDestination: [String] { signedIdentity ? ["signedIdentity"] : [] }
    var identitySecrets: [String] { signedIdentity ? [identitySecret, secondIdentitySecret].compactMap(\.self) : [] }

    package func problems() -> [FieldProblem] {
        SiteOrigins.problems(of: allowedOrigins)
            + SiteOrigins.problems(of: coBrowse?.assetOrigins ?? [], at: "/coBrowse/assetOrigins")
            + (color.fits(pattern: Self.colorPattern) ? [] : [FieldProblem("/color", "must be a colour as #2f5bea")])
            + topics.enumerated().flatMap { $1.problems(at: "/topics/\($0)") }
            + SiteOrigins.problems(ofCookieDomain: cookieDomain, among: allowedOrigins) + languageProblems
    }

    private var languageProblems: [FieldProblem] {
        LanguageTag.problems(of: language, at: "/language") + translations.problems()
            + (languages ?? []).enumerated().flatMap { LanguageTag.problems(of: $1, at: "/languages/\($0)") }
    }

    package func problems(checkedWith services: Services) async throws -> [FieldProblem] {
        var references = RouteReferences(division: division, mediaType: mode.mediaType, services)
        references.add("/hoursServiceLine", kind: "service-lines", id: hoursServiceLine)
        for (index, topic) in topics.enumerated() {
            references.add(
                "/topics/\(index)", queue: topic.queue, serviceLine: topic.serviceLine, language: topic.language,
                skills: topic.skills?.map(\.skill) ?? [])
        }
        var checks = KindChecks(services, division: division)
        try await checks.expectDocument("mailboxes", mailbox, at: "/mailbox")
        if let mailbox, checks.problems.isEmpty {
            let canSend = try await services.customerMailer?.canSend(from: mailbox, services) ?? false
            checks.expect(canSend, "/mailbox", "has no outgoing server")
        }
        return try await references.problems(flow: flow, at: "/flow") + checks.problems
            + ConfigurationStore<KnowledgeBase>(services).problems(
                ofReference: knowledgeBase, at: "/knowledgeBase", in: division)
    }
}

/// A subject that visitors can choose, with its routing.
struct WebTopic: APIModel {
    struct WebTopicSkill: APIModel {
        private static let proficiency = FieldRule(.number(0...5, step: 0.1))
        static let rules = [
            "skill": FieldRule(.identifier, references: "skills"), "minimumProficiency": proficiency,
            "maximumProficiency": proficiency,
        ]

        let skill: String
        let minimumProficiency: Double?
        let maximumProficiency: Double?
    }

    static let rules = [
        "id": FieldRule(.identifier), "label": FieldRule(.text(1...100), note: "Visitors and agents see it."),
        "queue": FieldRule(.identifier, note: "Either a queue or a service line.", references: "queues"),
        "serviceLine": FieldRule(.identifier, note: "Brings its queue, skills and hours.", references: "service-lines"),
        "skills": FieldRule(count: 0...20, unique: "skill"), "language": FieldRule(.identifier, references: "skills"),
        "priority": FieldRule(.integer(-25_000_000...25_000_000)),
    ]

    let id: String
    let label: String
    let queue: String?
    let serviceLine: String?
    let skills: [WebTopicSkill]?
    let language: String?
    let priority: Int?

    var skillRequests: [SkillRequest]? {
        skills?.map {
            SkillRequest($0.skill, minimumProficiency: $0.minimumProficiency, maximumProficiency: $0.maximumProficiency)
        }
    }

    func problems(at pointer: String) -> [FieldProblem] {
        let reversed = (skills ?? []).enumerated().filter { $1.minimumProficiency ?? 0 > $1.maximumProficiency ?? 5 }
        let target =
            queue == nil ? "is required unless there is a service line" : "must be empty when there is a service line"
        return reversed.map {
            FieldProblem("\(pointer)/skills/\($0.offset)/maximumProficiency", "is below the minimum")
        }
            + ((queue == nil) == (serviceLine == nil) ? [FieldProblem("\(pointer)/queue", target)] : [])
    }
}
