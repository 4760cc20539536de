import Glibc
import Testing

/// A text file of the project.
struct ProjectFile: Sendable, CustomTestStringConvertible {
    /// Relative to the root, with `/`.
    let path: String
    let text: String
    /// A Swift file without comments and strings; any other file as it is.
    let code: String

    init(_ path: String, _ text: String) {
        self.path = path
        self.text = text
        code = path.hasSuffix(".swift") ? CodeText.blanked(text) : text
    }

    var testDescription: String { path }
    var lines: [Substring] { text.split(separator: "\n", omittingEmptySubsequences: false) }
    var codeLines: [Substring] { code.split(separator: "\n", omittingEmptySubsequences: false) }

    /// Whether the text contains any of the words. Rules call this first because regular expressions are slow.
    func mentions(_ words: String...) -> Bool { words.contains { strstr(text, $0) != nil } }

    /// Returns the code lines that contain any of the words, with their indexes.
    func codeLines(mentioning words: String...) -> [(index: Int, line: Substring)] {
        guard words.contains(where: { strstr(code, $0) != nil }) else { return [] }
        return codeLines.enumerated().filter { _, line in
            line.withCString { text in words.contains { strstr(text, $0) != nil } }
        }.map { ($0.offset, $0.element) }
    }

    var isPython: Bool { path.hasSuffix(".py") || text.hasPrefix("#!/usr/bin/env python") }

    /// `Cluster` for `Sources/Platform/Cluster/Actors/Shard.swift`; nil outside Sources.
    var target: String? { targetFolder?.split(separator: "/").last.map(String.init) }

    /// `Sources/<group>/<target>` or `Sources/Apps/<area>/<target>`; nil outside Sources.
    var targetFolder: String? {
        let parts = path.split(separator: "/")
        let depth = path.hasPrefix("Sources/Apps/") && !path.hasPrefix("Sources/Apps/tandem-apps/") ? 4 : 3
        return parts.count > depth && parts[0] == "Sources" ? parts.prefix(depth).joined(separator: "/") : nil
    }

    /// The folder that holds this file; empty for the root.
    var folder: String { path.lastIndex(of: "/").map { String(path[..<$0]) } ?? "" }
}
