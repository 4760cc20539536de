import JSONDocuments

/// One change of one attribute.
struct PatchOperation {
    enum Verb: String {
        case add, replace, remove
    }

    let verb: Verb
    let path: [Attribute]
    /// Selects values of the multi-valued attribute on the path.
    let filter: Filter?
    let value: JSONValue

    func applied(to resource: JSONValue) throws -> JSONValue { try changed(resource, at: path[...]) }

    private func changed(_ parent: JSONValue, at path: ArraySlice<Attribute>) throws -> JSONValue {
        guard let attribute = path.first else { return parent }
        let old = parent[attribute.name]
        let rest = path.dropFirst()
        let new: JSONValue?
        if attribute.valueLimit != nil {
            let before = old?.list ?? []
            let after =
                try filter == nil && rest.isEmpty
                ? changedList(before, attribute) : changedItems(before, attribute, at: rest)
            new = .list(Self.withOnePrimary(after, replacing: before))
        } else if !rest.isEmpty {
            new = try changed(old ?? [:], at: rest)
        } else {
            new = verb == .remove ? nil : try merged(into: old, attribute)
        }
        return parent.setting(attribute.name, to: new)
    }

    /// The sub-attributes that the value leaves out stay as they are.
    private func merged(into old: JSONValue?, _ attribute: Attribute) throws -> JSONValue? {
        guard let added = value.members else { return try attribute.normalized(value) }
        return try attribute.normalizedItem(.object(added + (old?.members ?? [])))
    }

    private func changedList(_ items: [JSONValue], _ attribute: Attribute) throws -> [JSONValue] {
        let given = try attribute.normalized(value)?.list ?? []
        switch verb {
        case .add: return items + given
        case .replace: return given
        case .remove:
            guard value != .null else { return [] }
            // Entra ID lists the members to remove in the value. By the RFC alone, that would empty the group.
            let removed = Set(given.map { ($0["value"] ?? $0).encoded })
            return items.filter { !removed.contains(($0["value"] ?? $0).encoded) }
        }
    }

    private func changedItems(
        _ items: [JSONValue], _ attribute: Attribute, at rest: ArraySlice<Attribute>
    ) throws -> [JSONValue] {
        func isSelected(_ item: JSONValue) -> Bool { filter?.matches(item) ?? true }
        var items = items
        if verb != .remove, !items.contains(where: isSelected) {
            // Entra ID sets emails[type eq "work"].value before there is such an address.
            let created = try attribute.normalizedItem(filter?.equalities ?? [:]) ?? [:]
            guard !rest.isEmpty, isSelected(created) else {
                throw SCIMError(.noTarget, "No value of \(attribute.name) matches the filter.")
            }
            items.append(created)
        }
        return try items.flatMap { item -> [JSONValue] in
            guard isSelected(item) else { return [item] }
            guard rest.isEmpty else { return [try changed(item, at: rest)] }
            guard verb != .remove, let new = try merged(into: verb == .add ? item : nil, attribute) else { return [] }
            return new.list ?? [new]
        }
    }

    /// A value that has just become primary takes that flag from the others.
    private static func withOnePrimary(_ items: [JSONValue], replacing old: [JSONValue]) -> [JSONValue] {
        guard let primary = items.last(where: { $0["primary"]?.flag == true && !old.contains($0) }) else {
            return items
        }
        return items.map { $0["primary"]?.flag == true && $0 != primary ? $0.setting("primary", to: .flag(false)) : $0 }
    }
}
