import JSONDocuments

/// Rules for header fields that more than one route has.
enum RequestHeaders {
    static let keyLimit = 255
    /// Visible ASCII characters.
    static let keyPattern = "^[!-~]+$"

    /// - Throws: a 400 problem unless the key has 1 to 255 visible ASCII characters.
    static func idempotencyKey(_ text: String?) throws(Problem) -> String? {
        guard let text else { return nil }
        guard (1...keyLimit).contains(text.utf8.count), text.utf8.allSatisfy({ (0x21...0x7E).contains($0) }) else {
            throw .malformed("The Idempotency-Key must have 1 to \(keyLimit) visible ASCII characters")
        }
        return text
    }

    /// True when `Accept` allows one of the types. Quality counts only where it is zero.
    static func accept(_ header: String?, allows types: [String]) -> Bool {
        guard let header, header.utf8.contains(where: { !isSpace($0) }) else { return true }
        return header.utf8.split(separator: UInt8(ascii: ",")).contains { range in
            let parts = range.split(separator: UInt8(ascii: ";")).map(trimmed)
            let isRefused = parts.dropFirst().contains { part in
                part.count > 2 && same(part.prefix(2), "q=".utf8) && Double(Substring(part.dropFirst(2))) == 0
            }
            guard let name = parts.first, !isRefused else { return false }
            if same(name, "*/*".utf8) { return true }
            return types.contains { type in
                let kind = type.utf8.prefix { $0 != UInt8(ascii: "/") }
                return same(name, type.utf8)
                    || name.count == kind.count + 2 && same(name.dropLast(2), kind) && same(name.suffix(2), "/*".utf8)
            }
        }
    }

    private static func isSpace(_ byte: UInt8) -> Bool { byte == UInt8(ascii: " ") || byte == UInt8(ascii: "\t") }

    private static func trimmed(_ text: Substring.UTF8View) -> Substring.UTF8View {
        var text = text.drop(while: isSpace)
        while let last = text.last, isSpace(last) { text.removeLast() }
        return text
    }

    /// - Parameter lower: in small letters.
    private static func same(_ text: some Sequence<UInt8>, _ lower: some Sequence<UInt8>) -> Bool {
        text.elementsEqual(lower) { ($0 >= 0x41 && $0 <= 0x5A ? $0 | 0x20 : $0) == $1 }
    }

    /// - Throws: a 415 problem unless the type is as expected, in UTF-8 where a charset is named.
    static func require(_ type: String, contentType header: String?) throws(Problem) {
        guard let header else { throw .unsupportedMediaType("The Content-Type is missing", send: type) }
        let parts = header.split(separator: ";").map { $0.filter { !$0.isWhitespace }.lowercased() }
        guard parts.first == type else { throw .unsupportedMediaType("The Content-Type is not \(type)", send: type) }
        for parameter in parts.dropFirst() where parameter.hasPrefix("charset=") {
            let name = parameter.dropFirst("charset=".count).filter { $0 != "\"" }
            guard name == "utf-8" else { throw .unsupportedMediaType("The charset is not UTF-8", send: type) }
        }
    }

    /// The token of `Authorization: Bearer`.
    static func bearer(_ header: String?) throws(Problem) -> String {
        guard let header else { throw .unauthorized("The Authorization header is missing") }
        let parts = header.split(separator: " ", maxSplits: 1, omittingEmptySubsequences: true)
        guard parts.count == 2, parts[0].lowercased() == "bearer" else {
            throw .unauthorized("The Authorization header has no bearer token")
        }
        return String(parts[1])
    }
}

/// An `If-Match` or `If-None-Match` condition on a configuration document.
enum VersionCondition {
    case none
    case any
    case versions([UInt64])

    /// What is understood beside `*`: a list of entity tags in ASCII (RFC 9110 sections 5.6.1 and 8.8.3).
    static let pattern = #"^(,[ \t]*)*(W/)?"[!#-~]*"(([ \t]*,)+[ \t]*(W/)?"[!#-~]*")*([ \t]*,)*$"#

    /// - Throws: a 400 problem when it is no list of entity tags. Weak and foreign tags match nothing.
    init(_ header: String?) throws(Problem) {
        guard let header else {
            self = .none
            return
        }
        if header == "*" {
            self = .any
            return
        }
        guard header.fits(pattern: Self.pattern) else {
            throw .malformed("If-Match and If-None-Match take *, or entity tags in quotes")
        }
        let tags = header.matches(of: #/(W/)?"([^"]*)"/#)
        self = .versions(tags.compactMap { $0.1 == nil ? UInt64($0.2) : nil })
    }
}
