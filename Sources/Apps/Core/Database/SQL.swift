import Foundation

/// A statement. Interpolated values are sent as bound parameters, never as SQL text.
package struct SQL: Sendable, ExpressibleByStringInterpolation {
    package struct StringInterpolation: StringInterpolationProtocol {
        var sql = SQL(stringLiteral: "")

        package init(literalCapacity: Int, interpolationCount: Int) {}

        package mutating func appendLiteral(_ literal: String) { sql.pieces[sql.pieces.count - 1] += literal }

        /// Inserts SQL text. It must come from the source code, never from a request.
        package mutating func appendInterpolation(raw text: String) { appendLiteral(text) }

        /// Inserts a fragment with its parameters.
        package mutating func appendInterpolation(sql fragment: SQL) {
            appendLiteral(fragment.pieces[0])
            sql.pieces += fragment.pieces.dropFirst()
            sql.parameters += fragment.parameters
        }

        /// Quotes the name of a table, column or schema.
        package mutating func appendInterpolation(identifier name: String) {
            appendLiteral("\"" + name.unicodeScalars.map { $0 == "\"" ? "\"\"" : String($0) }.joined() + "\"")
        }

        /// Nil is NULL.
        package mutating func appendInterpolation<Value: SQLParameter>(_ value: Value?) {
            sql.parameters.append(value?.sqlText)
            sql.pieces.append("")
        }
    }

    /// The text before, between and after the parameters.
    private var pieces: [String]
    private(set) var parameters: [String?] = []

    var text: String { pieces.indices.map { $0 == 0 ? pieces[0] : "$\($0)\(pieces[$0])" }.joined() }

    package init(stringLiteral text: String) { pieces = [text] }
    package init(stringInterpolation: StringInterpolation) { self = stringInterpolation.sql }

    /// Returns a `LIKE` pattern that matches any text containing `text` literally.
    package static func containing(_ text: String) -> String {
        var pattern = "%"
        for scalar in text.unicodeScalars {
            if scalar == "%" || scalar == "_" || scalar == "\\" { pattern += "\\" }
            pattern.unicodeScalars.append(scalar)
        }
        return pattern + "%"
    }
}

extension [SQL] {
    package func joined(_ separator: String) -> SQL {
        dropFirst().reduce(first ?? "") { "\(sql: $0)\(raw: separator)\(sql: $1)" }
    }
}

/// A value in PostgreSQL's text format.
package protocol SQLParameter {
    var sqlText: String { get }
}

extension SQLParameter where Self: RawRepresentable<String> {
    package var sqlText: String { rawValue }
}

extension String: SQLParameter {
    package var sqlText: String { self }
}

extension Int: SQLParameter {
    package var sqlText: String { String(self) }
}

extension Bool: SQLParameter {
    package var sqlText: String { self ? "t" : "f" }
}

extension Date: SQLParameter {
    /// The format truncates, which would write a time that was read as .422 back as .421.
    package var sqlText: String { Date.ISO8601FormatStyle(includingFractionalSeconds: true).format(self + 0.000_01) }
}

extension [String]: SQLParameter {
    package var sqlText: String {
        let quoted = map { element in
            var text = "\""
            for scalar in element.unicodeScalars {
                if scalar == "\"" || scalar == "\\" { text += "\\" }
                text.unicodeScalars.append(scalar)
            }
            return text + "\""
        }
        return "{\(quoted.joined(separator: ","))}"
    }
}
