import Alerts
import AppCore
import DocumentText
import Imports
import TextFiles

/// Imports a PDF or Word file. Its name identifies it, so that a later import updates its articles.
///
/// A new name with the text of an earlier file renames that. Similar files, such as the terms for two countries, stay apart.
struct DocumentImport {
    /// The reader has advice for the formats that it cannot open.
    private static let formats: [String: Document.Format] = [
        "pdf": .pdf, "docx": .word, "docm": .word, "dotx": .word, "doc": .word, "rtf": .word, "odt": .word,
    ]

    private let stem: String
    private let key: String
    private let format: Document.Format

    /// Returns nil for a name with another ending.
    init?(name: String) {
        let parts = name.split(separator: ".")
        guard parts.count > 1, let format = Self.formats[parts[parts.count - 1].lowercased()] else { return nil }
        stem = parts.dropLast().joined(separator: ".")
        key = name.lowercased()
        self.format = format
    }

    static func read(_ bytes: [UInt8], as format: Document.Format) async throws -> Document {
        try await FileWork.documents.run { try Document(bytes, as: format) }
    }

    func sections(_ call: Call, defaults: ArticleDraft, _ run: ImportRun) async throws -> [SectionArticle] {
        let bytes = try await call.bytes(limit: Document.byteLimit)
        let splitting = call.query["split"].flatMap(DocumentSection.Splitting.init) ?? .automatic
        do {
            let document = try await Self.read(bytes, as: format)
            for warning in document.warnings { run.warn("leftOut", warning) }
            return try await blocking { [stem] in
                let sections = document.sections(title: stem.replacing("_", with: " "), splitting: splitting)
                return try SectionArticle.all(of: sections, name: stem, defaults: defaults)
            }
        } catch let error as TextFileError {
            throw ArticleImporter.refusal(ofFile: error.description)
        }
    }

    /// Returns the number of withdrawn articles.
    func save(_ sections: [SectionArticle], in articles: SourcedArticles, _ run: ImportRun) async throws -> Int {
        if let other = try await articles.file(resembling: sections, named: key) {
            if other.isSame {
                try await SourcedArticles.move(from: other.name, to: key, in: articles.store.base, articles.transaction)
                run.warn("renamed", "The file has the same text as “\(other.name)”, and takes over its articles.")
            } else {
                run.warn(
                    "similar",
                    "Most of the file's sections are also in “\(other.name)”. To replace that, import it under that name."
                )
            }
        }
        let changes = try await articles.update(key, to: sections, restoresDeleted: true)
        for (index, (id, outcome)) in changes.articles.enumerated() {
            try run.count(outcome, line: index + 1, values: ["id": id])
        }
        func warn(_ kind: String, _ message: String, _ ids: [String]) {
            let list = ids.prefix(10).joined(separator: ", ") + (ids.count > 10 ? " and \(ids.count - 10) more" : "")
            if !ids.isEmpty { run.warn(kind, "\(message): \(list).") }
        }
        warn("edited", "Articles that were edited here stay in use, and new text becomes a draft", changes.edited)
        warn("withdrawn", "Articles are withdrawn, because the file no longer has their sections", changes.withdrawn)
        return changes.withdrawn.count
    }
}
