import AppCore
import Bots
import ConfigurationBatches
import Database
import FlowEngine
import JSONDocuments
import Reporting

/// Changes drafts and versions. Each change names the state on which it is based, and is refused if that is outdated.
struct FlowStore: Sendable {
    static let kind = "flows"

    let review: FlowReview
    let services: Services

    /// Returns nil if there is no such flow, and throws 404 if the user may not see it.
    func find(_ id: String, for user: Principal) async throws -> StoredFlow? {
        let flow = try await StoredFlow.read(id, in: services.database)
        guard user.sees(flow?.summary.division) else { throw StoredFlow.missing(id) }
        return flow
    }

    /// Returns the flows whose id, name and description together contain every word of `search`.
    func summaries(
        matching search: String, after cursor: String, limit: Int, for user: Principal
    ) async throws -> [FlowSummary] {
        let words = search.split(whereSeparator: \.isWhitespace).map { SQL.containing(String($0)) }
        return try await services.database.query(
            """
            SELECT \(sql: FlowSummary.columns) FROM \(sql: FlowSummary.source)
            WHERE id > \(cursor) AND \(sql: FlowSummary.isVisible(to: user))
              AND concat_ws(' ', id COLLATE "default", name, description) ILIKE ALL(\(words)::text[])
            ORDER BY id LIMIT \(limit)
            """
        ).decode()
    }

    /// Returns the newest first.
    func versions(of id: String, before: Int, limit: Int) async throws -> [FlowVersionSummary] {
        try await services.database.query(
            """
            SELECT \(sql: FlowVersionSummary.columns) FROM flow_versions
            WHERE flow = \(id) AND version < \(before)::bigint AND NOT is_deleted ORDER BY version DESC LIMIT \(limit)
            """
        ).decode()
    }

    /// Returns the version's summary with its `document`.
    func version(_ number: Int, of id: String) async throws -> JSONValue? {
        try await services.database.query(
            "SELECT * FROM flow_versions WHERE flow = \(id) AND version = \(number)::bigint AND NOT is_deleted"
        ).first.map { try $0.decode(FlowVersionSummary.self).json().setting("document", to: $0.document("document")) }
    }

    func saveDraft(
        _ document: JSONValue, id: String, over old: StoredFlow?, by user: Principal
    ) async throws -> StoredFlow {
        let draft = try admit(document, over: old, by: user)
        if let old, old.draft == draft { return old }
        return try await change(id, from: old) { transaction in
            let entry = AuditLog.draftEntry(id, from: old?.draft, to: draft)
            let revision = try await audit(id, old == nil ? nil : .object([]), entry, user, transaction)
            return try await write(id, draft: draft, published: old?.published, revision, user, transaction)
        }
    }

    /// Checks and tests a document, and adds it as a version. A draft with unpublished changes is kept.
    func publish(
        _ document: JSONValue, id: String, over old: StoredFlow?, note: String? = nil, rolledBackFrom: Int? = nil,
        hasStrictTypes: Bool = true, by user: Principal
    ) async throws -> (flow: StoredFlow, warnings: [FieldProblem]) {
        let document = try admit(document, over: old, by: user)
        // A rollback is for emergencies: old tests must not prevent it because a table has changed since.
        let (program, findings) = try await check(
            document, id: id, runsTests: rolledBackFrom == nil, hasStrictTypes: hasStrictTypes, for: user)
        try await PreviousRelease.refuse(FlowReview.newValues(in: document), services)
        let uses = program.flow.references.map(\.name).sorted()
        let size = document["steps"]?.list?.count ?? 0
        let flow = try await change(id, from: old) { transaction in
            try await transaction.query(
                """
                INSERT INTO flow_versions VALUES (
                    \(id), (SELECT coalesce(max(version), 0) + 1 FROM flow_versions WHERE flow = \(id)),
                    \(document.encodedText), \(size), \(uses), \(user.id), \(services.now), \(note), \(rolledBackFrom))
                """)
            let revision = try await audit(id, old?.published, document, user, transaction)
            try await services.changeGuard?.didChange(Self.kind, id, isNew: false, services, in: transaction)
            let kept =
                old?.hasUnpublishedChanges == true ? old?.draft.setting("division", to: document["division"]) : nil
            return try await write(id, draft: kept ?? document, published: document, revision, user, transaction)
        }
        return (flow, findings.map(\.problem))
    }

