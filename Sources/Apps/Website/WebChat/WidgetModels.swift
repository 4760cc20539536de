import AppCore
import FlowEngine
import Foundation
import JSONDocuments
import Languages
import Localization
import MessageStore
import TandemSDK

/// The public part of a deployment.
struct WidgetSettings: APIModel {
    struct WidgetTopic: APIModel {
        static let rules = ["unstaffed": FieldRule(note: "True while nobody is on queue to answer it.")]

        let id: String
        let label: String
        let unstaffed: Bool?
    }

    static let rules = [
        "degraded": FieldRule(note: "True while the database is unavailable: no chat can start."),
        "opensAt": FieldRule(note: "While it is closed: the next opening, if that is known."),
        "showsClosed": FieldRule(note: "True while it is closed, unless the chat button is hidden then."),
        "mailsReplies": FieldRule(note: "True if unread replies can be emailed."),
        "hasArticles": FieldRule(note: "True if visitors can search articles."),
        "language": FieldRule(note: "Of all texts here: the first offered language of the header Accept-Language."),
        "languages": FieldRule(note: "The offered ones."), "texts": WidgetTexts.rules["texts"] ?? FieldRule(),
    ]

    let mode: WebDeployment.Mode
    let title: String
    let welcomeMessage: String
    let color: String
    let position: WebDeployment.Position
    let askName: Bool
    let askEmail: Bool
    let topics: [WidgetTopic]
    let open: Bool
    let opensAt: Date?
    let showsClosed: Bool?
    let closedMessage: String
    let allowFiles: Bool
    let coBrowse: Bool
    let maxMessageLength: Int
    let maxFileBytes: Int
    let fileExtensions: [String]
    let cookieDomain: String?
    let mailsReplies: Bool?
    let hasArticles: Bool?
    let degraded: Bool?
    let language: String?
    let languages: [String]?
    let rightToLeft: Bool?
    let texts: [String: String]?

    init(_ deployment: WebDeployment, hours: OpeningHours.State, unstaffed: Set<String>, for call: Call) {
        let catalogue = call.services.catalogue
        let chosen = deployment.language(accepting: call.languages, catalogue)
        let tag = chosen ?? .english
        func text(_ authored: String) -> String { catalogue.text(authored: authored, deployment.translations, in: tag) }
        language = chosen?.text
        languages = chosen == nil ? nil : deployment.offeredLanguages(catalogue).map(\.text)
        rightToLeft = tag.isRightToLeft ? true : nil
        texts = WidgetTexts(.widget, in: tag, from: catalogue).texts
        degraded = call.services.hasDatabase ? nil : true
        mode = deployment.mode
        title = text(deployment.title)
        welcomeMessage = text(deployment.welcomeMessage)
        color = deployment.color
        position = deployment.position
        askName = deployment.askName
        askEmail = deployment.askEmail
        topics = deployment.topics.map {
            WidgetTopic(id: $0.id, label: text($0.label), unstaffed: unstaffed.contains($0.id) ? true : nil)
        }
        open = hours.isOpen
        opensAt = hours.opensAt
        showsClosed = hours.isOpen || deployment.hideWhenClosed ?? (deployment.hoursServiceLine != nil) ? nil : true
        closedMessage = text(deployment.closedMessage)
        allowFiles = deployment.allowFiles
        coBrowse = deployment.coBrowse != nil
        maxMessageLength = NewWidgetMessage.lengthLimit
        maxFileBytes = Attachments.sizeLimit
        fileExtensions = FileType.extensions(of: deployment.fileTypes)
        cookieDomain = deployment.cookieDomain
        hasArticles = deployment.knowledgeBase == nil ? nil : true
        mailsReplies = deployment.mailbox == nil ? nil : true
    }
}

