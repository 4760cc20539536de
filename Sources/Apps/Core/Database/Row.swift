import Foundation

/// One row of a result.
package struct Row: Sendable {
    let columns: [String: Int]
    let values: [String?]

    /// Reads a column that cannot be NULL.
    package func get<Value: SQLResult>(_ column: String, as type: Value.Type = Value.self) throws -> Value {
        guard let value = try optional(column, as: type) else { throw DatabaseError.unexpected("\(column) is NULL") }
        return value
    }

    package func optional<Value: SQLResult>(_ column: String, as type: Value.Type = Value.self) throws -> Value? {
        guard let index = columns[column] else { throw DatabaseError.unexpected("there is no column \(column)") }
        return try values[index].map { text in
            guard let value = Value(sqlText: text) else { throw DatabaseError.unexpected("\(column) is no \(type)") }
            return value
        }
    }
}

/// A value that can be read from PostgreSQL's text format.
package protocol SQLResult {
    init?(sqlText: String)
}

extension String: SQLResult {
    package init?(sqlText: String) { self = sqlText }
}

extension Int: SQLResult {
    package init?(sqlText: String) { self.init(sqlText) }
}

extension Double: SQLResult {
    package init?(sqlText: String) { self.init(sqlText) }
}

extension Bool: SQLResult {
    package init?(sqlText: String) { self = sqlText == "t" }
}

extension Date: SQLResult {
    /// Reads `2026-01-31 08:00:00.25+00`; every connection sets that style and zone.
    package init?(sqlText: String) {
        let parts = sqlText.split { "- :+".contains($0) }
        let whole = parts.prefix(5).compactMap { Int32($0) }
        guard parts.count == 7, parts[6] == "00", whole.count == 5, let seconds = Double(parts[5]) else { return nil }
        var time = tm()
        time.tm_year = whole[0] - 1900
        time.tm_mon = whole[1] - 1
        time.tm_mday = whole[2]
        time.tm_hour = whole[3]
        time.tm_min = whole[4]
        self.init(timeIntervalSince1970: Double(timegm(&time)) + seconds)
    }
}
