import Foundation

/// The bytes of a mail, repaired where GMime would lose content. A well-formed mail is not copied.
struct MailSource {
    private static let standardFields = [
        "from", "to", "cc", "subject", "date", "message-id", "received", "mime-version", "references", "reply-to",
    ]

    private(set) var bytes: [UInt8]
    /// The offset of the empty line after the header.
    private(set) var headerEnd = 0

    init(_ original: [UInt8]) {
        bytes = original
        if Charset.hasUTF16Mark(bytes) { bytes = Array(Charset.decode(bytes, as: nil).text.utf8) }
        if bytes.offset(of: "\n", from: 0) == nil { bytes = bytes.map { $0 == 13 ? 10 : $0 } }
        var start = bytes.starts(with: Charset.utf8Mark) ? Charset.utf8Mark.count : 0
        while start < bytes.count, bytes[start] <= 32 { start += 1 }
        if start > 0 { bytes.removeFirst(start) }
        if !bytes.isEmpty { delimitHeader() }
    }

    /// Removes lines before the header, such as that of an mbox, and adds the empty line after it if that is missing.
    private mutating func delimitHeader() {
        var (firstField, strayText): (Int?, Int?)
        var isBase64 = false
        while headerEnd < bytes.count, !bytes.isEmptyLine(at: headerEnd) {
            if bytes.has("--", at: headerEnd) {
                strayText = strayText ?? headerEnd
                break
            } else if let name = bytes.fieldName(at: headerEnd) {
                firstField = firstField ?? headerEnd
                isBase64 = isBase64 || bytes.has("content-transfer-encoding: base64", at: headerEnd)
                if Self.standardFields.contains(name) || name.hasPrefix("content-") || name.hasPrefix("x-") {
                    strayText = nil
                }
            } else if !bytes.isContinuation(at: headerEnd) {
                strayText = strayText ?? headerEnd
            }
            headerEnd = bytes.lineEnd(from: headerEnd)
        }
        // The rest of a badly folded field would garble a body in Base64.
        if let strayText, !isBase64 || headerEnd == bytes.count {
            bytes.insert(10, at: strayText)
            headerEnd = strayText
        } else if headerEnd == bytes.count {
            bytes += [10, 10]
        }
        if let firstField, firstField > 0, firstField < headerEnd {
            bytes.removeFirst(firstField)
            headerEnd -= firstField
        }
    }
}
