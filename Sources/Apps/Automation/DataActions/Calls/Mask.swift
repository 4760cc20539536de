import AppCore
import Expressions
import Foundation
import JSONDocuments

/// Hides values wherever they occur: plain, escaped for JSON or a query language, percent-encoded or in Base64.
package struct Mask {
    static let placeholder = "••••"

    /// The spellings of all values, by their first byte.
    private var spellings = [[[UInt8]]](repeating: [], count: 256)

    package init(_ values: some Sequence<String>) {
        for value in values where !value.isEmpty {
            let json = String(decoding: JSONValue.text(value).encoded.dropFirst().dropLast(), as: UTF8.self)
            var forms: Set = [value, json, json.replacing("/", with: "\\/"), Data(value.utf8).base64EncodedString()]
            for (quoting, isPattern) in [(Quoting.soql, false), (.soql, true), (.odata, false)] {
                if let quoted = try? quoting.escape(value, isPattern) { forms.insert(quoted) }
            }
            for encoded in forms.map(FormEncoding.escape) {
                forms.formUnion([encoded, encoded.replacing("%20", with: "+")])
            }
            for bytes in forms.map({ Array($0.utf8) }) { spellings[Int(bytes[0])].append(bytes) }
        }
    }

    /// - Parameter limit: the bytes to keep. A value that crosses the limit is hidden too.
    package func hiding(_ text: String, limit: Int = .max) -> String {
        let bytes = Array(text.utf8)
        let end = min(limit, bytes.count)
        var result: [UInt8] = []
        var index = 0
        var hiddenUntil = 0
        while index < end {
            let candidates = spellings[Int(bytes[index])]
            if !candidates.isEmpty {
                for spelling in candidates where bytes[index...].starts(with: spelling) {
                    if index >= hiddenUntil { result += Self.placeholder.utf8 }
                    hiddenUntil = max(hiddenUntil, index + spelling.count)
                }
            }
            if index >= hiddenUntil { result.append(bytes[index]) }
            index += 1
        }
        return String(decoding: result, as: UTF8.self) + (end < bytes.count ? "…" : "")
    }

    func hiding(in value: JSONValue) -> JSONValue {
        switch value {
        case .null, .flag: return value
        case .list(let items): return .list(items.map(hiding(in:)))
        case .object(let members): return .object(members.map { .init(hiding($0.name), hiding(in: $0.value)) })
        default:
            let text = TextTemplate.text(of: value)
            let hidden = hiding(text)
            return hidden == text ? value : .text(hidden)
        }
    }
}
