import Foundation
package import JSONDocuments

/// Commands print JSON with its keys sorted, whatever order the server used.
extension JSONValue {
    /// Reads a JSON text, and sorts the members of its objects. Throws `DecodingError`.
    package init(json: [UInt8]) throws {
        self = try JSONDecoder().decode(JSONValue.self, from: Data(json))
    }

    package static func object(_ fields: [String: JSONValue]) -> JSONValue {
        .object(fields.sorted { $0.key < $1.key }.map { Member($0.key, $0.value) })
    }

    static func whole(_ number: some BinaryInteger) -> JSONValue {
        Int64(exactly: number).map(JSONValue.integer) ?? .number(Double(number))
    }

    /// The JSON text, with sorted keys.
    package func json(pretty: Bool = false) throws -> [UInt8] {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        if pretty { encoder.outputFormatting.insert(.prettyPrinted) }
        return Array(try encoder.encode(self))
    }

    /// The value for people: a text as it is, a dash for null, and anything else as JSON.
    package var shown: String {
        switch self {
        case .text(let text): text
        case .null: "–"
        default: (try? json()).map { String(decoding: $0, as: UTF8.self) } ?? ""
        }
    }

    /// The members by name, including those that are null; nil if this is no object.
    var dictionary: [String: JSONValue]? {
        members.map { Dictionary($0.map { ($0.name, $0.value) }) { $1 } }
    }

    /// The time in a text as the API writes it; nil for anything else.
    var time: Date? {
        let format = ISO8601DateFormatter()
        format.formatOptions = [.withInternetDateTime, .withFractionalSeconds]
        return text.flatMap(format.date)
    }
}
