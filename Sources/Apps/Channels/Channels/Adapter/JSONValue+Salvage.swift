import Foundation
import JSONDocuments

extension JSONValue {
    /// Reads a provider's response, with null for each value that the strict parser refuses.
    ///
    /// Some providers pass on JSON that a customer wrote.
    /// One deeply nested message must not make its whole page unreadable.
    package static func salvaged(from bytes: [UInt8], depth: Int = 0) -> JSONValue {
        if let value = try? JSONParser.parse(bytes, valueLimit: bytes.count) { return value }
        let text = bytes.drop { $0 <= UInt8(ascii: " ") }
        if text.first == UInt8(ascii: "\"") {
            let mended = String(decoding: text, as: UTF8.self).replacing(/(?i)\\ud[89a-f][0-9a-f]{2}/, with: "\\ufffd")
            return (try? JSONParser.parse(Array(mended.utf8))) ?? .null
        }
        let isList = text.first == UInt8(ascii: "[")
        guard isList || text.first == UInt8(ascii: "{"), depth < JSONParser.depthLimit, let parts = parts(of: text)
        else { return .null }
        let values = parts.map { salvaged(from: Array($0), depth: depth + 1) }
        if isList { return .list(values) }
        var names: Set<String> = []
        let members = stride(from: 1, to: values.count, by: 2).compactMap { index -> Member? in
            guard let name = values[index - 1].text, names.insert(name).inserted else { return nil }
            return Member(name, values[index])
        }
        return .object(members)
    }

    /// Returns a container's items, or its names and values in turn. Returns nil if it has no end.
    private static func parts(of container: ArraySlice<UInt8>) -> [ArraySlice<UInt8>]? {
        var parts: [ArraySlice<UInt8>] = []
        var start = container.startIndex + 1
        var level = 0
        var isInText = false
        var isEscaped = false
        for index in container.indices.dropFirst() {
            let character = Unicode.Scalar(container[index])
            if isInText {
                isInText = isEscaped || character != "\""
                isEscaped = !isEscaped && character == "\\"
                continue
            }
            switch (character, level) {
            case ("\"", _): isInText = true
            case ("[", _), ("{", _): level += 1
            case ("]", 0), ("}", 0): return parts + [container[start..<index]]
            case ("]", _), ("}", _): level -= 1
            case (",", 0), (":", 0):
                parts.append(container[start..<index])
                start = index + 1
            default: break
            }
        }
        return nil
    }
}
