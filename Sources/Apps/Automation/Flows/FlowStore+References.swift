import AppCore
import Database
import FlowEngine
import JSONDocuments

/// The references of the live versions. A draft serves no customer, and is checked when it is published.
extension FlowStore: ReferenceSource {
    /// The findings that a change of another document can cause.
    private static let referenceCodes: [FlowFinding.Code] = [
        .unknownReference, .unpublished, .division, .contract, .unknownVariable, .recursion, .sensitive, .type,
    ]
    private static let fields = Flow.referenceFields.map {
        ReferenceField("steps/*/\($0.name)", $0.kind.rawValue, strength(of: $0.kind))
    }

    var kind: (id: String, singular: String) { (Self.kind, "flow") }
    var referenceFields: [ReferenceField] { Self.fields }
    var refusesDeletionInUse: Bool { true }

    func allows(_ user: Principal, toRead document: DocumentOutline) -> Bool {
        user.has(.readFlows) && user.sees(document.division)
    }

    func allowsChanges(by user: Principal) -> Bool { user.has(.publishFlows) }

    func allIDs() async throws -> [String] {
        try await services.database.query("SELECT id FROM flows").map { try $0.get("id") }
    }

    func outlines(ids: [String]) async throws -> [DocumentOutline] { try await outlines(where: "id = ANY(\(ids))") }

    func outlines(mentioning names: Set<String>) async throws -> [DocumentOutline] {
        try await outlines(where: "uses && \(Array(names))::text[]")
    }

    func problems(ofStored id: String) async throws -> [FieldProblem] {
        guard let program = try await review.library.program(id) else { return [] }
        return try await review.findings(ofLive: program).filter { Self.referenceCodes.contains($0.code) }.map {
            // Without a pointer, a mistake of type counts only when a change causes it.
            FieldProblem(
                $0.code == .type ? "" : $0.pointer, ($0.step.map { "in the step “\($0)”, " } ?? "") + $0.detail)
        }
    }

    private func outlines(where condition: SQL) async throws -> [DocumentOutline] {
        let rows = try await services.database.query(
            """
            SELECT id, name, division, coalesce(document, '{}') AS document FROM \(sql: FlowSummary.source)
            WHERE \(sql: condition) ORDER BY id
            """)
        return try rows.map { row in
            let references = Self.references(in: try row.document("document"))
            var outline = DocumentOutline(Self.kind, try row.get("id"), document: [:], references: references)
            outline.title = try row.get("name", as: String.self)
            outline.division = try row.optional("division")
            return outline
        }
    }

    /// A flow routes without an agent who has left.
    private static func strength(of kind: FlowReference.Kind) -> Reference.Strength {
        kind == .agents ? .membership : .enforced
    }

    static func references(in document: JSONValue) -> [Reference] {
        // A flow that reads the type of its conversation may have a queue for each type.
        let treatsAllAlike = document["steps"]?.encodedText.contains("mediaType") != true
        return Flow(document).placedReferences.map { placed in
            let target = placed.reference
            var reference = Reference(
                target.kind.rawValue, target.id, at: placed.pointer, strength: strength(of: target.kind))
            reference.isPinned = target.version != nil
            switch placed.purpose {
            case .route where treatsAllAlike: reference.work = .passes
            case .workItems: reference.work = .sends(mediaType: "workitem")
            case .route, .other: break
            }
            return reference
        }
    }
}
