package import JSONDocuments

extension JSONValue {
    /// Returns this object with the members of `changes` added or replaced.
    package func with(_ changes: JSONValue) -> JSONValue {
        changes.entries().reduce(self) { $0.setting($1.name, to: $1.value) }
    }

    /// The same value with the members of all objects sorted by name, because `==` also compares their order.
    package var sorted: JSONValue {
        switch self {
        case .list(let items): .list(items.map(\.sorted))
        case .object(let members):
            .object(members.sorted { $0.name < $1.name }.map { Member($0.name, $0.value.sorted) })
        default: self
        }
    }

    /// Returns one text of each item in a page of a list.
    package func each(_ path: String...) -> [String?] { items(at: "items").map { $0.value(along: path)?.text } }
}
