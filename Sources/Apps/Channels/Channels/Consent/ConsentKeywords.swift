import AppCore
import Database
import Foundation
import JSONDocuments

/// The keywords with which customers opt out, opt in and ask for help, and the responses to them.
package struct ConsentKeywords: APIModel {
    package enum Action: Sendable {
        case optOut, optIn, help
    }

    package static let rules = [
        "optOut": words("Opt-out keywords", besides: standardOptOut),
        "optIn": words("Opt-in keywords", besides: standardOptIn),
        "optOutResponse": response("You will get no more messages from us. Reply START to resume."),
        "optInResponse": response("You will get messages from us again. Reply STOP to opt out."),
        "helpResponse": response("Reply with your question to reach our team. Reply STOP to opt out."),
    ]
    private static let standardOptOut = ["STOP", "STOPALL", "UNSUBSCRIBE", "END", "QUIT", "CANCEL", "REVOKE", "OPTOUT"]
    private static let standardOptIn = ["START", "UNSTOP"]

    let optOut: [String]
    let optIn: [String]
    let optOutResponse: String
    let optInResponse: String
    let helpResponse: String

    /// Returns the action of a message that is only a keyword, in any case and with any closing punctuation.
    package func action(of text: String, isOptedOut: Bool) -> Action? {
        func plain(_ text: String) -> String {
            text.trimmingCharacters(in: .whitespacesAndNewlines.union([".", "!"])).uppercased()
        }
        let word = plain(text)
        guard !word.isEmpty else { return nil }
        if (Self.standardOptOut + optOut.map(plain)).contains(word) { return .optOut }
        // From any other customer, "yes" answers a question.
        if (Self.standardOptIn + optIn.map(plain)).contains(word) || (word == "YES" && isOptedOut) { return .optIn }
        return word == "HELP" || word == "INFO" ? .help : nil
    }

    private static func words(_ title: String, besides standard: [String]) -> FieldRule {
        FieldRule(
            .text(1...40), title: title, note: "In addition to \(standard.joined(separator: ", ")).", standard: [],
            count: 0...20)
    }

    private static func response(_ standard: String) -> FieldRule {
        FieldRule(.text(0...600), note: "Empty sends nothing.", standard: .text(standard), widget: .multiline)
    }
}

/// Handles a keyword in the transaction that stores its message. The message reaches no conversation.
struct KeywordResponder {
    /// Stops an exchange with another machine.
    private static let responsesPerHour = 20

    private let context: ChannelContext
    private let thread: ChannelThread
    private let transaction: Transaction
    private let change: Consents.State?
    private let response: String

    /// Returns nil if the message is no keyword.
    init?(
        context: ChannelContext, thread: ChannelThread, transaction: Transaction, _ message: IncomingMessage
    ) async throws {
        guard let keywords = context.account.keywords, message.choice == nil, message.files.isEmpty else { return nil }
        let state = try await Consents(context.services, in: transaction).state(of: thread.address, on: context.channel)
        switch keywords.action(of: message.text, isOptedOut: state == .optedOut) {
        case nil: return nil
        case .optOut:
            change = .optedOut
            response = state == .optedOut ? "" : keywords.optOutResponse
        case .optIn:
            change = .optedIn
            response = keywords.optInResponse
        case .help:
            change = nil
            response = keywords.helpResponse
        }
        self.context = context
        self.thread = thread
        self.transaction = transaction
    }

    func respond() async throws {
        let services = context.services
        if let change {
            try await Consents(services, in: transaction).set(
                change, for: thread.address, on: context.channel, source: "keyword")
        }
        guard response.nonBlank != nil else { return }
        try await transaction.query(
            """
            INSERT INTO channel_outgoing (thread, text, time) SELECT \(thread.id), \(response), \(services.now)
            WHERE \(Self.responsesPerHour) > (
                SELECT count(*) FROM channel_outgoing
                WHERE thread = \(thread.id) AND conversation IS NULL AND time > \(services.now - 3_600))
            """)
        try await SendJob.wake(thread.id, services, in: transaction)
    }
}
