package import JSONDocuments

/// An error response (RFC 9457). Each server adds its own wording and headers.
package protocol ProblemDocument: Error, Sendable {
    var status: Int { get }
    /// A short name that programs may compare.
    var type: String { get }
    var title: String { get }
    var detail: String { get }
    var fields: [FieldProblem] { get }

    init(_ status: Int, _ type: String, _ title: String, _ detail: String)
}

extension ProblemDocument {
    package init(_ kind: ProblemKind, _ detail: String) { self.init(kind.status, kind.type, kind.title, detail) }

    /// - Parameter trace: the id under which the server's log has the request.
    package func body(trace: String) -> JSONValue {
        .fields([
            "type": .text(type), "title": .text(title), "status": .integer(Int64(status)), "detail": .text(detail),
            "traceId": .text(trace), "typeUri": .text("urn:tandem:problem:\(type)"),
            "errors": fields.isEmpty ? nil : .problems(fields),
        ])
    }
}

extension JSONValue {
    package static func problems(_ problems: [FieldProblem]) -> JSONValue {
        .list(problems.map { ["pointer": .text($0.pointer), "detail": .text($0.detail)] })
    }
}
