import Foundation
import JSONDocuments
import TandemSDK

/// A JSON body. Its schema is derived from its `Codable` fields and their `rules`.
package protocol APIModel: Codable, Sendable {
    /// The name in the OpenAPI document; by default the type's name.
    static var schemaName: String { get }
    /// Limits, defaults and descriptions by field name. A field without a rule accepts any value of its type.
    static var rules: [String: FieldRule] { get }
    /// Checks what a schema cannot express. Only the outermost model of a body is asked.
    func problems() -> [FieldProblem]
}

private let derivedSchemas = TypeCache<Schema>()

extension APIModel {
    // `String(describing:)` would search all conformances of the program for each model, which slows the start.
    // Where the optimizer knows the type, it writes a private one as "(Name in _HASH)".
    package static var schemaName: String { String("\(self as Any.Type)".drop { $0 == "(" }.prefix { $0 != " " }) }
    package static var rules: [String: FieldRule] { [:] }
    package func problems() -> [FieldProblem] { [] }

    package static var schema: Schema { derivedSchemas.value(for: self) { SchemaProbe().schema(of: self) } }

    /// Validates a value, fills in its defaults and decodes it.
    package init(json: JSONValue, schema: Schema = Self.schema) throws {
        let invalid = schema.problems(of: json) + json.nulCharacters(at: "")
        guard invalid.isEmpty else { throw Problem.invalid(invalid) }
        self = try TandemJSON.decode(from: schema.fillingDefaults(json).encoded)
        let problems = problems()
        guard problems.isEmpty else { throw Problem.invalid(problems) }
    }

    package func json() throws -> JSONValue { try JSONParser.parse(TandemJSON.encode(self)) }
}

/// The limits, default and description of one field of an ``APIModel``.
package struct FieldRule: Sendable {
    /// How a generated form shows the field.
    package enum Widget: String, Sendable {
        case multiline, color, signingSecret
    }

    let schema: Schema?
    let note: String?
    let standard: JSONValue?
    let count: ClosedRange<Int>?
    let unique: String?
    let isSecret: Bool
    let hints: [JSONValue.Member]

    /// - Parameters:
    ///   - schema: replaces the derived schema; for a list or a dictionary, that of its values.
    ///   - title: the label in a form; by default the field's name in words.
    ///   - standard: the default, which makes the field optional in requests.
    ///   - count: the number of items of a list or a dictionary.
    ///   - unique: the field that no two items of a list share; empty for the items themselves.
    ///   - references: the list route, such as `queues`, whose ids this field takes.
    ///   - isSecret: makes an optional text at the top level of a ``ConfigurationKind`` write-only and encrypted at
    ///     rest.
    package init(
        _ schema: Schema? = nil, title: String? = nil, note: String? = nil, standard: JSONValue? = nil,
        count: ClosedRange<Int>? = nil,
        unique: String? = nil, widget: Widget? = nil, references: String? = nil, isSecret: Bool = false
    ) {
        self.schema = schema
        self.note = note
        self.standard = standard
        self.count = count
        self.unique = unique
        self.isSecret = isSecret
        hints =
            JSONValue.fields([
                "title": title.map { .text($0) }, "x-widget": widget.map { .text($0.rawValue) },
                "x-references": references.map { .text($0) }, "writeOnly": isSecret ? .flag(true) : nil,
            ]).members ?? []
    }

    func applied(to derived: Schema) -> Schema {
        switch derived {
        case .list(let item, let range, _): .list(schema ?? item, count ?? range, unique: unique)
        case .map(let names, let value, let maximum):
            .map(names, schema ?? value, maximum: count?.upperBound ?? maximum)
        default: schema ?? derived
        }
    }
}

/// A page of a list.
package struct ItemList<Item: APIModel>: APIModel {
    package static var schemaName: String { "\(Item.schemaName)List" }

    package let items: [Item]
    package let nextCursor: String?

    package init(_ items: [Item]) {
        self.items = items
        nextCursor = nil
    }

    /// Makes a page from up to `limit + 1` items; the extra one shows that more follow.
    package init(_ items: [Item], limit: Int, cursor: (Item) -> String) {
        self.items = Array(items.prefix(limit))
        nextCursor = items.count > limit ? self.items.last.map(cursor) : nil
    }
}

extension JSONValue {
    /// PostgreSQL and C strings cannot hold NUL.
    ///
    /// The list ends once its pointers have 4 KB, because each repeats the names above it, which can be very long.
    package func nulCharacters(at pointer: String) -> [FieldProblem] {
        var problems: [FieldProblem] = []
        var path: [String] = []
        var bytesLeft = 4 << 10
        func check(_ value: JSONValue) {
            guard bytesLeft > 0 else { return }
            switch value {
            case .text(let text) where text.utf8.contains(0):
                let steps: [String] = path.map { "/" + $0.pointerEscaped }
                let place = pointer + steps.joined()
                problems.append(FieldProblem(place, "must not contain the NUL character"))
                bytesLeft -= place.utf8.count + 1
            case .list(let items):
                for (index, item) in items.enumerated() {
                    path.append(String(index))
                    check(item)
                    path.removeLast()
                }
            case .object(let members):
                for member in members {
                    check(.text(member.name))
                    path.append(member.name)
                    check(member.value)
                    path.removeLast()
                }
            default: break
            }
        }
        check(self)
        return problems
    }
}

extension Schema {
    /// Returns the value with the defaults of absent fields, without null fields, in the schema's order.
    package func fillingDefaults(_ value: JSONValue) -> JSONValue {
        switch (unwrapped, value) {
        case (.object(let fields), .object):
            .object(
                fields.compactMap { field in
                    (value[field.name] ?? field.standard).map { .init(field.name, field.schema.fillingDefaults($0)) }
                })
        case (.list(let item, _, _), .list(let items)): .list(items.map(item.fillingDefaults))
        case (.map(_, let item, _), .object(let members)):
            .object(members.map { .init($0.name, item.fillingDefaults($0.value)) })
        default: value
        }
    }
}
