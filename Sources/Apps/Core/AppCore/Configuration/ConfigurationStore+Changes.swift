import Database
import JSONDocuments

/// Validation and storage of a change, for routes and batches alike.
extension ConfigurationStore {
    typealias Validated = (json: JSONValue, division: String?, warnings: [FieldProblem])

    func validated(_ given: JSONValue, id: String, by user: Principal) async throws -> Validated {
        var body = try await withTimeZone(given, at: Kind.timeZonePath[...], id: id)
        if let flag = Kind.encryptionFlag {
            body = try await flag.completing(body) { try await storedDocument(id, in: services.database)?.document }
        }
        let document = try Kind(json: body, schema: schema)
        try requireOwnership(of: document.division, by: user)
        let (errors, warnings) = try await review(document, id: id, by: user)
        let problems = Kind.problems(ofID: id) + errors
        guard problems.isEmpty else { throw Problem.invalid(problems) }
        try await PreviousRelease.refuse(document.newValues, services)
        if let readable = document.forPreviousRelease(body), try await services.cluster.isUpgrading() {
            body = readable
        }
        return (schema.fillingDefaults(body), document.division, warnings)
    }

    private func withTimeZone(_ value: JSONValue, at path: ArraySlice<String>, id: String) async throws -> JSONValue {
        guard let name = path.first, value.members != nil else { return value }
        if path.count > 1 {
            let inner = try await withTimeZone(value[name] ?? .object([]), at: path.dropFirst(), id: id)
            return value.setting(name, to: inner)
        }
        guard value[name] == nil else { return value }
        let zone = try await services.timeZoneName()
        // Saving the same document again must not move its hours to the organization's zone.
        let stored = zone == "UTC" ? nil : try await storedDocument(id, in: services.database)
        let kept = Kind.timeZonePath.reduce(stored?.document) { $0?[$1] }
        return value.setting(name, to: kept ?? .text(zone))
    }

    /// Writes or deletes a document together with its audit entry.
    /// - Parameter check: may refuse the change; it gets the current entity tag.
    func change(
        _ id: String, to new: Validated?, by user: Principal, check: (String?) throws -> Void
    ) async throws -> (isNew: Bool, version: Int) {
        let kind = Kind.info.path
        if new == nil, Kind.refusesDeletionInUse, let row = try await current(id, user, in: services.database) {
            try requireOwnership(of: row.division, by: user)
            try await services.requireUnused(kind, id)
        }
        let result: (Bool, Int) = try await services.database.transaction { transaction in
            // One lock for the kind: a lock for each document of a large batch would fill PostgreSQL's lock table.
            try await transaction.lock(Self.topic)
            let old = try await current(id, user, in: transaction)
            if let old { try requireOwnership(of: old.division, by: user) }
            guard old != nil || new != nil else { throw missing(id) }
            try check(old?.entityTag)
            try await services.changeGuard?.didChange(kind, id, isNew: old == nil, services, in: transaction)
            let version = try await AuditLog.record(
                kind: kind, id: id, before: old.map(stored), after: new.map { forAudit($0.json) }, by: user,
                at: services.now,
                in: transaction)
            guard let new else {
                for part in Kind.parts {
                    try await DeletedParts(change: version).keep(part, of: id, at: services.now, in: transaction)
                }
                try await transaction.query("DELETE FROM configuration WHERE kind = \(kind) AND id = \(id)")
                try await noteLastingChange(of: id, from: old, to: nil, secrets: nil, in: transaction)
                try await Kind.didChange(id, from: old.map { try salvaged($0) }, to: nil, services, in: transaction)
                return (false, version)
            }
            let document = withoutSecrets(new.json)
            let secrets = try sealedSecrets(of: new.json, id: id, replacing: old)
            let text = ([id] + document.texts).joined(separator: "\n")
            let saved = try await transaction.query(
                """
                INSERT INTO configuration VALUES (\(kind), \(id), \(version), \(new.division),
                    \(document.encodedText), \(text), \(secrets.encodedText))
                ON CONFLICT (kind, id) DO UPDATE SET version = excluded.version, division = excluded.division,
                    document = excluded.document, search_text = excluded.search_text, secrets = excluded.secrets
                RETURNING *
                """)
            try await noteLastingChange(of: id, from: old, to: new.json, secrets: secrets, in: transaction)
            try await Kind.didChange(
                id, from: old.map { try salvaged($0, replacement: new.json) }, to: decoded(saved[0].decode()), services,
                in: transaction)
            return (old == nil, version)
        }
        services.hub.publish(Signal("changed", on: Self.topic, Kind.self is any StandbyKind.Type ? ["id": id] : [:]))
        if let batch = PendingBatch.current {
            batch.commitHandlers.withLock { $0[kind] = didCommit }
        } else {
            await didCommit?()
        }
        return result
    }

    package func requireOwnership(of division: String?, by user: Principal) throws {
        guard user.seesAllDivisions || division.map(user.divisions.contains) ?? false else {
            let own = user.divisions.joined(separator: ", ")
            throw Problem.forbidden(
                "You may change only a \(Kind.info.singular) whose division is one of yours: \(own).")
        }
    }
}

extension JSONValue {
    /// All text values, for search.
    fileprivate var texts: [String] {
        text.map { [$0] } ?? (list ?? members?.map(\.value) ?? []).flatMap(\.texts)
    }
}