    func delete(_ flow: StoredFlow, by user: Principal) async throws {
        let id = flow.summary.id
        try user.requireOwningFlows(of: flow.summary.division)
        try await services.requireUnused(Self.kind, id)
        _ = try await change(id, from: flow) { transaction in
            let deletion = try await audit(id, flow.published ?? flow.draft, nil, user, transaction)
            try await keep(id, in: DeletedParts(change: deletion), transaction)
            try await transaction.query("DELETE FROM flows WHERE id = \(id)")
            try await transaction.query("UPDATE flow_versions SET is_deleted = true WHERE flow = \(id)")
            try await services.changeGuard?.didChange(Self.kind, id, isNew: false, services, in: transaction)
            return deletion
        }
    }

    /// Refuses a document that cannot be published.
    func check(
        _ document: JSONValue, id: String, runsTests: Bool, hasStrictTypes: Bool, for user: Principal
    ) async throws -> (program: FlowProgram, findings: [FlowFinding]) {
        let program = try await review.program(of: document, id: id, for: user)
        let findings = try await review.report(
            on: program, for: user, runsTests: runsTests, hasStrictTypes: hasStrictTypes
        ).findings
        let errors = findings.filter(\.isError)
        guard errors.isEmpty else { throw Problem.invalid(errors.map(\.problem)) }
        return (program, findings)
    }

    func admit(_ document: JSONValue, over old: StoredFlow?, by user: Principal) throws -> JSONValue {
        let document = try FlowReview.admit(document)
        let division = document["division"]?.text
        try user.requireOwningFlows(of: division)
        guard let old else { return document }
        try user.requireOwningFlows(of: old.summary.division)
        guard let published = old.published else { return document }
        let rule = "cannot change after the flow is published; copy the flow instead"
        guard old.summary.division == division else { throw Problem.invalid("/division", rule) }
        guard FlowKind(of: published) == FlowKind(of: document) else { throw Problem.invalid("/kind", rule) }
        return document
    }

    func change<Result>(
        _ id: String, from old: StoredFlow?, _ body: (Transaction) async throws -> Result
    ) async throws -> Result {
        try await services.database.transaction { transaction in
            try await transaction.lock(Self.kind)
            let revision: Int? = try await transaction.query("SELECT revision FROM flows WHERE id = \(id)").first?.get(
                "revision")
            guard revision == old?.summary.revision else {
                throw Problem(
                    412, "precondition-failed", "A precondition failed",
                    "Another request changed the flow at the same time. Nothing changed. Load it again.")
            }
            return try await body(transaction)
        }
    }

    func audit(
        _ id: String, _ before: JSONValue?, _ after: JSONValue?, _ user: Principal, _ transaction: Transaction
    ) async throws -> Int {
        try await AuditLog.record(
            kind: Self.kind, id: id, before: before, after: after, by: user, at: services.now, in: transaction)
    }

    func write(
        _ id: String, draft: JSONValue, published: JSONValue?, _ revision: Int, _ user: Principal,
        _ transaction: Transaction
    ) async throws -> StoredFlow {
        func text(_ field: String) -> String? { draft[field]?.text.map { String($0.unicodeScalars.prefix(2_000)) } }
        let name = text("name") ?? id
        let size = draft["steps"]?.list?.count ?? 0
        let isChanged = !FieldDifference.between(published, draft).isEmpty
        try await transaction.query("DELETE FROM flows WHERE id = \(id)")
        try await transaction.query(
            """
            INSERT INTO flows VALUES (
                \(id), \(text("division")), \(name), \(text("description")), \(size), \(draft.encodedText),
                \(isChanged),
                (SELECT max(version) FROM flow_versions WHERE flow = \(id) AND NOT is_deleted),
                \(revision), \(services.now), \(user.id))
            """)
        try await ReportDimension.flow.setName(name, of: id, division: text("division"), in: transaction)
        guard let flow = try await StoredFlow.read(id, in: transaction) else { throw StoredFlow.missing(id) }
        return flow
    }

    func addReportNames() async throws {
        try await ReportDimension.flow.addNames(of: "SELECT id, name, division FROM flows", in: services.database)
    }
}
