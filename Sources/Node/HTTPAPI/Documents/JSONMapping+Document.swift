import Cluster
internal import JSONDocuments
import Primitives
import RuleDocuments

/// Configuration documents, which have an id in addition to their mapped fields.
extension JSONMapping where Root: WireValue {
    /// The schema of a PUT body.
    func input(id description: String = "May repeat the id of the path.", adding extra: [Schema.Field] = []) -> Schema {
        .object("\(name)Input", [.optional("id", .identifier, description)] + fields.map(\.schema) + extra)
    }

    func view(_ document: Root, id: String) -> JSONValue { .object([.init("id", .text(id))] + members(of: document)) }

    /// Converts a body that has passed ``input(id:adding:)``.
    /// - Parameter known: problems that the caller has found, to be reported together with the others.
    /// - Throws: a 422 problem that lists every invalid field, or every field that is above the version floor.
    func document(_ body: JSONValue, _ services: APIServices, known: [FieldProblem] = []) throws(Problem) -> Root {
        var problems = known
        let document = read(body, &problems)
        guard problems.isEmpty else { throw .invalid(problems) }
        let (required, current) = (document.requiredFormat, services.node.format)
        guard required > current else { return document }
        var problem = Problem.floorTooLow(current, for: "this document", requiring: required)
        problem.fields = members(of: body, above: current).map {
            FieldProblem("/\($0)", "needs a higher version floor")
        }
        throw problem
    }
}
