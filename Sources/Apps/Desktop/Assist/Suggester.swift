import AppCore
import Bots
import Knowledge
import Localization
import TandemSDK
import TextAnalysis

/// Finds the suggestions for one agent's segment.
struct Suggester {
    enum Cause: String, Choice {
        case message, search, start, transfer, end, intent

        init(_ event: CopilotRule.Event) {
            switch event {
            case .start: self = .start
            case .transfer: self = .transfer
            case .end: self = .end
            case .intent: self = .intent
            }
        }
    }

    struct Finding {
        let target: Target
        let cause: Cause
        var intent: String?
        var match: ArticleMatch?
    }

    /// Of more new messages from the customer, only the latest are read.
    private static let messageLimit = 3
    private static let matchesForMessage = 3

    let sources: AssistSources
    let copilot: Copilot
    let turn: AgentTurn
    let language: LanguageTag?
    /// For all calls of models in one request.
    let deadline = ContinuousClock.now + .seconds(5)

    /// Returns the findings for what has happened after the message `seen`, the most relevant first, and the number of
    /// the newest message.
    /// - Parameter seen: nil at the segment's first request.
    func findings(after seen: Int?) async throws -> (findings: [Finding], newest: Int) {
        var findings: [Finding] = []
        var newest = max(seen ?? 0, turn.conversation.messageCount ?? 0)
        if seen == nil {
            findings += try await apply(turn.previous == nil ? .start : .transfer)
            let session = try await sources.bots.sessions.sessions(of: turn.conversation.id).last
            if let session, turn.previous == nil, session.startedAt >= turn.openedAt {
                for intent in session.intents.reversed() { findings += try await apply(.intent, intent: intent) }
            }
        }
        if turn.segment.state == "connected" {
            let all =
                if let seen {
                    try await turn.conversation.messages(after: seen, by: turn.cluster, sources.services).items
                } else {
                    try await turn.messages().items
                }
            newest = max(newest, all.last?.number ?? 0)
            let written = all.filter { $0.isFromCustomer && $0.choice == nil && !Phrases.requestsAgent($0.text) }
            var context = TranscriptContext()
            if let first = written.first {
                context = try await sources.services.context(of: turn.conversation, quotesAfter: first.number - 1)
            }
            // "This one" has a subject if it quotes a message.
            let requests = written.filter { !Phrases.isSmallTalk($0.text) || context[$0.number]?.quote?.text != nil }
            for message in requests.suffix(Self.messageLimit) {
                findings = try await read(message, quoting: context[message.number]?.quote?.text) + findings
            }
        }
        if turn.hasEnded { findings = try await apply(.end) + findings }
        // A rule fires only once, so matches must not push it out.
        return (findings.filter { $0.cause != .message } + findings.filter { $0.cause == .message }, newest)
    }

    /// Searches for an agent's own query, with half the threshold because the agent judges the result.
    func findings(for query: String) async throws -> [Finding] {
        let cause = "search \(turn.segment.id) \(Words.key(of: Masking.masked(query)).prefix(100))"
        return try await search(
            query, threshold: copilot.threshold / 2, limit: copilot.maximumSuggestions, by: .agentSearch, cause: cause)
    }

    /// A message that finds nothing by itself is read together with the one that it quotes.
    private func read(_ message: Message, quoting quoted: String?) async throws -> [Finding] {
        let own = Phrases.isSmallTalk(message.text) ? [] : try await read(message)
        guard own.isEmpty, let quoted else { return own }
        return try await search(
            "\(message.text)\n\(quoted)", threshold: copilot.threshold, limit: Self.matchesForMessage, by: .assist,
            cause: "message \(message.number)")
    }

    private func read(_ message: Message) async throws -> [Finding] {
        async let matches = search(
            message.text, threshold: copilot.threshold, limit: Self.matchesForMessage, by: .assist,
            cause: "message \(message.number)")
        guard copilot.suggestionRules.contains(where: { $0.when == .intent }), let bot = copilot.bot,
            let intent = try await sources.bots.intent(
                of: message.text, language: language?.text, by: bot, division: copilot.division,
                notAfter: deadline)
        else { return try await matches }
        return try await apply(.intent, intent: intent) + matches
    }

    private func search(
        _ text: String, threshold: Double, limit: Int, by application: QueryLog.Application, cause: String
    ) async throws -> [Finding] {
        guard !copilot.knowledgeBases.isEmpty else { return [] }
        var search = KnowledgeLibrary.Search(text, in: copilot.knowledgeBases, division: copilot.division)
        search.language = copilot.language
        search.customerLanguage = language?.text
        search.threshold = threshold
        search.limit = limit
        search.includesInternal = true
        search.includesText = false
        search.deadline = deadline
        let matches = try await sources.knowledge.search(search)
        // Most messages are details, such as a name or a number, and no gap in the knowledge.
        let isQuery =
            text.contains(where: "?？؟".contains) || Words.roots(of: text).count { !$0.contains(where: \.isNumber) } > 2
        if !matches.isEmpty || isQuery || application == .agentSearch {
            let origin = QueryLog.Origin(
                conversation: turn.conversation.id, division: turn.conversation.division, cause: cause)
            try await sources.knowledge.log.record(search, answer: matches.first, by: application, origin: origin)
        }
        return matches.map {
            Finding(
                target: Target(kind: .article, document: $0.knowledgeBase, part: $0.article),
                cause: application == .assist ? .message : .search, match: $0)
        }
    }

    private func apply(_ event: CopilotRule.Event, intent: String? = nil) async throws -> [Finding] {
        var findings: [Finding] = []
        for rule in copilot.suggestionRules
        where rule.when == event && rule.intent == intent && rule.queue ?? turn.segment.queue == turn.segment.queue {
            guard try await sources.content(of: rule.target, in: copilot.division) != nil else { continue }
            findings.append(
                Finding(target: rule.target, cause: Cause(event), intent: intent))
        }
        return findings
    }
}
