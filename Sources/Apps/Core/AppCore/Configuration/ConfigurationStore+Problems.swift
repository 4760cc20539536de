import JSONDocuments

/// The checks of a document against others, and of its types. A fault that is live already does not prevent an edit.
extension ConfigurationStore {
    /// Returns the problems that refuse a document, and those with which it is saved all the same.
    package func review(
        _ document: Kind, id: String, by user: Principal
    ) async throws -> (errors: [FieldProblem], warnings: [FieldProblem]) {
        let problems = try await document.problems(checkedWith: services)
        // An unknown name is a mistake of type too, and is reported once.
        let mistakes = try await document.typeProblems(services).filter { mistake in
            !problems.contains { $0.pointer == mistake.pointer }
        }
        guard !problems.isEmpty || !mistakes.isEmpty else { return ([], []) }
        let row = try await storedDocument(id, in: services.database)
        let live = row.flatMap { $0.division == document.division ? try? decoded($0) : nil }
        var errors = try await refusing(problems, of: document, replacing: live, by: user)
        if !ChangeMode.allowsTypeMistakes {
            let known = try await live?.typeProblems(services) ?? []
            errors += mistakes.subtracting(known, by: \.detail)
        }
        return (errors, (problems + mistakes).filter { !errors.contains($0) })
    }

    /// Leaves out the problems that other documents can cause, if they are forced or the live document has them too.
    private func refusing(
        _ problems: [FieldProblem], of document: Kind, replacing live: Kind?, by user: Principal
    ) async throws -> [FieldProblem] {
        let own = try references(in: document)
        guard problems.contains(where: { !Self.keys(of: $0, own).isEmpty }) else { return problems }
        if ChangeMode.allowsBrokenDocuments(by: user) {
            let impossible = try await services.impossibleReferences(among: own)
            return problems.filter { problem in
                Self.keys(of: problem, own).isEmpty || impossible.contains { $0.isSubject(of: problem) }
            }
        }
        guard let live else { return problems }
        let liveReferences = try references(in: live)
        let known = Set(try await live.problems(checkedWith: services).flatMap { Self.keys(of: $0, liveReferences) })
        // A kind may stop its checks at a parent of another division, which would let any edit pass.
        let isEdited = try live.json() != document.json()
        let parentKinds = services.referenceSources.filter(\.refusesDeletionInUse).map(\.kind.id)
        let parents = own.filter { isEdited && parentKinds.contains($0.kind) }
        return problems.filter { problem in
            let keys = Self.keys(of: problem, own)
            return keys.isEmpty || !known.isSuperset(of: keys)
                || problem.detail.contains("division") && parents.contains { $0.isSubject(of: problem) }
        }
    }

    /// Identifies a problem across the versions of a document. Returns nothing unless another document can cause it.
    private static func keys(of problem: FieldProblem, _ references: [Reference]) -> [String] {
        let parts = problem.pointer.split(separator: "/")
        let isDependent = Kind.dependentFields.contains { path in
            path.split(separator: "/").elementsEqual(parts) { $0 == "*" || $0 == $1 }
        }
        let subjects = isDependent ? [problem.pointer] : references.filter { $0.isSubject(of: problem) }.map(\.name)
        return subjects.map { "\($0) \(problem.detail)" }
    }

    private func references(in document: Kind) throws -> [Reference] {
        let json = try document.json()
        return referenceFields.flatMap { $0.references(in: json) }
    }
}
