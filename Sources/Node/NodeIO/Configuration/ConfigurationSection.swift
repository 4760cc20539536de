import YAMLDocuments

/// Collects the problems of one configuration file. All its sections share the list.
final class ProblemList {
    private(set) var problems: [NodeConfigurationError.Problem] = []

    func add(_ path: String, _ line: Int?, _ text: String) {
        problems.append(NodeConfigurationError.Problem(path: path, line: line, text: text))
    }
}

/// One mapping of a YAML document. It returns its fields, and records invalid values and unknown keys.
///
/// A getter records an invalid value and returns `nil`, so that one pass finds all problems.
struct ConfigurationSection {
    /// The advice for keys that an earlier release accepted, by path.
    private static let removed = [
        "data.journeyMiB":
            "has been removed, because it deleted messages before their period was over; delete this line, "
            + "and limit their age with data.journeyDays or the organization's journeyDays"
    ]

    let path: String
    private let list: ProblemList
    private let line: Int?
    private let fields: [YAMLNode.Field]

    /// `nil`, with a problem noted, unless the node is a mapping with the keys named in `known` only.
    init?(_ node: YAMLNode, path: String, known: [String], list: ProblemList) {
        guard let mapping = node.fields else {
            let keys = known.joined(separator: ", ")
            list.add(path, node.line, "is \(Self.kind(of: node)); expected a mapping with the keys \(keys)")
            return nil
        }
        self.path = path
        self.list = list
        line = node.line
        fields = mapping
        for field in fields where !known.contains(field.key) {
            let unknown = "is not a known key; known here: \(known.joined(separator: ", "))"
            list.add(place(field.key), field.line, Self.removed[place(field.key)] ?? unknown)
        }
    }

    /// Returns the path of a key of this section.
    func place(_ key: String) -> String { path.isEmpty ? key : "\(path).\(key)" }

    func problem(_ key: String, _ text: String) {
        list.add(place(key), field(key)?.line ?? line, text)
    }

    /// The value of a key; `nil` if the key is absent or its value is null.
    func field(_ key: String) -> YAMLNode? {
        guard let value = fields.first(where: { $0.key == key })?.value, !value.isNull else { return nil }
        return value
    }

    func required(_ key: String, _ meaning: String) -> YAMLNode? {
        let node = field(key)
        if node == nil { list.add(place(key), line, "is missing; it says \(meaning)") }
        return node
    }

    func section(_ key: String, known: [String], _ meaning: String) -> ConfigurationSection? {
        guard let node = required(key, meaning) else { return nil }
        return ConfigurationSection(node, path: place(key), known: known, list: list)
    }

    /// A section that may be absent; `nil` also if it is malformed, which has been noted then.
    func optionalSection(_ key: String, known: [String]) -> ConfigurationSection? {
        field(key).flatMap { ConfigurationSection($0, path: place(key), known: known, list: list) }
    }

    /// The sections of a sequence of mappings.
    func sections(_ key: String, known: [String], _ meaning: String) -> [ConfigurationSection?]? {
        guard let node = required(key, meaning) else { return nil }
        guard let sequence = node.list else {
            problem(key, "is \(Self.kind(of: node)); expected a list")
            return nil
        }
        return sequence.enumerated().map { index, element in
            ConfigurationSection(element, path: "\(place(key))[\(index)]", known: known, list: list)
        }
    }

    /// A text that is not empty.
    func text(_ key: String, _ meaning: String) -> String? {
        guard let node = required(key, meaning) else { return nil }
        guard let text = node.text else {
            problem(key, "is \(Self.kind(of: node)); expected a text")
            return nil
        }
        guard !text.isEmpty else {
            problem(key, "is empty; it says \(meaning)")
            return nil
        }
        return text
    }

    /// A text that may be absent or empty, which both mean `nil`.
    func optionalText(_ key: String) -> String? {
        guard let node = field(key), node.text != "" else { return nil }
        return text(key, "")
    }

    /// A whole number in a range, written without quotation marks.
    func number(_ key: String, in range: ClosedRange<Int>, _ meaning: String) -> Int? {
        guard let node = required(key, meaning) else { return nil }
        guard let number = node.integer else {
            problem(
                key,
                "is \(Self.kind(of: node)); expected a whole number from \(range.lowerBound) to \(range.upperBound)")
            return nil
        }
        guard range.contains(number) else {
            problem(key, "is \(number); expected a whole number from \(range.lowerBound) to \(range.upperBound)")
            return nil
        }
        return number
    }

    private static func kind(of node: YAMLNode) -> String {
        switch node.content {
        case .plain(let text): "“\(text.prefix(60))”"
        case .text: "a quoted text"
        case .mapping: "a mapping"
        case .list: "a list"
        }
    }
}
