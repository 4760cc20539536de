import AppCore
import Database
import TermSearch

/// A transcript as the search stores it.
///
/// Its terms are those of ``Terms``, its roots after a `~`, and its block of ids after a `#`.
struct SearchEntry {
    static let index = TermIndex(
        table: "quality_transcripts", id: "interaction", key: "interaction",
        stages: [2, 16].map { TermIndex.Stage(size: 4_096, count: $0, prefix: "#") })
    static let isOutdated = TermFormat.isOutdated(words: "customer_words || agent_words")

    /// Each line's words between spaces, and a bar between lines.
    let customerWords: String
    let agentWords: String
    let terms: [String]

    init(_ lines: [TranscriptLine], interaction: Int) {
        let said = lines.filter { $0.speaker != .system }.map {
            (speaker: $0.speaker, words: Terms.words(of: $0.text), roots: Terms.roots(of: $0.text))
        }
        func text(of speaker: TranscriptLine.Speaker) -> String {
            said.filter { $0.speaker == speaker }.map { Terms.line(of: $0.words) }.joined(separator: "|")
        }
        customerWords = text(of: .customer)
        agentWords = text(of: .agent)
        let all = said.flatMap { line -> [String] in
            let roots = line.roots.map { "~\($0)" }
            return line.words + Terms.pairs(of: line.words) + roots
        }
        terms =
            Set(all).sorted() + Self.index.blocks(ofKey: interaction)
            + TermFormat.marks(forWords: customerWords + agentWords)
    }
}

/// Words to look for in transcripts.
struct ContentQuery: APIModel {
    enum Match: String, Choice {
        case exact, similar, notSimilar
    }

    static let rules = [
        "text": FieldRule(.text(1...200)), "speaker": FieldRule(standard: "anyone"),
        "match": FieldRule(
            note: "Exact finds the phrase. Similar finds any forms of its main words, in any order.",
            standard: "exact"),
    ]

    let text: String
    let match: Match
    let speaker: Topic.Speaker

    private var words: [String] { Terms.words(of: text) }
    /// Empty for an exact search, and for a phrase that has only small words.
    private var roots: [String] { match == .exact ? [] : Terms.roots(of: text) }

    var hasWords: Bool { !words.isEmpty }

    /// The terms that every match has.
    var terms: [String] {
        roots.isEmpty ? Terms.ofPhrase(words) : roots.map { "~" + $0 }
    }

    /// The whole condition on `quality_transcripts`, for a row that has the terms.
    var recheck: SQL {
        guard speaker != .anyone || (roots.isEmpty && words.count > 2) else { return "true" }
        let column: SQL = speaker == .anyone ? "customer_words || '|' || agent_words" : "\(raw: speaker.rawValue)_words"
        let parts = roots.isEmpty ? [Terms.line(of: words)] : roots.map { " " + $0 }
        return parts.map { "strpos(\(sql: column), \($0)) > 0" }.joined(" AND ")
    }

    /// How well a line with the columns `speaker` and `words` shows the match. It is 0 without one.
    var lineScore: SQL {
        func has(_ part: String) -> SQL { "strpos(words, \(part)) > 0" }
        // A root is a word's first five letters, or a shorter word without its plural s.
        let forms: [SQL] = Set(roots).sorted().map { root in
            root.count < 5 ? [has(" \(root) "), has(" \(root)s ")].joined(" OR ") : has(" \(root)")
        }
        let matches: [SQL] = (forms.isEmpty ? [has(Terms.line(of: words))] : forms).map { "(\(sql: $0))::integer" }
        let isSpeaker: SQL = speaker == .anyone ? "true" : "speaker = \(speaker.rawValue)"
        return "CASE WHEN words IS NOT NULL AND \(sql: isSpeaker) THEN \(sql: matches.joined(" + ")) ELSE 0 END"
    }
}
