internal import JSONDocuments
import Routing

/// The attributes of a work item in JSON.
extension Worktype {
    /// The bytes of an item's values. Changes add up, and the item must fit one record of a backup.
    private static let attributeByteLimit = 256 << 10

    func attribute(named name: String) -> AttributeDefinition? { attributes.first { $0.name == name } }

    /// Validates the `attributes` of a request and merges them into an item's. A null removes an attribute.
    /// - Parameter current: nil for a new item, which gets the defaults and must have all required attributes.
    func attributes(from json: JSONValue?, over current: [Attribute]?, _ problems: inout [FieldProblem]) -> [Attribute]
    {
        func refuse(_ name: String, _ detail: String) {
            let token = name.replacing("~", with: "~0").replacing("/", with: "~1")
            problems.append(FieldProblem("/attributes/\(token)", detail))
        }
        var merged = current ?? []
        for member in json?.members ?? [] {
            let (name, definition) = (member.name, attribute(named: member.name))
            let position = merged.firstIndex { $0.name == name }
            if member.value == .null {
                if current != nil, definition?.isRequired == true { refuse(name, "is required") }
                if let position { merged.remove(at: position) }
            } else if definition == nil, position == nil, !attributes.isEmpty {
                refuse(name, "is not an attribute of the worktype \"\(self.name)\"")
            } else if let text = definition == nil ? member.value.attributeText : definition?.stored(member.value) {
                if definition?.isRequired == true, text.allSatisfy(\.isWhitespace) { refuse(name, "is required") }
                if let position { merged[position].value = text } else { merged.append(Attribute(name, text)) }
            } else {
                refuse(name, (definition ?? AttributeDefinition()).expectation)
            }
        }
        for definition in attributes where current == nil && json?[definition.name] == nil {
            if let value = definition.defaultValue {
                merged.append(Attribute(definition.name, value))
            } else if definition.isRequired {
                refuse(definition.name, "is required")
            }
        }
        if merged.count > NewConversation.attributeLimit {
            problems.append(FieldProblem("/attributes", "an item has at most \(NewConversation.attributeLimit)"))
        }
        let bytes: Int = merged.reduce(0) { $0 + $1.value.utf8.count }
        if bytes > Self.attributeByteLimit {
            problems.append(FieldProblem("/attributes", "an item has at most \(Self.attributeByteLimit >> 10) KiB"))
        }
        return merged
    }

    func json(of values: [Attribute]) -> JSONValue {
        .object(values.map { JSONValue.Member($0.name, attribute(named: $0.name)?.value($0.value) ?? .text($0.value)) })
    }
}
