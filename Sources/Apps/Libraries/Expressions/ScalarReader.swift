/// A cursor over the code points of a text.
struct ScalarReader {
    private let scalars: [Unicode.Scalar]
    private var offset = 0
    private(set) var position = SourcePosition()

    init(_ text: String) { scalars = Array(text.unicodeScalars) }

    var isAtEnd: Bool { offset == scalars.count }

    func peek(_ distance: Int = 0) -> Unicode.Scalar? {
        offset + distance < scalars.count ? scalars[offset + distance] : nil
    }

    mutating func next() -> Unicode.Scalar? {
        guard let scalar = peek() else { return nil }
        offset += 1
        if scalar == "\n" { position = SourcePosition(line: position.line + 1) } else { position.column += 1 }
        return scalar
    }

    /// Consumes `text` if it comes next.
    mutating func take(_ text: String) -> Bool {
        guard peek() == text.unicodeScalars.first, scalars[offset...].starts(with: text.unicodeScalars) else {
            return false
        }
        for _ in text.unicodeScalars { _ = next() }
        return true
    }

    mutating func take(anyOf texts: [String]) -> String? { texts.first { take($0) } }

    mutating func read(atMost limit: Int = .max, while isIncluded: (Unicode.Scalar) -> Bool) -> String {
        let start = offset
        while offset - start < limit, let scalar = peek(), isIncluded(scalar) { _ = next() }
        return String(String.UnicodeScalarView(scalars[start..<offset]))
    }

    /// Consumes a number of exactly `digits` digits.
    mutating func number(digits: Int, radix: Int = 10) -> Int? {
        let text = read(atMost: digits, while: \.properties.isASCIIHexDigit)
        return text.count == digits ? Int(text, radix: radix) : nil
    }
}

extension Unicode.Scalar {
    var isDigit: Bool { self >= "0" && self <= "9" }

    /// Whether this is an ASCII letter, a digit or an underscore.
    var isWordCharacter: Bool { isDigit || self == "_" || (isASCII && properties.isAlphabetic) }
}
