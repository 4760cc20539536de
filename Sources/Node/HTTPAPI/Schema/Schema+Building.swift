package import JSONDocuments

/// Building blocks of the API's schemas. Every object has a public name, from which clients generate their types.
extension Schema {
    static let anyText = Schema.text(0...65_536)
    static let anyNumber = Schema.number(-Double.greatestFiniteMagnitude...Double.greatestFiniteMagnitude, step: nil)
    static let count = Schema.integer(0...Int64.max)

    /// An object that is a component of the OpenAPI document.
    static func object(_ name: String, _ fields: [Field]) -> Schema { .named(name, .object(fields)) }

    /// A page of a list. A page of `Queue` is named `QueuePage`.
    package static func page(_ item: Schema) -> Schema {
        let page = Schema.object([
            .required("items", .list(item)), .optional("nextCursor", .identifier), .required("asOf", .time),
        ])
        guard case .named(let name, _) = item else { return page }
        return .named("\(name)Page", page)
    }

    /// A page that is read from an archive, which can have gaps.
    package static func archivePage(_ item: Schema) -> Schema {
        guard case .named(let name, let page) = page(item) else { return page(item) }
        return adding([UnreadableItems.gapsField], to: page, as: name)
    }

    /// An object with further fields, which replace those of the same name.
    static func adding(_ fields: [Field], to schema: Schema, as name: String) -> Schema {
        guard case .object(let own) = schema.unwrapped else { return schema }
        return .object(name, own.filter { field in !fields.contains { $0.name == field.name } } + fields)
    }

    /// A configuration document as it is returned: with its id.
    static func viewed(_ name: String, _ document: Schema) -> Schema {
        adding([.required("id", .identifier)], to: document, as: name)
    }
}
