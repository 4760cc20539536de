import JSONDocuments

/// The definition of an attribute (RFC 7643 section 2). A resource and an extension are complex attributes too.
package struct Attribute: Sendable {
    enum DataType: String {
        case string, boolean, dateTime, reference, complex
    }

    /// The most bytes of a text.
    private static let textLimit = 2_000

    let name: String
    var type = DataType.string
    /// The most values of a multi-valued attribute; nil for a singular one.
    var valueLimit: Int?
    var isRequired = false
    var isCaseExact = false
    var isReadOnly = false
    var referenceType: String?
    var children: [Attribute] = []

    func child(_ name: some StringProtocol) -> Attribute? {
        let wanted = name.lowercased()
        return children.first { $0.name.lowercased() == wanted }
    }

    /// Returns the attributes along a path such as `name.givenName`, which may start with a schema's URN.
    func resolve(_ path: some StringProtocol) -> [Attribute]? {
        if let direct = child(path) { return [direct] }
        let path = path.lowercased()
        if let colon = path.lastIndex(of: ":") {
            let schema = path[..<colon]
            let rest = path[colon...].dropFirst()
            if schema == name.lowercased() { return resolve(rest) }
            return child(schema).flatMap { owner in owner.resolve(rest).map { [owner] + $0 } }
        }
        let names = path.split(separator: ".", omittingEmptySubsequences: false)
        if names.count == 2, let parent = child(names[0]), let leaf = parent.child(names[1]) { return [parent, leaf] }
        // Entra ID names `manager` without the URN of its extension.
        return children.first { $0.name.hasPrefix("urn:") }.flatMap { owner in owner.resolve(path).map { [owner] + $0 }
        }
    }

    /// Returns the value with the schema's spelling and order, without unknown and read-only attributes; nil if it is
    /// empty.
    func normalized(_ value: JSONValue) throws -> JSONValue? {
        let values = value.list ?? [value]
        // Entra ID wraps some single values in a list.
        guard let valueLimit else {
            guard values.count <= 1 else { throw invalid("a single value") }
            return try values.first.flatMap(normalizedItem)
        }
        var seen: Set<[UInt8]> = []
        let items = try values.compactMap(normalizedItem).filter { seen.insert($0.encoded).inserted }
        guard items.count <= valueLimit else { throw invalid("a list of at most \(valueLimit) values") }
        return items.isEmpty ? nil : .list(items)
    }

    func normalizedItem(_ value: JSONValue) throws -> JSONValue? {
        guard value != .null, value != "" else { return nil }
        switch type {
        case .complex:
            // Entra ID sends a manager as its id.
            if value.text != nil, child("value") != nil { return try normalizedItem(["value": value]) }
            guard value.members != nil else { throw invalid("an object") }
            let members: [JSONValue.Member] = try children.filter { !$0.isReadOnly }.compactMap { child in
                try value[anyCase: child.name].flatMap(child.normalized).map { JSONValue.Member(child.name, $0) }
            }
            return members.isEmpty ? nil : .object(members)
        case .boolean:
            guard let flag = value.lenientFlag else { throw invalid("true or false") }
            return .flag(flag)
        case .string, .dateTime, .reference:
            guard let text = value.text, text.utf8.count <= Self.textLimit else {
                throw invalid("a string of at most \(Self.textLimit) bytes")
            }
            return value
        }
    }

    private func invalid(_ expected: String) -> SCIMError { SCIMError(.invalidValue, "\(name) must be \(expected).") }
}

extension JSONValue {
    /// Reads a member whatever the case of its name. Unlike the plain subscript, it returns null too.
    package subscript(anyCase name: String) -> JSONValue? {
        let wanted = name.lowercased()
        return members?.first { $0.name.lowercased() == wanted }?.value
    }

    /// Entra ID sends booleans as "True" and "False".
    var lenientFlag: Bool? { flag ?? text.flatMap { Bool($0.lowercased()) } }
}
