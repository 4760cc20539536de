import JSONDocuments
import TandemSDK

/// Collects the problems of a configuration document and of its references.
package struct KindChecks {
    package let services: Services
    package let division: String?
    package private(set) var problems: [FieldProblem] = []

    package init(_ services: Services, division: String?) {
        self.services = services
        self.division = division
    }

    package mutating func expect(_ isMet: Bool, _ pointer: String, _ detail: String) {
        if !isMet { problems.append(FieldProblem(pointer, detail)) }
    }

    package mutating func expectDocument(_ kind: String, _ id: String?, at pointer: String) async throws {
        guard let id else { return }
        let owner = try await services.division(ofDocument: "\(kind)/\(id)")
        let isUsable = owner.map { $0 == nil || $0 == division } ?? false
        expect(
            isUsable, pointer,
            "names none of the \(kind.replacing("-", with: " ")) that are shared or in the same division")
    }

    /// Checks a document of the cluster, which may be part of the same batch.
    package mutating func expectInCluster(_ kind: String, _ id: String?, at pointer: String) async throws {
        guard let id else { return }
        let cluster = services.cluster.client(forChannel: "configuration")
        var document = cluster.plannedChanges.first { $0.name == "\(kind)/\(id)" }?.document
        do {
            if document == nil {
                document = try await cluster.document(.configuration(DocumentKind(rawValue: kind), id))
            }
        } catch let error as TandemError where error.status == 404 {
            return expect(false, pointer, "names none of the \(kind.replacing("-", with: " "))")
        }
        let owner = document?["division"]?.text
        expect(division == nil || owner == nil || owner == division, pointer, "belongs to another division")
    }
}
