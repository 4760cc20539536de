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
    /// Reads `2026-01-31 08:00:00.25+05:30`. Every connection sets that style, and a transaction may set any zone.
    package init?(sqlText: String) {
        guard let sign = sqlText.lastIndex(where: { $0 == "+" || $0 == "-" }) else { return nil }
        let parts = sqlText[..<sign].split { "- :".contains($0) }
        let whole = parts.prefix(5).compactMap { Int32($0) }
        let zone = sqlText[sign...].dropFirst().split(separator: ":")
        let offset = zip(zone, [3_600.0, 60, 1]).compactMap { part, unit in Double(part).map { $0 * unit } }
        guard parts.count == 6, whole.count == 5, let seconds = Double(parts[5]), !zone.isEmpty,
            offset.count == zone.count
        else { return nil }
        var time = tm()
        time.tm_year = whole[0] - 1900
        time.tm_mon = whole[1] - 1
        time.tm_mday = whole[2]
        time.tm_hour = whole[3]
        time.tm_min = whole[4]
        let ahead = offset.reduce(0, +) * (sqlText[sign] == "+" ? 1 : -1)
        self.init(timeIntervalSince1970: Double(timegm(&time)) - ahead + seconds)
    }
}
