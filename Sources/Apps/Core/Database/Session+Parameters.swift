import Foundation

/// PostgreSQL cannot store NUL, in text or as an escape in JSON. Parameters get U+FFFD in its place, so that a text
/// from a customer or another system never makes a statement fail.
extension Session {
    private static let escapedNUL = #"\u0000"#

    func storableParameters(of sql: SQL) throws -> [String?] {
        let texts = sql.parameters.map { $0.map(Self.replacingNUL) }
        guard texts.contains(where: { $0.map(Self.hasEscapedNUL) ?? false }) else { return texts }
        // Outside JSON the escape is ordinary text, and only the server knows each parameter's type.
        try discardStatements()
        try execute("PREPARE described AS \(sql.text)")
        let types: [String] = try query("SELECT unnest(parameter_types)::text AS type FROM pg_prepared_statements")
            .map { try $0.get("type") }
        return zip(texts, types).map { text, type in
            guard let text, type.hasPrefix("json") else { return text }
            // An array's text doubles each backslash of its elements.
            return Self.replacingEscapedNUL(in: text, backslashWidth: type.hasSuffix("[]") ? 2 : 1)
        }
    }

    private static func replacingNUL(in text: String) -> String {
        guard text.utf8.contains(0) else { return text }
        return String(String.UnicodeScalarView(text.unicodeScalars.map { $0 == "\0" ? "\u{FFFD}" : $0 }))
    }

    private static func hasEscapedNUL(_ text: String) -> Bool { text.withCString { strstr($0, escapedNUL) != nil } }

    private static func replacingEscapedNUL(in json: String, backslashWidth: Int) -> String {
        var bytes = Array(json.utf8)
        var backslashes = 0
        for index in bytes.indices {
            backslashes = bytes[index] == UInt8(ascii: "\\") ? backslashes + 1 : 0
            if backslashes % (2 * backslashWidth) == backslashWidth, bytes[index...].starts(with: escapedNUL.utf8) {
                bytes.replaceSubrange(index..<index + escapedNUL.count, with: #"\ufffd"#.utf8)
            }
        }
        return String(decoding: bytes, as: UTF8.self)
    }
}
