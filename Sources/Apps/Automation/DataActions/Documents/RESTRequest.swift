import AppCore
import JSONDocuments

/// The templates of a REST request. A parameter, header or form field whose value is empty is left out.
struct RESTRequest: APIModel {
    struct Parameter: APIModel {
        static let schemaName = "DataActionParameter"
        static let rules: [String: FieldRule] = [
            "name": FieldRule(.text(1...200)), "value": FieldRule(.text(1...4_000)),
            "quoting": FieldRule(note: "The query language for which inserted values are escaped."),
        ]
        let name: String
        let value: String
        let quoting: Quoting?
    }

    struct Header: APIModel {
        static let schemaName = "DataActionHeader"
        static let rules = ["name": FieldRule(.identifier), "value": FieldRule(.text(1...4_000))]
        let name: String
        let value: String
    }

    static let rules: [String: FieldRule] = [
        "method": FieldRule(.choice(["GET", "POST", "PUT", "PATCH", "DELETE"]), standard: "GET"),
        "path": FieldRule(.text(0...2_000), note: "Follows the integration's base URL.", standard: ""),
        "query": FieldRule(standard: [], count: 0...30),
        "headers": FieldRule(standard: [], count: 0...30, unique: "name"),
        "body": FieldRule(.text(1...10_000), note: "A template of a JSON body."),
        "form": FieldRule(note: "The fields of a form-encoded body.", standard: [], count: 0...30),
        "acceptedStatuses": FieldRule(
            .integer(300...499), note: "Mapped like a success, such as 404.", standard: [], count: 0...10),
    ]
    /// Headers that select the server or frame the request.
    static let transportHeaders = ["host", "content-length", "transfer-encoding", "connection", "upgrade", "expect"]

    let method: String
    let path: String
    let query: [Parameter]
    let headers: [Header]
    let body: String?
    let form: [Parameter]
    let acceptedStatuses: [Int]
}
