import ConfigurationBatches
import Foundation
import JSONDocuments
import TextFiles
package import YAMLDocuments

/// The entries of configuration files, with their positions. The server knows the kinds and their fields.
package struct CentreFile: Sendable {
    package struct Entry: Sendable {
        /// The key in the file, as in `serviceLines`.
        package let kind: String
        package let id: String
        /// The fields of the API, without the id.
        package var body: YAMLNode
        /// As in `agents[3]`; empty for a row of a spreadsheet.
        package let place: String
        let file: String
        /// The stored document from which the body was made. The entry is refused if that has changed.
        var expected: JSONValue?

        var division: String? { body["division"].flatMap { $0.isNull ? nil : $0.text } }

        func mistake(_ text: String, at pointer: String = "") -> Mistake {
            let title = kind == id ? kind : "\(kind) \(id)"
            let subject = place.isEmpty ? title : "\(place) (\(title))"
            return Mistake(file, body.line(at: pointer), "\(subject) \(text)")
        }
    }

    /// A top-level key that has a value.
    struct Section: Sendable {
        let kind: String
        let isList: Bool
        let file: String
        let line: Int
    }

    /// The one kind that files spell differently from the API: `{queue: ID, agents: [ID, …]}`.
    static let members = "members"
    private static let fileLimit = 1_000
    private static let extensions = ["yaml", "yml", "json"]

    package var entries: [Entry] = []
    var sections: [Section] = []
    /// Entries with one of these mistakes are left out.
    var mistakes: [Mistake] = []
    /// The paths as the command names them.
    let name: String
    private var budget = YAMLParser.Budget(bytes: ApplyRequest.byteLimit)
    private var hasDocument = false

    init(name: String) { self.name = name }

    package init(yaml text: String) throws {
        self.init(name: "text")
        try add(Array(text.utf8), from: name)
    }

    /// Reads files, folders and standard input. Throws if one of them is not YAML.
    init(paths: [String], isRecursive: Bool = false) throws {
        self.init(name: paths.map(InputFile.name).joined(separator: ", "))
        var seen: Set<String> = []
        let files = try paths.flatMap { try Self.files(at: $0, isRecursive) }.filter { seen.insert($0).inserted }
        guard files.count <= Self.fileLimit else {
            throw CommandFailure([Mistake(name, nil, "there are more than \(Self.fileLimit) files")])
        }
        var isReadable = true
        for path in files {
            let (bytes, file) = (try InputFile.read(path, limit: ApplyRequest.byteLimit), InputFile.name(of: path))
            do { try add(bytes, from: file) } catch {
                mistakes.append(Mistake(file, error))
                isReadable = false
            }
        }
        guard isReadable else { throw CommandFailure(mistakes) }
        guard hasDocument else { throw CommandFailure([Mistake(name, nil, "there is no configuration in it")]) }
    }

    /// Throws if the files have mistakes.
    package func checked() throws -> CentreFile {
        guard mistakes.isEmpty else { throw CommandFailure(mistakes) }
        return self
    }

    /// Adds the fields of another file's entries to the entries with the same ids.
    mutating func add(secrets: CentreFile) {
        mistakes += secrets.mistakes
        let positions = Dictionary(grouping: entries.indices) { [entries[$0].kind, entries[$0].id] }
        for secret in secrets.entries {
            let targets = positions[[secret.kind, secret.id]] ?? []
            if targets.isEmpty { mistakes.append(secret.mistake("is not in \(name)")) }
            for index in targets {
                let body = entries[index].body
                let kept = (body.fields ?? []).filter { secret.body[$0.key] == nil }
                let added = (secret.body.fields ?? []).map { YAMLNode.Field($0.key, $0.value, line: body.line) }
                entries[index].body = YAMLNode(.mapping(kept + added), line: body.line)
            }
        }
    }

    private static func files(at path: String, _ isRecursive: Bool) throws -> [String] {
        var isFolder: ObjCBool = false
        let disk = FileManager.default
        guard path != "-", disk.fileExists(atPath: path, isDirectory: &isFolder), isFolder.boolValue else {
            return [path]
        }
        let names = try isRecursive ? disk.subpathsOfDirectory(atPath: path) : disk.contentsOfDirectory(atPath: path)
        let chosen = names.filter { name in
            !"/\(name)".contains("/.") && extensions.contains { name.lowercased().hasSuffix(".\($0)") }
        }
        guard !chosen.isEmpty else {
            throw CommandFailure([Mistake(path, nil, "the folder has no .yaml, .yml or .json file")])
        }
        return chosen.sorted().map { path.hasSuffix("/") ? path + $0 : "\(path)/\($0)" }
    }

    private mutating func add(_ bytes: [UInt8], from file: String) throws(TextFileError) {
        for document in try YAMLParser.documents(in: bytes, within: &budget) {
            guard let fields = document.fields else {
                throw TextFileError(line: document.line, "expected a mapping with keys such as queues and agents")
            }
            hasDocument = true
            // Keys that start with x- hold anchors.
            for field in fields where !field.value.isNull && !field.key.hasPrefix("x-") {
                let (kind, value) = (field.key, field.value)
                sections.append(Section(kind: kind, isList: value.list != nil, file: file, line: field.line))
                if value.list == nil { entries.append(Entry(kind: kind, id: kind, body: value, place: "", file: file)) }
                for (index, node) in (value.list ?? []).enumerated() {
                    let place = "\(kind)[\(index)]"
                    do {
                        let (id, body) = try Self.parts(of: node, kind: kind)
                        entries.append(Entry(kind: kind, id: id, body: body, place: place, file: file))
                    } catch {
                        mistakes.append(Mistake(file, node.line, "\(place) \(error.reason)"))
                    }
                }
            }
        }
    }

    private static func parts(of node: YAMLNode, kind: String) throws(TextFileError) -> (id: String, body: YAMLNode) {
        let key = kind == members ? "queue" : "id"
        guard let fields = node.fields?.filter({ $0.key != key }) else { throw TextFileError("is not a mapping") }
        guard let id = node[key]?.text, !id.isEmpty else { throw TextFileError("has no \(key)") }
        guard kind == members else { return (id, YAMLNode(.mapping(fields), line: node.line)) }
        guard fields.count == 1, let agents = node["agents"]?.list else {
            throw TextFileError("needs the keys queue and agents (a list), and no others")
        }
        return (id, memberList(agents, line: node.line))
    }

    /// Returns the API's form of a list of agent ids or memberships.
    static func memberList(_ agents: [YAMLNode], line: Int) -> YAMLNode {
        let items = agents.map {
            $0.text == nil ? $0 : YAMLNode(.mapping([.init("agent", $0, line: $0.line)]), line: $0.line)
        }
        return YAMLNode(.mapping([.init("items", YAMLNode(.list(items), line: line), line: line)]), line: line)
    }
}
