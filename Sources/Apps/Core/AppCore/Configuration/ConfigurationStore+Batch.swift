import ConfigurationBatches
import Database
import JSONDocuments

extension ConfigurationStore: BatchKind {
    package var descriptor: KindDescriptor {
        KindDescriptor(id: Kind.info.path, singular: Kind.info.singular, schema: schema, secrets: Self.secretFields)
    }

    package var permissions: (read: Permission, write: Permission) { (Kind.info.read, Kind.info.write) }

    package func export(id: String?, after cursor: String, limit: Int, for user: Principal) async throws -> [JSONValue]
    {
        try await visibleDocuments(id: id, after: cursor, limit: limit, for: user).map { view(stored($0), id: $0.id) }
    }

    package func names(limit: Int, for user: Principal) async throws -> [DocumentName] {
        try await visibleDocuments(after: "", limit: limit, for: user).map {
            let document = stored($0)
            return DocumentName(id: $0.id, name: document.string(at: "name") ?? document.string(at: "title"))
        }
    }

    /// Applies an entry as part of the current batch, or else as a batch of its own.
    package func apply(_ entry: ApplyRequest.Entry, replacing: Bool, by user: Principal) async throws -> EntryResult {
        guard PendingBatch.current == nil else { return try await write(entry, replacing: replacing, by: user) }
        let batch = PendingBatch()
        let result = try await PendingBatch.$current.withValue(batch) {
            try await write(entry, replacing: replacing, by: user)
        }
        await batch.didCommit(services.hub)
        return result
    }

    private func write(_ entry: ApplyRequest.Entry, replacing: Bool, by user: Principal) async throws -> EntryResult {
        // `change` takes the same lock, so it must use the same connection.
        try await services.database.enclosingTransaction { transaction in
            try await transaction.lock(Self.topic)
            let row = try await current(entry.id, user, in: transaction)
            let conflicts = entry.conflicts(with: row.map(stored))
            guard conflicts.isEmpty else { throw Problem.invalid(conflicts) }
            let before = row.map(withSecrets)
            var new: Validated?
            if let patch = entry.document {
                let body = Kind.merge(patch, into: replacing ? nil : row.map(stored), schema: schema)
                new = try await validated(body, id: entry.id, by: user)
            }
            // A secret that the entry leaves out keeps its value.
            let after = new.map { Self.secretFields.reduce($0.json) { $0.setting($1, to: $0[$1] ?? before?[$1]) } }
            var result = EntryResult(
                kind: entry.kind, id: entry.id, before: before, after: after, secrets: Self.secretFields)
            result.warnings = new?.warnings ?? []
            if result.outcome != .unchanged { _ = try await change(entry.id, to: new, by: user) { _ in } }
            return result
        }
    }
}
