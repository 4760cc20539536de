import AppCore
import ConfigurationBatches
import Database
import JSONDocuments

/// A deleted flow comes back with its draft and its versions.
extension FlowStore {
    private static let draftPart = KindPart("flows", key: "id", columns: "id, draft, published_version")
    /// The documents stay in their table.
    private static let versionsPart = KindPart(
        "flow_versions", key: "flow", columns: "flow, version", where: "NOT is_deleted")

    var historyRules: HistoryRules { HistoryRules(readers: .editFlows) }

    func keep(_ id: String, in parts: DeletedParts, _ transaction: Transaction) async throws {
        try await parts.keep(Self.draftPart, of: id, at: services.now, in: transaction)
        try await parts.keep(Self.versionsPart, of: id, at: services.now, in: transaction)
    }

    func restore(_ entry: ApplyRequest.Entry, with parts: DeletedParts?, by user: Principal) async throws -> EntryResult
    {
        try user.require(.editFlows)
        let id = entry.id
        guard try await StoredFlow.read(id, in: services.database) == nil else {
            throw Problem.invalid("/id", "is already in use")
        }
        guard let parts, let kept = try await services.database.query(parts.rows(of: Self.draftPart)).first else {
            return try await restoreWithoutParts(entry, by: user)
        }
        let draft = try admit(kept.document("draft"), over: nil, by: user)
        let wasPublished = try kept.optional("published_version", as: Int.self) != nil
        let published = wasPublished ? entry.document : nil
        var result = EntryResult(kind: entry.kind, id: id, before: nil, after: published ?? draft)
        if let published {
            // Its mistakes of type have been live before.
            let checked = try await check(published, id: id, runsTests: false, hasStrictTypes: false, for: user)
            result.warnings = checked.findings.map(\.problem)
        }
        try await change(id, from: nil) { transaction in
            try await putBackVersions(parts, of: kept.get("id"), as: id, transaction)
            let revision = try await audit(
                id, nil, published ?? AuditLog.draftEntry(id, from: nil, to: draft), user, transaction)
            try await services.changeGuard?.didChange(Self.kind, id, isNew: true, services, in: transaction)
            _ = try await write(id, draft: draft, published: published, revision, user, transaction)
        }
        return result
    }

    /// The previous release keeps no parts, so the flow has only the document of its audit entry. It is not published.
    private func restoreWithoutParts(_ entry: ApplyRequest.Entry, by user: Principal) async throws -> EntryResult {
        let flow = try await saveDraft(entry.document ?? [:], id: entry.id, over: nil, by: user)
        var result = EntryResult(kind: entry.kind, id: entry.id, before: nil, after: flow.draft)
        result.warnings = [FieldProblem("", "It comes back as a draft, without its versions")]
        return result
    }

    /// Under another id, the versions are copies whose numbers follow any that the id has had.
    private func putBackVersions(
        _ parts: DeletedParts, of original: String, as id: String, _ transaction: Transaction
    ) async throws {
        let kept: SQL =
            "flow = \(original) AND version IN (SELECT version FROM (\(sql: parts.rows(of: Self.versionsPart))) kept)"
        guard id != original else {
            try await transaction.query("UPDATE flow_versions SET is_deleted = false WHERE \(sql: kept)")
            return
        }
        try await transaction.query(
            """
            INSERT INTO flow_versions
            SELECT \(id), version + last, document, size, uses, author, published_at, note, rolled_back_from + last
            FROM flow_versions, (SELECT coalesce(max(version), 0) AS last FROM flow_versions WHERE flow = \(id)) used
            WHERE \(sql: kept)
            """)
    }
}
