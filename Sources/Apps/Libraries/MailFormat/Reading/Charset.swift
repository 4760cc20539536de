import CGMime
import Foundation

/// Decodes text whose charset may be missing or wrong. GMime would drop the bytes that do not fit.
enum Charset {
    struct Decoded {
        let text: String
        /// Whether bytes were replaced, or the charset is a guess.
        var hasProblem = false
    }

    static let utf8Mark: [UInt8] = [0xEF, 0xBB, 0xBF]
    /// Labels that say nothing about bytes above 127.
    private static let vagueLabels = ["", "us-ascii", "ascii", "unknown-8bit", "ansi_x3.4-1968", "default"]
    /// Mail programs name a charset and then write its extension, or use a name that iconv lacks.
    static let actualCharsets = [
        "iso-8859-1": "cp1252", "latin1": "cp1252", "iso-8859-9": "cp1254", "iso-8859-8-i": "iso-8859-8",
        "gb2312": "gb18030", "gbk": "gb18030", "x-gbk": "gb18030", "euc-kr": "cp949", "ks_c_5601-1987": "cp949",
        "shift_jis": "cp932", "shift-jis": "cp932", "x-sjis": "cp932", "iso-2022-jp": "iso-2022-jp-3",
        "euc-jp": "euc-jp-ms", "tis-620": "cp874", "unicode-1-1-utf-7": "utf-7", "x-mac-roman": "macintosh",
    ]

    static func hasUTF16Mark(_ bytes: [UInt8]) -> Bool {
        bytes.starts(with: [0xFF, 0xFE]) || bytes.starts(with: [0xFE, 0xFF])
    }

    static func decode(_ bytes: [UInt8], as declared: String?) -> Decoded {
        var label = (declared ?? "").prefix(40).lowercased().filter { $0.isLetter || $0.isNumber || "-_.".contains($0) }
        let hasNul = bytes.offset(of: "\0", from: 0) != nil
        if hasUTF16Mark(bytes), hasNul, label != "utf-32" { label = "utf-16" }
        if let escape = bytes.offset(of: "\u{1B}", from: 0), bytes.has("$B", at: escape + 1) { label = "iso-2022-jp" }
        let content = bytes.dropFirst(bytes.starts(with: utf8Mark) ? utf8Mark.count : 0)
        let isWide = label.hasPrefix("utf-16") || label.hasPrefix("utf-32")
        // Text in another 8-bit charset is almost never valid UTF-8.
        if !(isWide && hasNul), let text = String(validating: content, as: UTF8.self) {
            let hasEscapes = label.contains("2022") || label.hasSuffix("utf-7")
            if !hasEscapes || text.utf16.count != text.utf8.count { return Decoded(text: text) }
        }
        let isGuess = vagueLabels.contains(label)
        guard let converted = convert(bytes, from: isGuess ? "cp1252" : actualCharsets[label] ?? label) else {
            return Decoded(text: String(decoding: content, as: UTF8.self), hasProblem: true)
        }
        return Decoded(text: converted.text, hasProblem: converted.hasProblem || isGuess)
    }

    /// Returns nil for an unknown charset.
    private static func convert(_ bytes: [UInt8], from charset: String) -> Decoded? {
        let converter = g_iconv_open("UTF-8", charset)
        guard Int(bitPattern: converter) != -1 else { return nil }
        defer { g_iconv_close(converter) }
        let chunk = UnsafeMutableBufferPointer<CChar>.allocate(capacity: 16 << 10)
        defer { chunk.deallocate() }
        var output: [UInt8] = []
        var hasProblem = false
        bytes.withUnsafeBytes { input in
            var source = UnsafeMutablePointer(mutating: input.baseAddress?.assumingMemoryBound(to: CChar.self))
            var left = gsize(input.count)
            var isFlushed = false
            while !isFlushed {
                var target = chunk.baseAddress
                var room = gsize(chunk.count)
                // A last call without input returns a letter that was held back for a possible accent.
                if left == 0 {
                    source = nil
                    isFlushed = true
                }
                let isInvalid = g_iconv(converter, &source, &left, &target, &room) == gsize.max && errno != E2BIG
                output += UnsafeRawBufferPointer(start: chunk.baseAddress, count: chunk.count - Int(room))
                guard isInvalid else { continue }
                output += "\u{FFFD}".utf8
                hasProblem = true
                if left > 0 {
                    source = source?.successor()
                    left -= 1
                }
            }
        }
        return Decoded(text: String(decoding: output, as: UTF8.self), hasProblem: hasProblem)
    }
}
