package import JSONDocuments

/// Combines the fields of an entry with the stored document.
package enum DocumentMerge {
    /// Merges as RFC 7396 does, and also merges each item of a list with the stored item that has the same key.
    ///
    /// Stored parts can contradict new ones, as the `text` of an action whose `kind` changes. A top-level field in
    /// which `problems` finds something after the merge is therefore taken from the patch alone, if that makes it
    /// valid.
    package static func merge(
        _ patch: JSONValue, into stored: JSONValue?, schema: Schema, problems: (JSONValue) -> [FieldProblem]
    ) -> JSONValue {
        let merged = merge(patch, stored, schema)
        guard stored != nil else { return merged }
        let invalid = problems(merged).map(\.topField)
        if invalid.isEmpty { return merged }
        let alone = merge(patch, nil, schema)
        let replaced = invalid.reduce(merged) { $0.setting($1, to: alone[$1] ?? merged[$1]) }
        return problems(replaced).isEmpty ? replaced : merged
    }

    private static func merge(_ patch: JSONValue, _ stored: JSONValue?, _ schema: Schema) -> JSONValue {
        switch (patch, schema.unwrapped) {
        case (.object(let members), .object(let fields)):
            return merge(members, stored) { name in fields.first { $0.name == name }?.schema }
        case (.object(let members), .map(_, let value, _)):
            return merge(members, stored) { _ in value }
        case (.list(let items), .list(let item, _, let key?)) where !key.isEmpty:
            var storedItems: [String?: JSONValue] = [:]
            for old in stored?.list ?? [] where old[key]?.text != nil { storedItems[old[key]?.text] = old }
            return .list(items.map { merge($0, storedItems[$0[key]?.text], item) })
        default: return patch
        }
    }

    /// A member without a schema stays even if it is null, so that validation reports its name.
    private static func merge(
        _ members: [JSONValue.Member], _ stored: JSONValue?, schema: (String) -> Schema?
    ) -> JSONValue {
        let named = Set(members.map(\.name))
        let written = members.compactMap { member -> JSONValue.Member? in
            guard let schema = schema(member.name) else { return member }
            return member.value == .null ? nil : .init(member.name, merge(member.value, stored?[member.name], schema))
        }
        return .object((stored?.members ?? []).filter { !named.contains($0.name) } + written)
    }
}

extension FieldProblem {
    /// The first name in the pointer; empty for a problem of the whole document.
    package var topField: String { String(pointer.dropFirst().prefix { $0 != "/" }) }
}
