/// One script of a migration, with the tables, index and extension that its text names.
package struct MigrationScript: Sendable {
    private static let backgroundPrefix = ["create", "index", "concurrently", "if", "not", "exists"]

    let text: String
    private let words: [String]

    package init(_ text: String) {
        self.text = text
        words = text.lowercased().utf8.split { " \n(),;".utf8.contains($0) }.map { String(decoding: $0, as: UTF8.self) }
    }

    /// Reads only the beginning, because every start checks all scripts.
    static func isBackgroundIndex(_ text: String) -> Bool {
        MigrationScript(String(text.prefix(60))).words.starts(with: backgroundPrefix)
    }

    /// Set for a script of the form `CREATE INDEX CONCURRENTLY IF NOT EXISTS name ON table …`.
    package var backgroundIndex: (name: String, table: String)? {
        let rest = Array(words.dropFirst(Self.backgroundPrefix.count).prefix(3))
        return words.starts(with: Self.backgroundPrefix) && rest.count == 3 ? (rest[0], rest[2]) : nil
    }

    /// The tables that it alters, indexes or refers to. They need not exist yet.
    package var lockedTables: Set<String> {
        var tables: Set<String> = []
        for (position, word) in words.enumerated() {
            let rest = words[(position + 1)...]
            let name: String? =
                switch word {
                case "alter" where rest.first == "table":
                    rest.first { !["table", "if", "exists", "only"].contains($0) }
                case "index", "trigger": rest.drop { $0 != "on" }.dropFirst().first
                case "references": rest.first
                default: nil
                }
            if let name { tables.insert(name) }
        }
        return tables
    }

    /// The text with a background index built in the ordinary way.
    var textInTransaction: String { backgroundIndex == nil ? text : text.replacing(" CONCURRENTLY", with: "") }

    /// The extension that it creates.
    package var extensionName: String? {
        words.firstRange(of: ["create", "extension", "if", "not", "exists"]).flatMap { words[$0.upperBound...].first }
    }
}
