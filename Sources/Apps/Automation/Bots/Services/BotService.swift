import AppCore
import Foundation
import GoogleAccounts
import JSONDocuments
import TextAnalysis

/// Another vendor's bot, which conducts the whole dialog. An adapter only translates: ``DialogTurn`` decides.
protocol BotService: Sendable {
    /// The pause for which the service is sure to remember a session.
    var memory: TimeInterval { get }

    /// Takes one turn, which changes the service's session.
    /// - Throws: ``BotUnderstanding/EngineFailure``.
    func respond(to query: ServiceQuery, through client: ServiceClient) async throws -> ServiceReply
}

struct ServiceQuery: Sendable, Hashable {
    enum Input: Hashable {
        /// Not empty. Masked, unless it answers the question for a sensitive slot.
        case text(String)
        case event(String)
    }

    /// Letters and digits.
    let session: String
    let input: Input
    let timeZone: String
    /// The masked values that the flow already has.
    var values: [String: String] = [:]

    var valueObject: JSONValue { .object(values.sorted(by: <).map { .init($0, .text($1)) }) }
}

/// A service's response, with its own names for intents and slots.
struct ServiceReply: Sendable {
    struct Option: Codable, Sendable {
        let label: String
        /// Sent to the service if the customer chooses the label.
        let value: String
    }

    enum Progress {
        case notUnderstood, collecting, complete, cancelled
        /// The service has given the intent up.
        case failed
    }

    var messages: [String] = []
    var options: [Option] = []
    /// Nil if the message continues the present intent.
    var intent: String?
    var confidence: Double?
    var values: [JSONValue.Member] = []
    /// The session's values, if the next values that the service gets would replace them all.
    var sessionValues: [String: String]?
    var progress = Progress.collecting
    /// The slot that the messages ask for, if the service says so.
    var awaitedSlot: String?
    /// Whether the service is known to have asked nothing, so that the bot offers further help.
    var isIdle = false
    var endsDialog = false
    var handsOver = false

    var asksQuestion: Bool {
        awaitedSlot != nil || !options.isEmpty || messages.last?.last.map("?？؟".contains) == true
    }

    /// Adds a card as a message, and its buttons as quick replies or links.
    mutating func add(card lines: [String?], buttons: [(label: String?, value: String?)]) {
        var lines = lines.compactMap(\.self)
        for case (let label?, let value) in buttons {
            if let value, value.hasPrefix("https://") {
                lines.append("\(label): \(value)")
            } else {
                options.append(Option(label: label, value: value?.nonBlank ?? label))
            }
        }
        messages.append(lines.joined(separator: "\n"))
    }

    mutating func add(ssml: String?) {
        let entities = [("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&apos;", "'"), ("&amp;", "&")]
        let words = (ssml ?? "").replacing(/<[^<>]*>/, with: " ").split(whereSeparator: \.isWhitespace)
        messages.append(entities.reduce(words.joined(separator: " ")) { $0.replacing($1.0, with: $1.1) })
    }
}

extension Bot {
    /// Nil if Tandem conducts the dialog.
    var service: (any BotService)? {
        switch recognition {
        case .dialogflow: dialogflow.map { DialogflowService(agent: $0, key: serviceAccountKey) }
        case .lex: lex.map { LexService(bot: $0, secret: secretAccessKey, sessionToken: sessionToken) }
        case .examples, .languageModel, .engine: nil
        }
    }

    var serviceEndpoint: String? { dialogflow?.endpoint ?? lex?.endpoint }

    var serviceProblems: [FieldProblem] {
        var problems = (dialogflow?.problems ?? []) + (lex?.problems ?? [])
        for (own, isSet) in [(Recognition.dialogflow, dialogflow != nil), (.lex, lex != nil)]
        where isSet != (recognition == own) {
            problems.append(FieldProblem("/\(own.rawValue)", "is needed for this recognition, and only for it"))
        }
        if let serviceAccountKey, GoogleAccount(json: serviceAccountKey) == nil {
            problems.append(FieldProblem("/serviceAccountKey", "must be the JSON key file of a service account"))
        }
        for (pointer, key) in [("/secretAccessKey", secretAccessKey), ("/sessionToken", sessionToken)]
        where key?.utf8.allSatisfy({ (0x21...0x7E).contains($0) }) == false {
            problems.append(FieldProblem(pointer, "must be ASCII, without spaces"))
        }
        return problems
    }
}

extension String {
    /// Whether two systems' names differ only in case and punctuation, as BookHotel and book-hotel do.
    func isSameName(as other: String) -> Bool { Words.of(self).joined() == Words.of(other).joined() }
}
