internal import Foundation
internal import Routing
public import TextFiles

/// The interactions of an arrival file (`cluster-config/morning.csv`), in the order of their arrival.
public struct ArrivalFile: Sendable, Equatable {
    /// The columns `skills` and `priority` are optional, and any others are ignored.
    private static let requiredColumns = ["arrivalSeconds", "queue", "mediaType", "patienceSeconds", "handleSeconds"]
    /// A year.
    private static let secondsLimit = 31_536_000

    public var arrivals: [Arrival] = []

    /// Reads a CSV file, whose rows and columns may be in any order.
    /// - Throws: an error that names the first line that cannot be used.
    public init(bytes: [UInt8]) throws(TextFileError) {
        for row in try CSVTable(bytes: bytes, required: Self.requiredColumns).rows {
            arrivals.append(try Self.arrival(row))
        }
        if arrivals.isEmpty { throw TextFileError("there are no interactions in it") }
        arrivals.sort { $0.at < $1.at }
    }

    /// Returns the first `count` interactions. A file that is too short is repeated.
    public func first(_ count: Int) -> [Arrival] {
        guard let last = arrivals.last else { return [] }
        // Rounds are separated by the mean gap between arrivals.
        let round = last.at + last.at / Double(arrivals.count)
        return (0..<max(0, count)).map { number in
            var arrival = arrivals[number % arrivals.count]
            arrival.at += Double(number / arrivals.count) * round
            return arrival
        }
    }

    private static func arrival(_ row: CSVRow) throws(TextFileError) -> Arrival {
        func invalid(_ column: String, _ expected: String) -> TextFileError {
            TextFileError(line: row.line, "\(column) is “\(row[column].prefix(60))”; expected \(expected)")
        }
        func seconds(_ column: String) throws(TextFileError) -> Double {
            guard let value = try row.number(column), (0...Double(secondsLimit)).contains(value) else {
                throw invalid(column, "0 to \(secondsLimit) seconds")
            }
            return value
        }
        guard !row["queue"].isEmpty else { throw invalid("queue", "the id of a queue") }
        guard let media = MediaType(name: row["mediaType"].lowercased()) else {
            throw invalid("mediaType", "one of " + MediaType.allCases.map(\.description).joined(separator: ", "))
        }
        guard let priority = Int(exactly: try row.number("priority") ?? 0) else {
            throw invalid("priority", "a whole number")
        }
        var skills: [Arrival.Skill] = []
        for text in row["skills"].split(separator: ";") where !text.allSatisfy(\.isWhitespace) {
            guard let skill = skill(text) else {
                throw invalid("skills", "skill or skill:level, with semicolons between and levels from 0 to 5")
            }
            skills.append(skill)
        }
        return Arrival(
            at: try seconds("arrivalSeconds"), queue: row["queue"], mediaType: media.description, skills: skills,
            priority: priority, patienceSeconds: try seconds("patienceSeconds"),
            handleSeconds: try seconds("handleSeconds"))
    }

    private static func skill(_ text: Substring) -> Arrival.Skill? {
        let parts: [String] = text.split(separator: ":", omittingEmptySubsequences: false).map {
            $0.trimmingCharacters(in: .whitespacesAndNewlines)
        }
        guard !parts[0].isEmpty, !parts[0].contains(where: { $0 == "," || $0.isWhitespace }) else { return nil }
        if parts.count == 1 { return Arrival.Skill(id: parts[0]) }
        guard parts.count == 2, let level = Double(parts[1].replacing(",", with: ".")), (0...5).contains(level) else {
            return nil
        }
        return Arrival.Skill(id: parts[0], minimumProficiency: level)
    }
}
