package import JSONDocuments

/// The OpenAPI 3.1 objects that both servers' descriptions are made of.
package enum OpenAPI {
    /// Returns a parameter for each `{name}` in a path template.
    package static func pathParameters(of template: String, schema: JSONValue) -> [JSONValue] {
        PathTree.parameters(of: template).map {
            ["name": .text($0.name), "in": "path", "required": true, "schema": schema]
        }
    }

    package static func queryParameter(_ name: String, isRequired: Bool, note: String?, schema: Schema) -> JSONValue {
        .fields([
            "name": .text(name), "in": "query", "required": .flag(isRequired), "description": note.map { .text($0) },
            "schema": schema.openAPI,
        ])
    }

    package static func content(_ schema: JSONValue, type: String = "application/json") -> JSONValue {
        .object([.init(type, ["schema": schema])])
    }

    package static func requestBody(_ content: JSONValue, isRequired: Bool = true) -> JSONValue {
        ["required": .flag(isRequired), "content": content]
    }

    package static func problemResponse(_ note: String) -> JSONValue {
        let schema: JSONValue = ["$ref": "#/components/schemas/Problem"]
        return ["description": .text(note), "content": content(schema, type: "application/problem+json")]
    }
}
