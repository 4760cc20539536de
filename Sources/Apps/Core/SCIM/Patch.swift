import JSONDocuments

/// A PATCH request (RFC 7644 section 3.5.2).
package struct Patch {
    private static let operationLimit = 1_000

    private let type: ResourceType
    private var operations: [PatchOperation] = []

    package init(_ request: JSONValue, for type: ResourceType) throws {
        self.type = type
        guard let list = request[anyCase: "Operations"]?.list, !list.isEmpty else {
            throw SCIMError(.invalidSyntax, "Operations must be a list with at least one operation.")
        }
        for operation in list {
            guard let verb = PatchOperation.Verb(rawValue: operation[anyCase: "op"]?.text?.lowercased() ?? "") else {
                throw SCIMError(.invalidSyntax, "op must be add, replace or remove.")
            }
            let value = operation[anyCase: "value"]
            guard value != nil || verb == .remove else { throw SCIMError(.invalidValue, "\(verb) needs a value.") }
            if let path = operation[anyCase: "path"]?.text, !path.isEmpty {
                try append(verb, path, value ?? .null, isStrict: true)
                continue
            }
            guard verb != .remove else { throw SCIMError(.noTarget, "remove needs a path.") }
            guard let members = value?.members else {
                throw SCIMError(.invalidValue, "Without a path, value must be an object.")
            }
            // Entra ID uses whole paths as the names, and Okta includes the read-only id.
            for member in members { try append(verb, member.name, member.value, isStrict: false) }
        }
    }

    /// Returns the writable attributes after all operations.
    package func applied(to resource: JSONValue) throws -> JSONValue {
        try type.normalized(operations.reduce(resource) { try $1.applied(to: $0) })
    }

    /// - Parameter isStrict: whether to refuse an unknown or read-only attribute; otherwise it is ignored.
    private mutating func append(_ verb: PatchOperation.Verb, _ path: String, _ value: JSONValue, isStrict: Bool) throws
    {
        let invalid = SCIMError(.invalidPath, "The path \(path.prefix(200)) is not valid for a \(type.rawValue).")
        let head = path.prefix { $0 != "[" }
        guard var attributes = type.root.resolve(head), let leaf = attributes.last else {
            // A password or a custom extension must not hold up a deactivation in the same request.
            if !isStrict || head.lowercased() == "password" || head.lowercased().hasPrefix("urn:") { return }
            throw invalid
        }
        var filter: Filter?
        if head.endIndex < path.endIndex {
            guard leaf.valueLimit != nil, let close = path[head.endIndex...].lastIndex(of: "]") else { throw invalid }
            filter = try FilterParser.parse(String(path[head.endIndex..<close].dropFirst()), in: leaf)
            let tail = path[close...].dropFirst()
            if !tail.isEmpty {
                guard tail.first == ".", let child = leaf.child(tail.dropFirst()) else { throw invalid }
                attributes.append(child)
            }
        }
        if let fixed = attributes.first(where: \.isReadOnly) {
            guard isStrict else { return }
            throw SCIMError(.mutability, "\(fixed.name) is read-only.")
        }
        if verb == .remove, leaf.isRequired { throw SCIMError(.mutability, "\(leaf.name) is required.") }
        guard operations.count < Self.operationLimit else {
            throw SCIMError(status: 413, "A request has at most \(Self.operationLimit) operations.")
        }
        operations.append(PatchOperation(verb: verb, path: attributes, filter: filter, value: value))
    }
}
