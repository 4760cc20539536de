import Foundation

/// `application/x-www-form-urlencoded`, the encoding of queries and of OAuth requests.
package enum FormEncoding {
    package static let mediaType = "application/x-www-form-urlencoded"
    private static let unreserved = CharacterSet(
        charactersIn: "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~")

    /// Leaves out parameters without a value and refuses repeated ones, as RFC 6749 section 3.1 requires.
    package static func parse(_ text: String?) throws -> [String: String] {
        var fields: [String: String] = [:]
        for pair in (text ?? "").split(separator: "&") {
            let sides = try pair.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false).map(unescape)
            guard sides.count == 2, !sides[1].isEmpty else { continue }
            guard fields.updateValue(sides[1], forKey: sides[0]) == nil else {
                throw Problem.malformed("The parameter \(escape(String(sides[0].prefix(64)))) is repeated.")
            }
        }
        return fields
    }

    package static func encode(_ fields: [String: String]) -> String {
        fields.map { "\($0.key)=\(escape($0.value))" }.sorted().joined(separator: "&")
    }

    package static func escape(_ text: String) -> String {
        text.addingPercentEncoding(withAllowedCharacters: unreserved) ?? ""
    }

    package static func unescape(_ text: Substring) throws -> String {
        guard let plain = String(text).replacing("+", with: " ").removingPercentEncoding, !plain.utf8.contains(0) else {
            throw Problem.malformed("A parameter is not percent-encoded UTF-8 text.")
        }
        return plain
    }
}
