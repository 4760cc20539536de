import Foundation
import HTMLText

extension [UInt8] {
    /// Returns the offset after the line that contains this offset.
    func lineEnd(from offset: Int) -> Int { (self.offset(of: "\n", from: offset) ?? count - 1) + 1 }

    func isEmptyLine(at offset: Int) -> Bool { self[offset] == 10 || (self[offset] == 13 && has("\r\n", at: offset)) }

    func isContinuation(at offset: Int) -> Bool { self[offset] == 32 || self[offset] == 9 }

    /// Returns the name, in lower case, of the header field that starts at this offset.
    func fieldName(at offset: Int) -> String? {
        var end = offset
        while end < count, self[end] > 32, self[end] < 127, self[end] != 58 { end += 1 }
        var colon = end
        while colon < count, isContinuation(at: colon) { colon += 1 }
        guard end > offset, has(":", at: colon) else { return nil }
        return String(decoding: self[offset..<end], as: UTF8.self).lowercased()
    }
}

extension StringProtocol {
    var trimmed: String { trimmingCharacters(in: .whitespacesAndNewlines) }

    /// The text with one space for each run of white space and control characters.
    var singleLine: String {
        String(decoding: Array(Array(utf8).split { $0 <= 32 || $0 == 127 }.joined(separator: [32])), as: UTF8.self)
    }

    /// The lines, which end with LF or CRLF.
    var lines: [String] {
        let bytes = Array(utf8)
        var lines: [String] = []
        var start = 0
        while start <= bytes.count {
            let feed = bytes.offset(of: "\n", from: start) ?? bytes.count
            var end = feed
            while end > start, bytes[end - 1] == 13 { end -= 1 }
            lines.append(String(decoding: bytes[start..<end], as: UTF8.self))
            start = feed + 1
        }
        return lines
    }
}
