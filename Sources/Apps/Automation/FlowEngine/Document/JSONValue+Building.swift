import JSONDocuments

extension JSONValue {
    static func texts(_ texts: [String]) -> JSONValue { .list(texts.map(JSONValue.text)) }

    static func whole(_ number: Int) -> JSONValue { .integer(Int64(number)) }

    /// An object of the texts that are present.
    static func textFields(_ fields: KeyValuePairs<String, String?>) -> JSONValue {
        .object(fields.compactMap { name, text in text.map { Member(name, .text($0)) } })
    }

    /// The levels of lists and objects.
    var nesting: Int {
        guard let children = list ?? members?.map(\.value) else { return 0 }
        return 1 + (children.map(\.nesting).max() ?? 0)
    }

    /// Returns the member's text, or an empty string.
    func string(_ name: String) -> String { string(at: name) ?? "" }

    /// Returns this object with the other's members in place of its own.
    func merging(_ other: JSONValue?) -> JSONValue {
        guard let changes = other?.members, !changes.isEmpty else { return self }
        var merged = members ?? []
        var positions = Dictionary(zip(merged.map(\.name), merged.indices)) { first, _ in first }
        for member in changes {
            if let position = positions[member.name] {
                merged[position] = member
            } else {
                positions[member.name] = merged.count
                merged.append(member)
            }
        }
        return .object(merged)
    }
}
