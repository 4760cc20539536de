import Database
import TermSearch

/// The passages of an entry that a ``Snippet`` is made from: all of a short entry, and the best of a long one.
struct Shortlist: Decodable {
    /// In bytes: a long passage is searched in steps, each with an overlap for phrases.
    private static let step = 500
    private static let overlap = 300
    /// In bytes: enough for a snippet in any script.
    private static let sequel = 800
    /// A cut moves to a space within this many bytes.
    private static let longestWord = 60

    private let passages: [Passage]
    /// The share of the best passage's words before the first match. Nil for a short entry, and 0 without a match.
    private let position: Double?

    /// Returns an expression for a row of `search_conversations`. It ranks the passages as ``Snippet`` does.
    static func json(for query: TextQuery) -> SQL {
        let positions = query.positions
        let matches: [SQL] = positions.map { "(\(sql: $0) > 0)::integer" }
        let order: [SQL] = matches.isEmpty ? [] : ["\(sql: matches.joined(" + ")) DESC"]
        let found: [SQL] = positions.map { "nullif(\(sql: $0), 0)" }
        return """
            coalesce(CASE WHEN \(raw: EntryHeader.isPresent) THEN (
                SELECT json_build_object('passages', json_build_array(passages->(place::integer - 2)), 'position',
                    coalesce(least(\(sql: (found + ["NULL::integer"]).joined(", "))), 0)::float8 / length(line))
                FROM (SELECT * FROM unnest(string_to_array(words, '|')) WITH ORDINALITY AS own (line, place)
                    WHERE place > 1 ORDER BY \(sql: (order + ["ascii(line) DESC, place DESC"]).joined(", "))
                    LIMIT 1) AS best
            ) END, json_build_object('passages', passages))
            """
    }

    func snippet(for query: TextQuery) -> Snippet? {
        guard let position else { return Snippet(of: passages, for: query) }
        let cut = passages.map { Passage(kind: $0.kind, text: Self.stretch(of: $0.text, near: position, for: query)) }
        return Snippet(of: cut, for: query)
    }

    /// Returns the surroundings of a match. Words and text differ in length, so it searches outward from the position.
    private static func stretch(of text: String, near position: Double, for query: TextQuery) -> String {
        let bytes = Array(text.utf8)
        guard bytes.count > step + 2 * overlap + sequel else { return text }
        let expected = Int(position * Double(bytes.count)) - step / 2
        let starts = position > 0 ? Array(stride(from: 0, to: bytes.count, by: step)) : []
        let start =
            starts.sorted { abs($0 - expected) < abs($1 - expected) }.first { start in
                let words = Terms.words(of: part(of: bytes, from: start, to: start + step + overlap))
                return query.clauses.contains { !$0.matches(in: words).isEmpty }
            } ?? 0
        let end = start + step + overlap + sequel
        return (start > overlap ? "…" : "") + part(of: bytes, from: start - overlap, to: end)
            + (end < bytes.count ? "…" : "")
    }

    /// Cuts between words, or else between code points.
    private static func part(of bytes: [UInt8], from start: Int, to end: Int) -> String {
        func boundary(before offset: Int) -> Int {
            guard offset > 0, offset < bytes.count else { return offset > 0 ? bytes.count : 0 }
            let near = bytes[...offset].suffix(longestWord)
            return near.lastIndex { $0 <= 32 } ?? near.lastIndex { !UTF8.isContinuation($0) } ?? offset
        }
        return String(decoding: bytes[boundary(before: start)..<boundary(before: end)], as: UTF8.self)
    }
}
