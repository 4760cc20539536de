import JSONDocuments

/// The parameters `attributes` and `excludedAttributes` (RFC 7644 section 3.9).
package struct Projection: Sendable {
    private static let nameLimit = 100

    private let included: [String]
    private let excluded: [String]

    /// Reads the parameters from a search request, or from a query as an object of strings.
    package init(_ parameters: JSONValue) throws {
        func names(_ parameter: String) throws -> [String] {
            let value = parameters[anyCase: parameter] ?? .null
            let texts: [String] = (value.list ?? [value]).compactMap(\.text)
            let names = texts.joined(separator: ",").split { $0 == "," || $0 == " " }
            guard names.count <= Self.nameLimit else {
                throw SCIMError(.invalidValue, "\(parameter) has more than \(Self.nameLimit) names.")
            }
            return names.map(String.init)
        }
        included = try names("attributes")
        excluded = try names("excludedAttributes")
    }

    package var isEmpty: Bool { included.isEmpty && excluded.isEmpty }

    /// Returns the selected attributes, and always `schemas` and `id`.
    package func applied(to resource: JSONValue, of type: ResourceType) -> JSONValue {
        func paths(_ names: [String]) -> [[String]] { names.compactMap { type.root.resolve($0)?.map(\.name) } }
        let chosen = included.isEmpty ? resource : Self.select(paths(included), of: resource, keeping: true)
        let shown = Self.select(paths(excluded), of: chosen, keeping: false).setting("id", to: nil)
        let schemas: [Attribute] = [type.root] + type.extensions.filter { shown[$0.name] != nil }
        let head = JSONValue.fields(["schemas": .list(schemas.map { .text($0.name) }), "id": resource["id"]])
        return .object((head.members ?? []) + (shown.members ?? []))
    }

    private static func select(_ paths: [[String]], of value: JSONValue, keeping: Bool) -> JSONValue {
        if let items = value.list { return .list(items.map { select(paths, of: $0, keeping: keeping) }) }
        let members: [JSONValue.Member] = (value.members ?? []).compactMap { member in
            let below: [[String]] = paths.filter { $0.first == member.name }.map { Array($0.dropFirst()) }
            if below.isEmpty { return keeping ? nil : member }
            if below.contains(where: \.isEmpty) { return keeping ? member : nil }
            return JSONValue.Member(member.name, select(below, of: member.value, keeping: keeping))
        }
        return .object(members)
    }
}
