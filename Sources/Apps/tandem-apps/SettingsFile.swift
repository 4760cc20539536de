import AppCore
import Foundation
import JSONDocuments
import Yams

/// Reads the YAML configuration file.
enum SettingsFile {
    private static let sizeLimit = 256 << 10
    /// Aliases can expand a small file without bound.
    private static let valueLimit = 10_000

    static func read(_ path: String) throws -> Settings {
        guard let data = try? FileHandle(forReadingAtPath: path)?.read(upToCount: sizeLimit + 1) else {
            throw StartupError("\(path) cannot be read, or is empty.")
        }
        guard data.count <= sizeLimit else { throw StartupError("\(path) is larger than \(sizeLimit >> 10) KB.") }
        // Windows editors save UTF-16, or UTF-8 with a byte order mark.
        let isUTF16 = data.starts(with: [0xFF, 0xFE]) || data.starts(with: [0xFE, 0xFF])
        guard let text = String(data: data, encoding: isUTF16 ? .utf16 : .utf8) else {
            throw StartupError("\(path) is not UTF-8 or UTF-16 text.")
        }
        do {
            var budget = valueLimit
            let root = try Yams.compose(yaml: String(text.trimmingPrefix("\u{FEFF}")))
            return try Settings(json: root.map { try json($0, &budget) } ?? [:])
        } catch let problem as Problem {
            let lines = problem.fields.map { field in
                let name = field.pointer.isEmpty ? "the file" : field.pointer.dropFirst().replacing("/", with: ".")
                return "  \(name): \(field.detail)"
            }
            throw StartupError((["\(path) is not valid:"] + lines).joined(separator: "\n"))
        } catch {
            throw StartupError("\(path) is not valid YAML: \(error)")
        }
    }

    private static func json(_ node: Node, _ budget: inout Int) throws -> JSONValue {
        budget -= 1
        guard budget > 0 else { throw StartupError("it has more than \(valueLimit) values") }
        if let mapping = node.mapping {
            return .object(try mapping.map { .init($0.key.string ?? "", try json($0.value, &budget)) })
        }
        if let sequence = node.sequence { return .list(try sequence.map { try json($0, &budget) }) }
        guard node.scalar?.style == .plain else { return .text(node.string ?? "") }
        if node.null != nil { return .null }
        return node.bool.map { .flag($0) } ?? node.string.flatMap { Int64($0) }.map { .integer($0) }
            ?? .text(node.string ?? "")
    }
}
