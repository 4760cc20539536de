import Foundation

/// A received mail, written again from what ``ParsedMail`` has read of it, to replace an original that must not be
/// stored. The same input gives the same bytes.
package struct RebuiltMail {
    private static let replacedFields: Set = ["subject", "thread-topic", "mime-version", "dkim-signature"]

    let original: [UInt8]
    let parsed: ParsedMail
    var subject: String
    var text: String
    var html: String?
    /// The contents that replace those of attachments, by position. Nil removes the attachment.
    var replacements: [Int: [UInt8]?] = [:]
    /// The attachments' names.
    var names: [String]
    /// What is left out because it could not be checked.
    var withheld: [WithheldPart] = []

    package init(_ original: [UInt8], _ parsed: ParsedMail) {
        self.original = original
        self.parsed = parsed
        subject = parsed.subject
        text = parsed.text
        html = parsed.html
        names = parsed.attachments.map(\.name)
    }

    package var isChanged: Bool {
        !replacements.isEmpty || !withheld.isEmpty || subject != parsed.subject || text != parsed.text
            || html != parsed.html
            || names != parsed.attachments.map(\.name)
    }

    package mutating func removeAttachment(at index: Int) { replacements[index] = .some(nil) }

    package var bytes: [UInt8] {
        var body = Self.leaf("text/plain; charset=utf-8", Array(text.utf8))
        var files: [(isInline: Bool, bytes: [UInt8])] = []
        for (index, part) in parsed.attachments.enumerated() {
            guard let content = replacements[index] ?? part.content() else { continue }
            files.append((part.isInline && html != nil, Self.file(part, named: names[index], content)))
        }
        if let html {
            let page = Self.leaf("text/html; charset=utf-8", Array(html.utf8))
            let inline = files.filter(\.isInline).map(\.bytes)
            body = multipart("alternative", [body, inline.isEmpty ? page : multipart("related", [page] + inline)])
        }
        let isReport = parsed.header("content-type")?.lowercased().hasPrefix("multipart/report") == true
        let parts = [body] + files.filter { !$0.isInline }.map(\.bytes)
        return header + multipart(isReport ? "report; report-type=delivery-status" : "mixed", parts)
    }

    private var header: [UInt8] {
        let source = MailSource(original)
        var header = Array(WithheldPart.fields(naming: withheld).utf8)
        var isKept = false
        var start = 0
        while start < source.headerEnd {
            let end = source.bytes.lineEnd(from: start)
            if !source.bytes.isContinuation(at: start) {
                let name = source.bytes.fieldName(at: start)
                isKept = name.map { !Self.replacedFields.contains($0) && !$0.hasPrefix("content-") } ?? false
            }
            if isKept { header += source.bytes[start..<end].filter { $0 != 10 && $0 != 13 } + [13, 10] }
            start = end
        }
        let scalars = Array(subject.unicodeScalars)
        let words = stride(from: 0, to: scalars.count, by: 11).map { start in
            let piece = String(String.UnicodeScalarView(scalars[start...].prefix(11)))
            return "=?utf-8?B?\(Data(piece.utf8).base64EncodedString())?="
        }
        return header + "Subject: \(words.joined(separator: "\r\n "))\r\nMIME-Version: 1.0\r\n".utf8
    }

    /// A sender cannot put the boundary into an attached mail, because it derives from the whole content.
    private func multipart(_ subtype: String, _ parts: [[UInt8]]) -> [UInt8] {
        let boundary = "=_\(subtype.prefix(3))_\(parsed.fingerprint.prefix(32))"
        var bytes = Array("Content-Type: multipart/\(subtype); boundary=\"\(boundary)\"\r\n\r\n".utf8)
        for part in parts { bytes += Array("--\(boundary)\r\n".utf8) + part + [13, 10] }
        return bytes + "--\(boundary)--\r\n".utf8
    }

    private static func file(_ part: MailAttachment, named name: String, _ content: [UInt8]) -> [UInt8] {
        let safe = CharacterSet(charactersIn: "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_")
        let name = String(name.suffix(200)).addingPercentEncoding(withAllowedCharacters: safe) ?? "file"
        var fields = "Content-Disposition: \(part.isInline ? "inline" : "attachment"); filename*=utf-8''\(name)\r\n"
        if let id = part.contentId { fields += "Content-ID: <\(id.singleLine)>\r\n" }
        // RFC 2046 allows no encoding for an attached message.
        guard part.contentType.hasPrefix("message/") else {
            return Array(fields.utf8) + leaf(part.contentType, content)
        }
        return Array("\(fields)Content-Type: \(part.contentType)\r\n\r\n".utf8) + content
    }

    private static func leaf(_ type: String, _ content: [UInt8]) -> [UInt8] {
        Array("Content-Type: \(type)\r\nContent-Transfer-Encoding: base64\r\n\r\n".utf8)
            + Data(content).base64EncodedData(options: .lineLength76Characters)
    }
}
