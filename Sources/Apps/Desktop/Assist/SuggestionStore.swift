import AppCore
import Database

/// An article, standard response or script that is suggested to an agent.
struct Suggestion: APIModel {
    enum Vote: String, Choice {
        case up, down, none

        var value: Int { self == .up ? 1 : self == .down ? -1 : 0 }
    }

    static let rules = [
        "document": FieldRule(note: "The id of the knowledge base, standard response or script."),
        "part": FieldRule(note: "The id of the article, or of the script's page."),
        "text": FieldRule(note: "An article in Markdown, or a response with its placeholders."),
        "passage": FieldRule(note: "The article's sentence that fits best."),
        "excerpt": FieldRule(note: "The passage with its context, as plain text to insert."),
    ]

    let id: String
    let kind: Target.Kind
    let document: String
    let part: String?
    let cause: Suggester.Cause
    let intent: String?
    let title: String
    let text: String
    let passage: String?
    let excerpt: String?
    let url: String?
    let isOpened: Bool
    let isCopied: Bool
    let vote: Vote
}

/// The suggestions of one segment. Each target is stored once, and so counts as presented once.
struct SuggestionStore {
    let sources: AssistSources
    let turn: AgentTurn

    private var database: Database { sources.services.database }

    /// Returns the number of the last message that was read; nil before the segment's first request.
    func seen() async throws -> Int? {
        try await database.query("SELECT seen FROM assist_segments WHERE segment = \(turn.segment.id)").first?.get(
            "seen")
    }

    /// Puts the findings before the earlier suggestions.
    func add(_ findings: [Suggester.Finding], of copilot: (id: String, copilot: Copilot), seen: Int?) async throws {
        var known: Set<Target> = []
        let distinct = findings.filter { known.insert($0.target).inserted }.prefix(copilot.copilot.maximumSuggestions)
        let (conversation, segment) = (turn.conversation, turn.segment)
        try await database.transaction { transaction in
            try await ErasedConversations.refuse(conversation.id, in: transaction)
            if let seen {
                try await transaction.query(
                    """
                    INSERT INTO assist_segments VALUES (\(segment.id), \(conversation.id), \(seen))
                    ON CONFLICT (segment) DO UPDATE SET seen = greatest(assist_segments.seen, excluded.seen)
                    """)
            }
            guard !distinct.isEmpty else { return }
            let round: Int = try await transaction.query(
                "SELECT coalesce(max(round), 0) + 1 AS round FROM assist_suggestions WHERE segment = \(segment.id)")[0]
                .get("round")
            for (position, finding) in distinct.enumerated() {
                let (target, match) = (finding.target, finding.match)
                try await transaction.query(
                    """
                    INSERT INTO assist_suggestions (conversation, segment, agent, copilot, division, kind, document, part, cause, intent,
                        passage, excerpt, article_version, round, position, started_at)
                    VALUES (\(conversation.id), \(segment.id), \(segment.agent), \(copilot.id), \(conversation.division),
                        \(target.kind.rawValue), \(target.document), \(target.part), \(finding.cause.rawValue), \(finding.intent),
                        \(match?.passage), \(match?.excerpt), \(match?.version), \(round), \(position), \(sources.services.now))
                    ON CONFLICT (segment, kind, document, part) DO UPDATE SET (cause, intent, passage, excerpt, article_version, round, position)
                        = (excluded.cause, excluded.intent, excluded.passage, excluded.excerpt, excluded.article_version, excluded.round, excluded.position)
                    """)
            }
        }
    }

    /// Returns the newest suggestions whose targets still exist.
    func current(of copilot: Copilot) async throws -> [Suggestion] {
        let rows = try await database.query(
            "SELECT * FROM assist_suggestions WHERE segment = \(turn.segment.id) ORDER BY round DESC, position LIMIT \(2 * copilot.maximumSuggestions)"
        )
        var suggestions: [Suggestion] = []
        for row in rows where suggestions.count < copilot.maximumSuggestions {
            if let suggestion = try await suggestion(row, of: copilot) { suggestions.append(suggestion) }
        }
        return suggestions
    }

    /// Records an agent's use of a suggestion. Opening a script shows it in the conversation.
    func update(
        _ id: String, opened: Bool, copied: Bool, vote: Suggestion.Vote?, of copilot: Copilot
    ) async throws -> Suggestion {
        let selected: SQL = "segment = \(turn.segment.id) AND id = \(Int(id))"
        let row: Row? = try await database.transaction { transaction in
            guard
                let old = try await transaction.query(
                    "SELECT * FROM assist_suggestions WHERE \(sql: selected) FOR UPDATE"
                ).first
            else { return nil }
            let target = try Self.target(old)
            if let vote, target.kind == .article {
                try await sources.knowledge.vote(
                    for: target.part, in: target.document, from: old.get("vote"), to: vote.value, in: transaction)
            }
            return try await transaction.query(
                """
                UPDATE assist_suggestions SET is_opened = is_opened OR \(opened), is_copied = is_copied OR \(copied),
                    vote = coalesce(\(vote?.value), vote)
                WHERE \(sql: selected) RETURNING *
                """)[0]
        }
        guard let row, let suggestion = try await suggestion(row, of: copilot) else {
            throw Problem.notFound("such suggestion")
        }
        if opened, suggestion.kind == .script {
            try await sources.scripts.launch(
                suggestion.document, page: suggestion.part, in: turn.conversation, by: turn.segment.agent)
        }
        return suggestion
    }

    private func suggestion(_ row: Row, of copilot: Copilot) async throws -> Suggestion? {
        let (target, vote) = (try Self.target(row), try row.get("vote", as: Int.self))
        let version: Int? = try row.optional("article_version")
        guard let content = try await sources.content(of: target, in: copilot.division, highlighted: version) else {
            return nil
        }
        // A passage of an older version may no longer be true.
        let isCurrent = version == content.article?.version
        return Suggestion(
            id: try row.get("id"), kind: target.kind, document: target.document,
            part: target.part.isEmpty ? nil : target.part,
            cause: Suggester.Cause(rawValue: try row.get("cause")) ?? .message, intent: try row.optional("intent"),
            title: content.title, text: content.text,
            passage: isCurrent ? try row.optional("passage") : content.article?.passage,
            excerpt: isCurrent ? try row.optional("excerpt") : content.article?.excerpt, url: content.article?.url,
            isOpened: try row.get("is_opened"), isCopied: try row.get("is_copied"),
            vote: vote > 0 ? .up : vote < 0 ? .down : .none)
    }

    private static func target(_ row: Row) throws -> Target {
        Target(
            kind: Target.Kind(rawValue: try row.get("kind")) ?? .article, document: try row.get("document"),
            part: try row.get("part"))
    }
}
