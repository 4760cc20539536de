import Database
import TextAnalysis

/// The format of an article's terms in `knowledge_entries`.
///
/// There is a line for the title, one for each phrasing, and a last one: `passage | passage # headings # series of
/// codes # marks of words such as T-shirt`. Earlier releases wrote fewer parts, and read the marks as terms that no query has.
enum EntryTerms {
    /// The columns that an article has in the index.
    struct Encoded: Encodable {
        let terms: String
        let passages: [StoredPassage]
    }

    static let isOutdated: SQL = "(terms NOT LIKE '%#%#%#%' OR (terms IS NOT NULL AND passages IS NULL))"
    /// Follows the language of an internal article. The previous release, which knows no audience, then skips the entry.
    static let internalSuffix = " internal"

    /// Returns the terms and passages of each article.
    static func encode(
        _ articles: [(names: [String], text: String)], language: String, in database: some SQLExecutor
    ) async throws -> [Encoded] {
        let divided = articles.map { ArticlePassages($0.text) }
        let texts: [[String]] = zip(articles, divided).map { $0.names + $1.texts + [$1.headings] }
        var terms = try await Stemmer(language).terms(of: Array(texts.joined()), in: database)[...]
        let marks = try await Stemmer(language).letteredWords(of: texts.map { $0.joined(separator: " ") }, in: database)
        return articles.indices.map { index in
            let article = articles[index]
            let own = texts[index]
            let lists = terms.prefix(own.count).map { $0.joined(separator: " ") }
            terms = terms.dropFirst(own.count)
            let body = lists.dropFirst(article.names.count).dropLast().joined(separator: " | ")
            let series = Set(lists.flatMap { $0.split(separator: " ") }.compactMap { Code.series(of: String($0)) })
            let lettered = Set(marks[index]).sorted().joined(separator: " ")
            let last = [body, lists.last ?? "", series.sorted().joined(separator: " "), lettered].joined(
                separator: " # ")
            let lines = lists.prefix(article.names.count) + [last]
            return Encoded(terms: lines.joined(separator: "\n"), passages: divided[index].all)
        }
    }

    static func document(_ id: String, terms: String) -> SearchIndex.Document {
        func parts(_ bytes: Substring.UTF8View, _ mark: Unicode.Scalar) -> [Substring.UTF8View] {
            bytes.split(separator: UInt8(ascii: mark), omittingEmptySubsequences: false)
        }
        func list(_ bytes: Substring.UTF8View) -> [String] {
            bytes.split(separator: UInt8(ascii: " ")).map { String(decoding: $0, as: UTF8.self) }
        }
        let lines = parts(terms[...].utf8, "\n")
        let body = parts(lines[lines.count - 1], "#")
        return SearchIndex.Document(
            id: id, names: lines.dropLast().map { Set(list($0)) }, headings: body.dropFirst().flatMap(list),
            passages: parts(body[0], "|").map(list))
    }
}
