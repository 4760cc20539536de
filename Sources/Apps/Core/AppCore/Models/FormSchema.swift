import JSONDocuments

/// The JSON Schema from which the web app generates a form: without references, and with the rules' display hints.
struct FormSchema {
    private static let forms = TypeCache<JSONValue>()

    private let probe = SchemaProbe()

    static func of<Model: APIModel>(_ type: Model.Type) -> JSONValue {
        forms.value(for: type) {
            let form = FormSchema()
            return form.inlined(form.probe.schema(of: type))
        }
    }

    private func inlined(_ schema: Schema, rules: [String: FieldRule] = [:]) -> JSONValue {
        switch schema {
        case .named(let name, let inner): return inlined(inner, rules: probe.rules[name] ?? [:])
        case .list(let item, _, _): return schema.openAPI.setting("items", to: inlined(item))
        case .object(let fields):
            let properties = fields.map { field in
                let notes = JSONValue.fields(["description": field.note.map { .text($0) }, "default": field.standard])
                let members = [inlined(field.schema).members, notes.members, rules[field.name]?.hints]
                return JSONValue.Member(field.name, .object(members.flatMap { $0 ?? [] }))
            }
            return schema.openAPI.setting("properties", to: .object(properties))
        default: return schema.openAPI
        }
    }
}

extension JSONValue {
    package var encodedText: String { String(decoding: encoded, as: UTF8.self) }
}
