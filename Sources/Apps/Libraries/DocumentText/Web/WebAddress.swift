import Foundation

/// An absolute http or https address in one spelling (RFC 3986, section 6), so that equal pages have equal addresses.
package struct WebAddress: Codable, Sendable, Hashable, CustomStringConvertible {
    /// Shorter than PostgreSQL's limit for an index entry.
    private static let byteLimit = 2_000
    /// Parameters that only track a visitor.
    private static let tracking = ["utm_", "gclid=", "fbclid=", "msclkid=", "_ga=", "phpsessid=", "jsessionid="]

    /// The scheme, host and port.
    package let origin: String
    package let path: String
    /// Empty, or starts with a question mark.
    package let query: String

    /// Returns nil for another scheme, a user name or an address that is too long. Drops the fragment.
    package init?(_ text: String, relativeTo base: WebAddress? = nil) {
        guard text.utf8.count <= Self.byteLimit, let url = Self.resolve(String(text.prefix { $0 != "#" }), base),
            let parts = URLComponents(url: url, resolvingAgainstBaseURL: true), let scheme = parts.scheme?.lowercased(),
            ["http", "https"].contains(scheme), let host = parts.encodedHost?.lowercased(), !host.isEmpty,
            parts.user == nil
        else { return nil }
        let port = parts.port.flatMap { $0 == (scheme == "http" ? 80 : 443) ? nil : ":\($0)" } ?? ""
        origin = "\(scheme)://\(host)\(port)"
        path = Self.withoutDots(Self.encoded(parts.percentEncodedPath))
        let parameters = Self.encoded(parts.percentEncodedQuery ?? "").split(separator: "&")
            .filter { !Self.tracking.contains(where: $0.lowercased().hasPrefix) }
        query = parameters.isEmpty ? "" : "?" + parameters.joined(separator: "&")
        guard description.utf8.count <= Self.byteLimit else { return nil }
    }

    package var description: String { origin + path + query }

    /// The host and port without `www.`, which with either scheme are one website.
    package var site: Substring { origin.drop { $0 != "/" }.dropFirst(2).trimmingPrefix("www.") }

    /// The ending of the last segment, in lower case.
    package var ending: String {
        let parts = (path.split(separator: "/", omittingEmptySubsequences: false).last ?? "").split(separator: ".")
        return parts.count > 1 ? parts[parts.count - 1].lowercased() : ""
    }

    /// Encodes what an address may not contain, and decodes the letters that need no encoding.
    package static func encoded(_ text: String) -> String {
        let bytes = Array(text.utf8)
        var result = ""
        var index = 0
        while index < bytes.count {
            let digits = bytes[index] == UInt8(ascii: "%") ? bytes.dropFirst(index + 1).prefix(2) : []
            let isHex = digits.count == 2 && digits.allSatisfy { Character(Unicode.Scalar($0)).isHexDigit }
            let escaped = isHex ? UInt8(String(decoding: digits, as: UTF8.self), radix: 16) : nil
            let byte = escaped ?? bytes[index]
            let character = Character(Unicode.Scalar(byte))
            let isPlain = character.isASCII && (character.isLetter || character.isNumber || "-._~".contains(character))
            let isKept = isPlain || (escaped == nil && ":/?#[]@!$&'()*+,;=".contains(character))
            result += isKept ? String(character) : String(format: "%%%02X", byte)
            index += escaped == nil ? 1 : 3
        }
        return result
    }

    /// Returns a link's absolute address, with any scheme and with its fragment.
    static func resolve(_ link: String, _ base: WebAddress?) -> URL? {
        let text = encoded(link.trimmingCharacters(in: .whitespacesAndNewlines).filter { !$0.isNewline })
        // Brackets are allowed only around a host. Foundation would otherwise encode the percent signs again.
        let host = text.prefixMatch(of: #/(?:[A-Za-z]+:)?//[^/?#]*/#)?.output ?? ""
        let rest = text.dropFirst(host.count).replacing("[", with: "%5B").replacing("]", with: "%5D")
        let base = base.flatMap { URL(string: $0.description) }
        return text.isEmpty ? base : URL(string: String(host + rest), relativeTo: base)?.absoluteURL
    }

    private static func withoutDots(_ path: String) -> String {
        var segments: [Substring] = []
        let given = path.split(separator: "/", omittingEmptySubsequences: false).dropFirst()
        for segment in given where segment != "." {
            if segment == ".." { _ = segments.popLast() } else { segments.append(segment) }
        }
        if given.last == "." || given.last == ".." { segments.append("") }
        return "/" + segments.joined(separator: "/")
    }
}
