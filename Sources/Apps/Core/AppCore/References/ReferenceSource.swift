import JSONDocuments

/// The documents of one kind, as the checks of references read them: in all divisions, and as the current batch leaves
/// them. A ``BatchKind`` that conforms is found by itself.
package protocol ReferenceSource: Sendable {
    var kind: (id: String, singular: String) { get }
    var referenceFields: [ReferenceField] { get }
    /// Whether not even force deletes a document while another refers to it.
    var refusesDeletionInUse: Bool { get }

    func allows(_ user: Principal, toRead document: DocumentOutline) -> Bool
    func allowsChanges(by user: Principal) -> Bool

    func allIDs() async throws -> [String]
    /// Leaves out the ids that no document has.
    func outlines(ids: [String]) async throws -> [DocumentOutline]
    /// Returns at least the documents that refer to one of these, which are named as `kind/id`.
    func outlines(mentioning names: Set<String>) async throws -> [DocumentOutline]
    /// Repeats the checks with which the document was saved.
    func problems(ofStored id: String) async throws -> [FieldProblem]
    /// Whether a document is switched off by something other than its own fields.
    func isIdle(_ id: String) async throws -> Bool
}

extension ReferenceSource {
    package var refusesDeletionInUse: Bool { false }
    package func problems(ofStored id: String) async throws -> [FieldProblem] { [] }
    package func isIdle(_ id: String) async throws -> Bool { false }

    /// Returns the documents that refer to one of these, each with only those references.
    /// - Parameter counts: selects the references by their strength.
    package func users(
        of names: Set<String>, counts: (Reference.Strength) -> Bool = { _ in true }
    ) async throws -> [DocumentOutline] {
        let kinds = Set(names.map { QualifiedID($0).kind })
        guard referenceFields.contains(where: { $0.mayName(kinds) && counts($0.strength) }) else { return [] }
        return try await outlines(mentioning: names).compactMap { found in
            var user = found
            user.references.removeAll { !names.contains($0.name) || $0.name == found.name || !counts($0.strength) }
            return user.references.isEmpty ? nil : user
        }
    }
}

extension Services {
    /// The applications' kinds that this instance runs.
    package var referenceSources: [any ReferenceSource] {
        batchKinds.withLock { $0 }.compactMap { $0 as? any ReferenceSource } + otherReferenceSources.withLock { $0 }
    }

    /// Finds the applications' documents that prevent the deletion of these. A source is worded for an error message.
    func enforcedUses(of names: Set<String>) async throws -> [(target: String, source: String)] {
        var uses: [(target: String, source: String)] = []
        for source in referenceSources {
            for user in try await source.users(of: names, counts: { $0 == .enforced }) {
                let targets = Set(user.references.map(\.name)).sorted()
                uses += targets.map { ($0, "the \(source.kind.singular) \(user.id)") }
            }
        }
        return uses
    }

    /// Returns the references to missing documents that no deletion can leave behind, so that no feature expects them.
    package func impossibleReferences(among references: [Reference]) async throws -> [Reference] {
        var impossible: [Reference] = []
        for source in referenceSources where source.refusesDeletionInUse {
            let own = references.filter { $0.kind == source.kind.id && $0.strength == .enforced }
            guard !own.isEmpty else { continue }
            let found = Set(try await source.outlines(ids: own.map(\.id)).map(\.id))
            impossible += own.filter { !found.contains($0.id) }
        }
        return impossible
    }

    /// Refuses with the names of the documents that refer to this one. Call it before the transaction that deletes it.
    package func requireUnused(_ kind: String, _ id: String) async throws {
        let sources = try await enforcedUses(of: ["\(kind)/\(id)"]).map(\.source)
        guard sources.isEmpty else {
            throw Problem.conflict("It is in use by \(sources.prefix(20).joined(separator: ", ")). Nothing changed.")
        }
    }
}