/// The visitor's own statements at the start of a session. Only `identity` is verified.
struct VisitorDetails: APIModel {
    static let rules = [
        "topic": FieldRule(.identifier, note: "Required if the deployment has several."),
        "name": FieldRule(.text(0...100)), "email": FieldRule(.text(0...254)),
        "page": FieldRule(.text(0...2_048), note: "The address of the page."),
        "timeZone": FieldRule(.text(0...64), note: "The visitor's IANA zone. Flows ignore an unknown one."),
        "language": .language(note: "The visitor's language. Default: that of the header Accept-Language."),
        "visit": FieldRule(.text(1...500), note: "The tracking script's token. With it the topic is optional."),
        "attributes": FieldRule(.text(0...500), note: "The site's own facts for the agent.", count: 0...20),
        "identity": FieldRule(SignedIdentity.schema, note: "A signed identity. It replaces name and email."),
        "leavesMessage": FieldRule(
            note: "The client offers to leave a message while nobody is on queue. Such a chat outlasts the visit."),
    ]

    let topic: String?
    var name: String?
    var email: String?
    let page: String?
    let timeZone: String?
    var attributes: [String: String]?
    let visit: String?
    /// Never stored.
    var identity: String?
    var language: String?
    var leavesMessage: Bool?

    var languageTag: LanguageTag? { language.flatMap(LanguageTag.init) }

    func masked(_ services: Services) async throws -> VisitorDetails {
        var details = self
        details.name = try await services.masked(name) { mask, name in name.map { mask.text($0) } }
        details.attributes = try await services.masked(attributes) { mask, fields in fields.map(mask.fields) }
        return details
    }

    func vouched(by identity: SignedIdentity) -> VisitorDetails {
        var details = self
        details.name = identity.name ?? name
        details.email = identity.email
        details.identity = nil
        return details
    }

    func problems() -> [FieldProblem] {
        let problems = LanguageTag.problems(of: language, at: "/language")
        guard let email = email?.trimmed, !email.isEmailAddress else { return problems }
        return problems + [FieldProblem("/email", "must be an email address, as name@example.com")]
    }
}

struct WidgetLanguage: APIModel {
    static let rules = ["language": FieldRule.language(note: "One that the deployment does not offer means its own.")]

    let language: String

    func problems() -> [FieldProblem] { LanguageTag.problems(of: language, at: "/language") }
}

struct WidgetSession: APIModel {
    static let rules = [
        "id": FieldRule(
            note: "Present for a signed identity, whose session may exist already. The same on all devices.")
    ]

    let token: String
    var id: String?
}

struct WidgetIdentity: APIModel {
    static let rules = [
        "identity": FieldRule(SignedIdentity.schema, note: "A JSON Web Token that the site has signed with HS256."),
        "guest": FieldRule(.text(1...8_000), note: "The token of a chat that this browser began before the sign-in."),
    ]

    let identity: String
    let guest: String?
}

struct WidgetCustomer: APIModel {
    static let rules = ["session": FieldRule(note: "The customer's newest session, if there is one.")]

    let name: String?
    let email: String?
    let session: WidgetSession?
}

struct NewWidgetMessage: APIModel {
    struct WidgetChoice: APIModel {
        static let rules = [
            "message": FieldRule(.text(1...100), note: "The id of the message that offered it."),
            "payload": FieldRule(.text(1...1_000)),
        ]
        let message: String
        let payload: String
    }

    static let lengthLimit = 4_000
    static let rules = [
        "clientId": FieldRule(.identifier, note: "Chosen by the sender. A repetition with it has no further effect."),
        "text": FieldRule(.text(0...lengthLimit), standard: ""),
        "files": FieldRule(.identifier, note: "Ids of uploaded files.", standard: [], count: 0...5, unique: ""),
        "sensitive": FieldRule(note: "Keeps the text out of the transcript, even if the question has just timed out."),
    ]

    let clientId: String
    let text: String
    let files: [String]
    let choice: WidgetChoice?
    let sensitive: Bool?

    func problems() -> [FieldProblem] {
        text.trimmed == nil && files.isEmpty ? [FieldProblem("/text", "may be blank only with files")] : []
    }

