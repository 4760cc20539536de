internal import JSONDocuments

/// The cursor of a list that is not in the order of ids: numbers of a fixed width and then a key, as hexadecimal
/// digits.
///
/// Every text of this form is a position in its list, so the OpenAPI document can say exactly which ones are refused.
struct PositionCursor {
    /// The pattern of the digits before the key.
    let numbers: String

    private var pattern: String { "^\(numbers)([0-9a-f]{2}){0,256}$" }

    var parameter: Route.QueryParameter {
        .init(name: "cursor", schema: .text(1...1_000, pattern), note: Route.QueryParameter.cursor.note)
    }

    static func text(_ bytes: [UInt8]) -> String {
        bytes.map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
    }

    /// Returns the position that a query names, or nil if it has no cursor.
    func place<Place>(in query: [String: String], _ read: ([UInt8]) throws -> Place) throws(Problem) -> Place? {
        guard let text = query["cursor"] else { return nil }
        let digits = text.compactMap(\.hexDigitValue)
        let bytes = stride(from: 1, to: digits.count, by: 2).map { (index: Int) -> UInt8 in
            let high: Int = digits[index - 1] * 16
            return UInt8(high + digits[index])
        }
        guard text.fits(pattern: pattern), let place = try? read(bytes) else {
            throw .malformedQuery("cursor", "is none of this list")
        }
        return place
    }
}
