import Database
import JSONDocuments

/// The decisions about a kind's documents that outlast a restore or lost writes.
///
/// The replacement or removal of a secret always does.
package struct LastingChanges: OptionSet, Sendable {
    /// A document that was created in the lost period returns.
    package static let creation = LastingChanges(rawValue: 1)
    /// A document keeps its newest content, or stays deleted.
    package static let changeAndDeletion = LastingChanges(rawValue: 2)
    /// A document stays deleted if it had a secret. It is for secrets with which another system vouches for customers.
    package static let deletionWithSecret = LastingChanges(rawValue: 4)

    package let rawValue: Int

    package init(rawValue: Int) { self.rawValue = rawValue }
}

/// The keys of configuration documents are `kind/id`.
extension Revocable {
    package static let document = Revocable("document", state: documentState) { lost, services, transaction in
        var findings: [RepairFinding] = []
        for row in try await transaction.query(
            """
            SELECT key, state, document FROM (\(sql: lost)) AS noted JOIN configuration ON \(sql: isNoted)
            WHERE state IS NULL OR document::text <> state->>'document' OR secrets::text <> state->>'secrets'
            """)
        {
            findings.append(try await write(row, services, in: transaction))
        }
        return findings
    }

    static let newDocument = Revocable("new-document", state: documentState) { lost, services, transaction in
        var findings: [RepairFinding] = []
        for row in try await transaction.query(
            """
            SELECT key, state, document FROM (\(sql: lost)) AS noted LEFT JOIN configuration ON \(sql: isNoted)
            WHERE document IS NULL AND state->>'document' IS NOT NULL
            """)
        {
            findings.append(try await write(row, services, in: transaction))
        }
        return findings
    }

    private static let isNoted: SQL = "kind = split_part(noted.key, '/', 1) AND id = split_part(noted.key, '/', 2)"
    /// Of a document that would not fit into an entry of the cluster, only the secrets last.
    private static let documentState: SQL = """
        SELECT jsonb_build_object('secrets', secrets::text) || CASE
            WHEN octet_length(document::text) + octet_length(search_text) > 200000 THEN '{}'::jsonb
            ELSE jsonb_build_object('document', document::text, 'text', search_text, 'division', division) END
        FROM configuration WHERE \(sql: isNoted)
        """

    /// Writes or deletes the row with an audit entry, from which an administrator can take the change back.
    private static func write(
        _ row: Row, _ services: Services, in transaction: Transaction
    ) async throws -> RepairFinding {
        let key: String = try row.get("key")
        let name = QualifiedID(key)
        let old: JSONValue? = try row.optional("document", as: String.self).map { _ in try row.document("document") }
        let state: JSONValue? = try row.optional("state", as: String.self).map { _ in try row.document("state") }
        let text = state.flatMap { $0["document"]?.text ?? old?.encodedText }
        let version = try await AuditLog.record(
            kind: name.kind, id: name.id, before: old,
            after: text.map { try JSONParser.parse(Array($0.utf8), valueLimit: .max) }, by: .recovery, at: services.now,
            in: transaction)
        guard let state, let text else {
            try await transaction.query("DELETE FROM configuration WHERE kind = \(name.kind) AND id = \(name.id)")
            return RepairFinding(.needsAttention, "The setting \(key) had been deleted, and is deleted again.")
        }
        let isWhole = state["document"] != nil
        try await transaction.query(
            """
            INSERT INTO configuration AS old VALUES (\(name.kind), \(name.id), \(version), \(state["division"]?.text),
                \(text), \(state["text"]?.text ?? ""), \(state["secrets"]?.text))
            ON CONFLICT (kind, id) DO UPDATE SET version = excluded.version, document = excluded.document,
                secrets = excluded.secrets,
                division = CASE WHEN \(isWhole) THEN excluded.division ELSE old.division END,
                search_text = CASE WHEN \(isWhole) THEN excluded.search_text ELSE old.search_text END
            """)
        return RepairFinding(.mended, "The setting \(key) has its newest content, not that from before the loss.")
    }
}

extension ConfigurationStore {
    /// Notes a change that must outlast a restore.
    /// - Parameter secrets: the new value of that column.
    func noteLastingChange(
        of id: String, from old: StoredDocument?, to new: JSONValue?, secrets: JSONValue?, in transaction: Transaction
    ) async throws {
        let key = "\(Kind.info.path)/\(id)"
        if Kind.lastingChanges.contains(.creation) {
            try await Revocable.newDocument.note([key], services.hub, in: transaction)
        }
        let before = old.map(withSecrets)
        let replacesSecret = old != nil && Self.secretFields.contains { new?[$0] != nil && new?[$0] != before?[$0] }
        let dropsSecret = Self.secretFields.contains { old?.secrets[$0] != nil && secrets?[$0] == nil }
        let revokesSecret = dropsSecret && (new != nil || Kind.lastingChanges.contains(.deletionWithSecret))
        guard Kind.lastingChanges.contains(.changeAndDeletion) || replacesSecret || revokesSecret else { return }
        try await Revocable.document.note([key], services.hub, in: transaction)
    }
}

extension Principal {
    /// The author of the changes that are applied again after a restore or lost writes.
    package static let recovery = Principal(
        id: "apps:restore", name: "Recovery", clusterRoles: [], divisions: [], permissions: [])
}
