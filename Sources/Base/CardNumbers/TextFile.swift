/// A file of text, recognized by its content whatever its name and type are. It is written back in its own encoding.
package struct TextFile {
    private enum Encoding {
        case utf8
        case utf16(isBigEndian: Bool)
        /// Any other encoding that extends ASCII. Each byte stands for itself, and so survives.
        case bytes
    }

    /// The number of first bytes that ``mayStart(with:)`` inspects.
    package static let sampleSize = 1_024
    /// Binary formats have a zero among this many first bytes.
    private static let markSize = 64
    /// At most one in this many characters of a text is a control code. In compressed data it is one in ten.
    private static let controlSpacing = 30

    package let text: String
    private let encoding: Encoding

    /// Returns nil unless the content is text.
    package init?(_ content: [UInt8]) {
        guard let encoding = Self.encoding(of: Array(content.prefix(Self.sampleSize))) else { return nil }
        if case .utf16(let isBigEndian) = encoding {
            text = String(decoding: Self.units(of: content, isBigEndian), as: UTF16.self)
            self.encoding = encoding
            return
        }
        guard Self.hasFewControls(content) else { return nil }
        let valid = String(validating: content, as: UTF8.self)
        text = valid ?? String(decoding: content.map { UInt16($0) }, as: UTF16.self)
        self.encoding = valid == nil ? .bytes : .utf8
    }

    /// Tells most other files by their first bytes alone.
    package static func mayStart(with bytes: [UInt8]) -> Bool { encoding(of: Array(bytes.prefix(sampleSize))) != nil }

    var isHTML: Bool {
        let start = String(text.unicodeScalars.prefix(Self.sampleSize).drop { $0 != "<" }.prefix(14)).lowercased()
        return start.hasPrefix("<html") || start == "<!doctype html"
    }

    /// An encoding without bullets gets asterisks.
    func encoded(_ text: String) -> [UInt8] {
        switch encoding {
        case .utf8: Array(text.utf8)
        case .bytes: text.utf16.map { UInt8(exactly: $0) ?? UInt8(ascii: "*") }
        case .utf16(let isBigEndian):
            text.utf16.flatMap { isBigEndian ? [UInt8($0 >> 8), UInt8($0 & 255)] : [UInt8($0 & 255), UInt8($0 >> 8)] }
        }
    }

    /// PDF and PostScript can consist of ASCII, but a change would break them.
    private static func encoding(of sample: [UInt8]) -> Encoding? {
        guard !sample.starts(with: "%PDF-".utf8), !sample.starts(with: "%!PS".utf8) else { return nil }
        for isBigEndian in [false, true] {
            let units = units(of: Array(sample.prefix(markSize)), isBigEndian)
            let isLatin = units.count >= 4 && units.allSatisfy { $0 < 256 && !isControl(UInt8($0)) }
            if units.first == 0xFEFF || isLatin { return .utf16(isBigEndian: isBigEndian) }
        }
        return sample.prefix(markSize).contains(0) || !hasFewControls(sample) ? nil : .bytes
    }

    private static func units(of bytes: [UInt8], _ isBigEndian: Bool) -> [UInt16] {
        stride(from: 0, to: bytes.count - 1, by: 2).map {
            UInt16(bytes[isBigEndian ? $0 : $0 + 1]) << 8 | UInt16(bytes[isBigEndian ? $0 + 1 : $0])
        }
    }

    private static func hasFewControls(_ bytes: [UInt8]) -> Bool {
        var count = 0
        var index = 0
        while index < bytes.count {
            if isControl(bytes[index]) { count += 1 }
            index += 1
        }
        return count <= 1 + bytes.count / controlSpacing
    }

    /// Apart from white space, and the escape that colours a log.
    private static func isControl(_ byte: UInt8) -> Bool { byte < 32 && (byte < 9 || byte > 13) && byte != 27 }
}
