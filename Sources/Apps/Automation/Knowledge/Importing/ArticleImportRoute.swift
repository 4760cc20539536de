import AppCore
import DocumentText
import Imports
import JSONDocuments
import TextFiles

/// Imports a table of articles, a PDF or Word file, or one page.
struct ArticleImportRoute: Sendable {
    private struct ArticleImport: APIModel {
        let created: Int
        let updated: Int
        let unchanged: Int
        /// The sections that a PDF or Word file no longer has.
        var withdrawn: Int?
    }

    /// The table reader has advice for the workbooks that it cannot open.
    private static let tableEndings = [".csv", ".tsv", ".xlsx", ".xlsm", ".xls", ".ods"]
    private static let query: [Schema.Field] = [
        .required("name", .text(1...255), "The file's name. Its ending gives the format."),
        .optional("state", ArticleRoutes.state, standard: "draft", "Of articles that name none."),
        .optional(
            "publish", .choice(["true", "false"]),
            "Whether articles may be published. By default only the parameter or the column state publishes them."),
        .optional("language", Stemmer.language),
        .optional("audience", .choice(["internal"]), "Makes all articles internal."),
        .optional(
            "split", .choice(DocumentSection.Splitting.allCases.map(\.rawValue)), standard: "automatic",
            "How a PDF or Word file becomes articles: by its length, one for each heading, or one in all."),
    ]

    let library: KnowledgeLibrary

    var route: Route {
        Route(
            importing: "/knowledge-bases/{id}/imports",
            "Import a table, PDF, Word, Markdown or HTML file, all of it or nothing",
            access: .permission(.editKnowledge), query: Self.query, handler: importFile)
    }

    @Sendable private func importFile(_ call: Call, _ user: Principal, _ run: ImportRun) async throws -> ArticleImport?
    {
        let base = try await library.bases.document(call["id"], for: user)
        try library.bases.requireOwnership(of: base.division, by: user)
        let defaults = ArticleDraft(query: call.query, language: base.language)
        let importer = ArticleImporter(defaults: defaults)
        func save(_ articles: [ImportedArticle], in store: ArticleStore) async throws -> [ImportOutcome] {
            let stored = try await store.contents(of: articles.map(\.id))
            return try await store.save(articles.map { ($0.id, $0.content(over: stored[$0.id])) }, in: base, by: user)
        }
        var withdrawn: Int?
        if let file = DocumentImport(name: call.query["name"] ?? "") {
            let sections = try await file.sections(call, defaults: defaults, run)
            run.report.allOrNothing = true
            run.report.fields = importer.fields.map { .init($0) }
            try await run.transaction { transaction in
                let store = try await ArticleStore(call["id"], call.services, in: transaction)
                let articles = SourcedArticles(store: store, base: base, user: user, transaction: transaction)
                withdrawn = try await file.save(sections, in: articles, run)
                try await completePreview(of: run, from: store)
            }
        } else if Self.tableEndings.contains(where: (call.query["name"] ?? "").lowercased().hasSuffix) {
            let rows = try await run.open(importer)
            try await run.transaction { transaction in
                let store = try await ArticleStore(call["id"], call.services, in: transaction)
                try await rows.store { try await save($0, in: store) }
                try await completePreview(of: run, from: store)
            }
        } else {
            run.report.allOrNothing = true
            run.report.fields = importer.fields.map { .init($0) }
            let article = try await page(call, defaults: defaults, run)
            try await run.transaction { transaction in
                let store = try await ArticleStore(call["id"], call.services, in: transaction)
                let outcomes = try await save([article], in: store)
                try run.count(outcomes[0], line: 1, values: importer.values(of: article))
                try await completePreview(of: run, from: store)
            }
        }
        let counts = run.report.counts
        return ArticleImport(
            created: counts.created, updated: counts.updated, unchanged: counts.unchanged, withdrawn: withdrawn)
    }

    /// Shows the values that existing articles keep.
    private func completePreview(of run: ImportRun, from store: ArticleStore) async throws {
        let saved = try await store.contents(of: run.report.preview.compactMap { $0.values["id"] })
        run.report.preview = run.report.preview.map { row in
            guard let id = row.values["id"], let content = saved[id] else { return row }
            return .init(line: row.line, values: ArticleImporter.values(of: content, id: id))
        }
    }

    private func page(_ call: Call, defaults: ArticleDraft, _ run: ImportRun) async throws -> ImportedArticle {
        let bytes = try await call.bytes(limit: ArticleImporter.limits.bytes)
        let reason: String
        do {
            let page = try await blocking { [query = call.query] in
                try ArticlePage.Parsing(name: query["name"] ?? "", defaults: defaults, encoding: query["encoding"])
                    .read(bytes)
            }
            for warning in page.warnings + page.draft.warnings { run.warn(warning.kind, warning.message) }
            return try page.draft.validated()
        } catch let error as TextFileError {
            reason = error.description
        } catch let refusal as RowRefusal {
            reason = String(refusal.reason.dropLast())
        }
        throw ArticleImporter.refusal(ofFile: reason)
    }
}
