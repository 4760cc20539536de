internal import JSONDocuments
import Primitives
import Routing
import RuleDocuments

extension ConfigurationKind {
    /// A kind whose schemas, validation and JSON all come from the mapping of its document.
    /// - Parameters:
    ///   - change: makes the change that stores a document, or removes it if nil.
    ///   - check: finds problems that depend on the node, such as an unknown time zone.
    ///   - configure: sets the kind's optional properties.
    init<Document: WireValue & Equatable>(
        plural: String, singular: String, _ mapping: JSONMapping<Document>, schema: Schema? = nil, view: Schema? = nil,
        documents: @escaping @Sendable (CentreState) -> [String: CentreState.Versioned<Document>],
        change: @escaping @Sendable (String, Document?) -> CentreChange.What,
        division: @escaping @Sendable (Document) -> String = { _ in "" },
        check: @escaping @Sendable (JSONValue, APIServices) -> [FieldProblem] = { _, _ in [] },
        configure: (inout ConfigurationKind) -> Void = { _ in }
    ) {
        let schema = schema ?? mapping.input()
        self.init(
            plural: plural, singular: singular, schema: schema, view: view ?? .viewed(mapping.name, schema),
            ids: { documents($0).keys.sorted() },
            find: { centre, id in
                documents(centre)[id].map {
                    Entry(version: $0.version, division: division($0.document), view: mapping.view($0.document, id: id))
                }
            },
            change: { id, body, services throws(Problem) in
                change(id, try mapping.document(body, services, known: check(body, services)))
            },
            removal: { change($0, nil) })
        configure(&self)
    }
}