    /// Returns the message for the cluster, without its files.
    /// - Parameter offering: the message that offered the choice.
    func content(in conversation: String, offering: MessageID?) -> NewMessage {
        var message = NewMessage(text, from: "customer")
        if let offering, let choice, offering.conversation == conversation {
            message.choice = MessageChoice(message: offering.number, payload: choice.payload)
        } else if choice?.payload.hasPrefix(CardMessage.payloadPrefix) == true {
            // A button of an earlier conversation sends only its label. A flow must not take a card's for an answer.
            message.payload = CardMessage.payloadPrefix
        }
        return message
    }
}

struct SentWidgetMessage: APIModel {
    let id: String
}

struct WidgetMessage: APIModel {
    struct WidgetAttachment: APIModel {
        static let rules = [
            "file": FieldRule(note: "The id for /widget/files/{id}."),
            "url": FieldRule(note: "The address of an outside file."),
        ]
        let name: String
        let contentType: String
        let file: String?
        let url: String?
    }

    static let rules = [
        "from": FieldRule(.choice(["customer", "agent", "system"])),
        "automated": FieldRule(note: "True for a system message during a flow."),
        "sensitive": FieldRule(note: "True on the newest message while a flow waits for a sensitive answer."),
    ]

    let id: String
    let conversation: String
    let number: Int
    let from: String
    let agentName: String?
    let text: String
    let time: Date
    let attachments: [WidgetAttachment]
    let quickReplies: [QuickReply]?
    let cards: [Card]?
    var automated: Bool?
    var sensitive: Bool?
}

/// A message's id in the widget: `<conversation>:<number>`.
struct MessageID: CustomStringConvertible {
    let conversation: String
    let number: Int

    var description: String { "\(conversation):\(number)" }
}

extension MessageID {
    /// - Throws: 404 unless it names a message in one of the session's conversations.
    init(_ text: String, in conversations: [String]) throws {
        let parts = text.split(separator: ":").map(String.init)
        guard parts.count == 2, conversations.contains(parts[0]), let number = UInt32(parts[1]) else {
            throw Problem.notFound("such message")
        }
        self.init(conversation: parts[0], number: Int(number))
    }
}

struct WidgetReadMark: APIModel {
    static let rules = [
        "message": FieldRule(.text(1...100), note: "The id of the newest message that the visitor has seen.")
    ]
    let message: String
}

struct WidgetDeliveryMark: APIModel {
    static let rules = [
        "message": FieldRule(.text(1...100), note: "The id of the newest message that the widget has received.")
    ]
    let message: String
}

struct WidgetStatus: APIModel {
    enum State: String, Choice {
        case new, selfService, waiting, connected, held, ended
    }

    enum Rating: String, Choice {
        case wanted, given
    }

    static let rules = [
        "unstaffed": FieldRule(note: "True while the conversation waits and nobody is on queue to answer it."),
        "agentRead": FieldRule(note: "The highest message number of the conversation that the agent has read."),
        "rating": FieldRule(note: "Present once a conversation with an agent has ended, if the deployment asks."),
        "flowStart": FieldRule(
            note: "Present while a flow runs in the queue or after the agent: the number of its first message."),
        "mailsReplies": FieldRule(note: "True if unread replies go to a confirmed address."),
        "token": FieldRule(note: "Replaces the stored token."),
        "degraded": FieldRule(note: "True while the database is unavailable: only text passes, and read marks are 0."),
    ]

    var state = State.new
    var conversation: String?
    var position: Int?
    var waitSeconds: Int?
    var unstaffed: Bool?
    var agentName: String?
    var agentRead = 0
    var customerRead = 0
    var rating: Rating?
    var flowStart: Int?
    var mailsReplies: Bool?
    var token: String
    var degraded: Bool?
}

extension String {
    package var isEmailAddress: Bool { wholeMatch(of: /[^@\s]+@[^@\s]+\.[^@\s]+/) != nil }

    /// The text without surrounding white space; nil if nothing is left.
    var trimmed: String? {
        let text = trimmingCharacters(in: .whitespacesAndNewlines)
        return text.isEmpty ? nil : text
    }
}
