internal import Cluster
internal import DecisionDocuments
package import DecisionTables
package import JSONDocuments
package import Primitives
package import Routing

/// Validates and prepares changes of schemas and tables.
///
/// Documents are stored first, and one conditional write of the record then makes the change. A request that stops in
/// between leaves only unused chunks, which delete themselves.
package struct RuleEditor {
    /// The configuration that changes are checked against. A batch updates it after each entry.
    package var centre: CentreState
    /// Whether a table may name missing entities and fail its tests. Each evaluation checks what it returns.
    package var isForced = false

    private let context: UseCaseContext
    private let author: ChangeAuthor
    private var unstored: [(id: RuleID, document: RuleDocument)] = []

    package init(_ context: UseCaseContext, on centre: CentreState, by author: ChangeAuthor) {
        self.context = context
        self.centre = centre
        self.author = author
    }

    package func document(_ content: RuleContent, of id: RuleID) async throws -> RuleDocument {
        if let pending = unstored.first(where: { $0.document.content == content }) { return pending.document }
        return try await RuleDocument(content, of: id, context.system, until: nil)
    }

    /// Returns the latest published version of the schema that a table names.
    package func schema(of table: JSONValue, in division: String) async throws -> (version: Int, document: RuleDocument)
    {
        let id = RuleID(.schema, table["schema"]?.text ?? "")
        let obstacle = centre.obstacle(toUsing: id, from: division)
        guard obstacle == nil, let latest = centre.rules[id]?.document.latest else {
            throw RuleRefusal.invalid([FieldProblem("/schema", obstacle ?? "")])
        }
        let published = try await document(latest.revision.content, of: id)
        return (latest.number, published)
    }

    /// Compiles an unpublished table. Its references to queues and other entities are not checked.
    package func compile(_ table: JSONValue, in division: String) async throws -> CompiledTable {
        try CompiledTable(table: table, schema: await schema(of: table, in: division).document.json)
    }

    /// Returns the record with a new draft.
    package mutating func drafting(
        _ document: RuleDocument, as id: RuleID, in division: String
    ) async throws -> RuleRecord {
        let schema = id.kind == .table ? try await schema(of: document.json, in: division).document : nil
        try check(document, schema: schema, in: division, runningTests: false)
        return record(id, in: division, with: document, asDraft: true)
    }

    /// Returns the record with its latest version as the draft, even if that version could not be published now.
    package mutating func discardingDraft(
        of id: RuleID, for latest: RuleVersion, in division: String
    ) async throws -> RuleRecord {
        record(id, in: division, with: try await document(latest.revision.content, of: id), asDraft: true)
    }

    /// Returns the record with a new version, unless the latest one is the same. A draft with other changes is kept.
    /// - Parameter restored: the version that a rollback takes `document` and its schema from.
    package mutating func publishing(
        _ document: RuleDocument, as id: RuleID, in division: String, note: String? = nil,
        restoring restored: RuleVersion? = nil
    ) async throws -> RuleRecord {
        let latest = centre.rules[id]?.document.latest
        var version = try await version((latest?.number ?? 0) + 1, of: document, id, in: division, restoring: restored)
        let keepsDraft = centre.rules[id]?.document.hasUnpublishedChanges ?? false
        var record = record(id, in: division, with: document, asDraft: !keepsDraft)
        if latest?.revision.content == document.content, latest?.schema?.content == version.schema?.content {
            return record
        }
        version.note = note
        record.versions = (record.versions + [version]).suffix(RuleRecord.versionLimit)
        return record
    }

    /// Returns the record with a version under a number that it lacks. Only a new record gets it as its draft too.
    package mutating func inserting(
        _ document: RuleDocument, asVersion number: Int, of id: RuleID, in division: String, note: String?
    ) async throws -> RuleRecord {
        var version = try await version(number, of: document, id, in: division)
        version.note = note
        var record = record(id, in: division, with: document, asDraft: false)
        record.versions = (record.versions + [version]).sorted { $0.number < $1.number }
        return record
    }

    /// Stores the documents of the prepared records. A batch calls it before its own commit.
    package func storeDocuments() async throws {
        for (id, document) in unstored { try await document.store(for: id, context.system) }
    }

    /// Writes or deletes a record, if no other request has changed it since ``centre`` was read.
    package func commit(_ record: RuleRecord?, as id: RuleID) async throws -> CentreReply {
        try await storeDocuments()
        return try await context.system.centre.put(
            .rules(id, record), expected: centre.rules[id]?.version ?? 0, by: author)
    }

    /// Checks a document for publication.
    private mutating func version(
        _ number: Int, of document: RuleDocument, _ id: RuleID, in division: String,
        restoring restored: RuleVersion? = nil
    ) async throws -> RuleVersion {
        var schema: (version: Int, document: RuleDocument)?
        if let snapshot = restored?.schema {
            let stored = try await self.document(snapshot.content, of: id)
            schema = (snapshot.version, stored)
        } else if id.kind == .table {
            schema = try await self.schema(of: document.json, in: division)
        }
        try check(document, schema: schema?.document, in: division, runningTests: true)
        if let schema { unstored.append((id, schema.document)) }
        var version = RuleVersion(number, document.revision(by: author.subject, at: context.now))
        version.schema = schema.map { SchemaSnapshot(version: $0.version, content: $0.document.content) }
        version.rolledBackFrom = restored?.number ?? 0
        return version
    }

    private mutating func record(
        _ id: RuleID, in division: String, with document: RuleDocument, asDraft: Bool
    ) -> RuleRecord {
        unstored.append((id, document))
        let revision = document.revision(by: author.subject, at: context.now)
        var record = centre.rules[id]?.document ?? RuleRecord(draft: revision)
        record.division = division
        if asDraft || centre.rules[id] == nil {
            if record.draft.content != document.content { record.draft = revision }
            record.name = document.json["name"]?.text ?? ""
            record.details = document.json["description"]?.text
        }
        return record
    }

    /// - Parameter schema: nil if `document` is itself a schema.
    private func check(_ document: RuleDocument, schema: RuleDocument?, in division: String, runningTests: Bool) throws
    {
        var problems: [FieldProblem]
        if document.content.byteCount > RuleDocument.byteLimit {
            problems = [FieldProblem("", "is larger than \(RuleDocument.byteLimit >> 20) MiB as JSON")]
        } else if let schema {
            let table = try CompiledTable(table: document.json, schema: schema.json)
            guard !isForced else { return }
            problems = centre.missing(table.references, from: division)
            let tests = runningTests ? table.runTestCases(centre.properties(from: division)) : []
            for (index, test) in tests.enumerated() {
                guard let failure = test.failure else { continue }
                problems.append(FieldProblem("/testCases/\(index)", "The test “\(test.name)” fails: \(failure)"))
            }
        } else {
            problems = RuleSchema(json: document.json).problems.map { FieldProblem($0.pointer, $0.detail) }
        }
        guard problems.isEmpty else { throw RuleRefusal.invalid(problems) }
    }
}
