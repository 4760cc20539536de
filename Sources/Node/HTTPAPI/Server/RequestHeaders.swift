import HTTPServing

/// Rules for header fields that more than one route has.
enum RequestHeaders {
    /// - Throws: a 400 problem unless the key has 1 to 255 visible ASCII characters.
    static func idempotencyKey(_ text: String?) throws(Problem) -> String? {
        guard let text else { return nil }
        guard IdempotencyKey.isValid(text) else { throw .malformed(IdempotencyKey.rule) }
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

    /// - Parameter lower: must be in lower case.
    private static func same(_ text: some Sequence<UInt8>, _ lower: some Sequence<UInt8>) -> Bool {
        text.elementsEqual(lower) { ($0 >= 0x41 && $0 <= 0x5A ? $0 | 0x20 : $0) == $1 }
    }

    /// - Throws: a 415 problem unless the type is as expected. Another charset than UTF-8 passes only for an ASCII
    ///   body.
    static func require(_ type: String, contentType header: String?, of body: [UInt8]) throws(Problem) {
        guard let header else { throw .unsupportedMediaType("The Content-Type is missing", send: type) }
        if header == type { return }
        let parts = header.split(separator: ";").map { $0.filter { !$0.isWhitespace }.lowercased() }
        guard parts.first == type else { throw .unsupportedMediaType("The Content-Type is not \(type)", send: type) }
        for parameter in parts.dropFirst() where parameter.hasPrefix("charset=") {
            let name = parameter.dropFirst("charset=".count).filter { $0 != "\"" }
            guard name == "utf-8" || name == "utf8" || body.allSatisfy({ $0 < 0x80 }) else {
                throw .unsupportedMediaType("The charset is not UTF-8", send: type)
            }
        }
    }

    /// The token of `Authorization: Bearer`.
    static func bearer(_ header: String?) throws(Problem) -> String {
        guard let header else { throw .unauthorized("The Authorization header is missing", hasToken: false) }
        let parts = header.utf8.split(separator: UInt8(ascii: " "), maxSplits: 1)
        guard parts.count == 2, same(parts[0], "bearer".utf8) else {
            throw .unauthorized("The Authorization header has no bearer token", hasToken: false)
        }
        return String(Substring(parts[1]))
    }
}
