import Database
import JSONDocuments

extension ConfigurationStore: ReferenceSource {
    package var kind: (id: String, singular: String) { (Kind.info.path, Kind.info.singular) }

    package var refusesDeletionInUse: Bool { Kind.refusesDeletionInUse }

    package var referenceFields: [ReferenceField] {
        services.referenceFields.withLock { known in
            if let fields = known[Kind.info.path] { return fields }
            let fields = ReferenceField.all(in: FormSchema.of(Kind.self)) + Kind.referringTexts
            known[Kind.info.path] = fields
            return fields
        }
    }

    package func allows(_ user: Principal, toRead document: DocumentOutline) -> Bool {
        user.has(Kind.info.read)
            && (user.seesAllDivisions || document.division.map(user.divisions.contains) ?? Kind.info.isShared)
    }

    package func allowsChanges(by user: Principal) -> Bool { user.has(Kind.info.write) }

    package func allIDs() async throws -> [String] {
        try await services.database.query("SELECT id FROM configuration WHERE kind = \(Kind.info.path)").map {
            try $0.get("id")
        }
    }

    package func outlines(ids: [String]) async throws -> [DocumentOutline] {
        try await outlines(where: "id = ANY(\(ids))")
    }

    package func outlines(mentioning names: Set<String>) async throws -> [DocumentOutline] {
        guard Kind.referringTexts.isEmpty else { return try await outlines(where: "true") }
        let texts: [String] = names.flatMap { [$0, QualifiedID($0).id] }
        return try await outlines(where: "string_to_array(search_text, chr(10)) && \(texts)::text[]")
    }

    package func problems(ofStored id: String) async throws -> [FieldProblem] {
        guard let row = try await storedDocument(id, in: services.database), let document = try? decoded(row) else {
            return []
        }
        // Without a pointer, a mistake of type counts only when a change causes it.
        let mistakes = try await document.typeProblems(services).map { FieldProblem("", $0.detail) }
        return try await document.problems(checkedWith: services) + mistakes
    }

    package func isIdle(_ id: String) async throws -> Bool { try await Kind.isIdle(id, services) }

    private func outlines(where condition: SQL) async throws -> [DocumentOutline] {
        let fields = referenceFields
        let rows: [StoredDocument] = try await services.database.query(
            "SELECT * FROM configuration WHERE kind = \(Kind.info.path) AND \(sql: condition) ORDER BY id"
        ).decode()
        return rows.map { row in
            let json = stored(row)
            var references = fields.flatMap { $0.references(in: json) }
            if !references.isEmpty, let document = try? decoded(row) {
                for (index, reference) in references.enumerated() {
                    guard let mediaType = document.mediaType(sentTo: reference) else { continue }
                    references[index].work = .sends(mediaType: mediaType)
                }
            }
            var outline = DocumentOutline(Kind.info.path, row.id, document: json, references: references)
            outline.division = row.division
            return outline
        }
    }
}
