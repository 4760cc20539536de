import Foundation
import JSONDocuments
import TextFiles
import YAMLDocuments

/// The addresses and credentials of one installation.
struct ServerContext: Sendable {
    var servers: [String]
    var tokenFile: String?
    var authority: String?
}

/// The user's file of named contexts.
struct ContextFile {
    private static let byteLimit = 1 << 20
    private static let contextSchema = Schema.object([
        .required("servers", .list(.text(1...2_000), 1...256, unique: nil)), .optional("tokenFile", .text(1...4_096)),
        .optional("authority", .text(1...4_096)),
    ])
    private static let schema = Schema.object([
        .optional("current", .identifier), .optional("contexts", .map(.identifier, contextSchema, maximum: 1_000)),
    ])

    let path: String
    var current: String?
    var contexts: [String: ServerContext] = [:]

    /// Returns an environment variable unless it is empty.
    static func variable(_ name: String) -> String? {
        ProcessInfo.processInfo.environment[name].flatMap { $0.isEmpty ? nil : $0 }
    }

    private static var home: String { variable("HOME") ?? NSHomeDirectory() }

    /// Reads the file. One that does not exist has no contexts.
    static func load() throws -> ContextFile {
        let folder = variable("XDG_CONFIG_HOME") ?? "\(home)/.config"
        var file = ContextFile(path: variable("TANDEM_CONFIG") ?? "\(folder)/tandem/config.yaml")
        guard FileManager.default.fileExists(atPath: file.path) else { return file }
        let bytes = try InputFile.read(file.path, limit: byteLimit)
        let root: YAMLNode?
        do { root = try YAMLParser.document(in: bytes, byteLimit: byteLimit) } catch {
            throw CommandFailure([Mistake(file.path, error)])
        }
        let content: JSONValue = root?.json(as: JSONSchema(schema)) ?? [:]
        try file.validate(content, source: root)
        file.current = content["current"]?.text
        for member in content["contexts"]?.members ?? [] {
            file.contexts[member.name] = ServerContext(
                servers: member.value["servers"]?.list?.compactMap(\.text) ?? [],
                tokenFile: member.value["tokenFile"]?.text, authority: member.value["authority"]?.text)
        }
        return file
    }

    var document: JSONValue {
        let members = contexts.sorted { $0.key < $1.key }.map { name, context -> JSONValue.Member in
            let servers = JSONValue.list(context.servers.map(JSONValue.text))
            let (token, authority) = (context.tokenFile.map(JSONValue.text), context.authority.map(JSONValue.text))
            return .init(name, .fields(["servers": servers, "tokenFile": token, "authority": authority]))
        }
        return .fields(["current": current.map(JSONValue.text), "contexts": .object(members)])
    }

    func save() throws {
        try validate(document, source: nil)
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        let target = URL(filePath: path).resolvingSymlinksInPath().path
        try PrivateFile.replace(target, with: Array("\(YAMLWriter.text(of: document))\n".utf8))
    }

    /// Returns a context whose paths no longer depend on the file's folder.
    func resolved(_ name: String) throws -> ServerContext {
        guard let context = contexts[name] else {
            let known = contexts.isEmpty ? "none" : contexts.keys.sorted().joined(separator: ", ")
            throw CommandFailure(.failed, "\(path) has no context “\(name)”; it has \(known). Nothing was done.")
        }
        func absolute(_ path: String) -> String {
            if path.hasPrefix("~/") { return "\(Self.home)\(path.dropFirst())" }
            return path.hasPrefix("/") ? path : "\(folder.path)/\(path)"
        }
        return ServerContext(
            servers: context.servers, tokenFile: context.tokenFile.map(absolute),
            authority: context.authority.map(absolute))
    }

    private var folder: URL { URL(filePath: path).absoluteURL.deletingLastPathComponent() }

    private func validate(_ content: JSONValue, source: YAMLNode?) throws {
        let mistakes = Self.schema.problems(of: content).map {
            Mistake(path, source?.line(at: $0.pointer), "\($0.pointer): \($0.detail)")
        }
        guard mistakes.isEmpty else { throw CommandFailure(mistakes) }
    }
}
