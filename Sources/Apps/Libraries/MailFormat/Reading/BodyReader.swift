import CGMime
import Foundation
import HTMLText

/// Sorts the parts of GMime's tree into the body and the attachments.
struct BodyReader {
    /// A stretch of the body, in one or both forms.
    struct Section {
        var plain: String?
        var html: String?
    }

    private typealias Entity = UnsafeMutablePointer<GMimeObject>

    private static let depthLimit = 100
    private static let attachmentLimit = 1_000
    private static let extensions = ["text/plain": "txt", "text/calendar": "ics", "message/rfc822": "eml"]

    private(set) var header = MailHeader()
    private(set) var attachments: [MailAttachment] = []
    private(set) var hasCharsetProblem = false
    private(set) var isIncomplete = false
    /// The encoded bytes that may still be read as the body. HTML can contain images.
    private var remaining = ["text/plain": 1 << 20, "text/html": 4 << 20]
    private var remainingRepairs = 2
    private var remainingSignatures = 3
    private var hasBody = false

    /// - Parameter limitsBody: false only where a child process bounds the memory and the time.
    init(limitsBody: Bool) {
        if !limitsBody { remaining = remaining.mapValues { _ in .max } }
    }

    mutating func read(_ bytes: [UInt8], depth: Int = 0) -> [Section] {
        let length = ParserBudget.affordableLength(of: bytes)
        if length < bytes.count { isIncomplete = true }
        guard length > 0 else { return [] }
        return bytes.withUnsafeBytes { memory in
            let stream = borrowing_stream(memory.baseAddress, length)
            defer { g_object_unref(stream) }
            let parser = g_mime_parser_new_with_stream(stream)
            defer { g_object_unref(parser) }
            guard let root = g_mime_parser_construct_part(parser, nil) else { return unstructured(bytes) }
            defer { g_object_unref(root) }
            if depth == 0 { header = MailHeader(of: root) }
            let found = sections(of: root, in: bytes, depth: depth)
            let isEmpty = attachments.isEmpty && found.allSatisfy { $0.plain == nil && $0.html == nil }
            return isEmpty && as_multipart(root) != nil ? salvage(bytes) : found
        }
    }

    /// Replaces each `winmail.dat` that can be read by its files, and adds its body unless the mail has that already.
    /// - Returns: the number of files that it has tried, up to `limit`.
    mutating func unpackTNEF(into sections: inout [Section], limit: Int) -> Int {
        let packed = attachments.indices.filter { attachments[$0].mayBeTNEF }.prefix(limit)
        for index in packed.reversed() {
            let known = sections.compactMap { $0.plain ?? $0.html.flatMap { HTMLText.text(of: $0) } }
            guard let tnef = TNEF(attachments[index].content(), fileLimit: Self.attachmentLimit - attachments.count),
                !(tnef.lacksProperties && known.isEmpty)
            else { continue }
            attachments.replaceSubrange(index...index, with: tnef.attachments)
            let body = Section(plain: limited(tnef.text, as: "text/plain"), html: limited(tnef.html, as: "text/html"))
            guard let text = body.plain ?? body.html.flatMap({ HTMLText.text(of: $0) }) else { continue }
            // The mail's own text can be only a gateway's notice.
            if known.isEmpty || !RemainingText(known).has(String(text.trimmed.prefix { !$0.isNewline }.prefix(40))) {
                sections.append(body)
            }
        }
        return packed.count
    }

    private mutating func limited(_ text: String?, as type: String) -> String? {
        guard let text else { return nil }
        let limit = remaining[type] ?? 0
        remaining[type] = max(0, limit - text.utf8.count)
        if text.utf8.count > limit { isIncomplete = true }
        return String(decoding: text.utf8.prefix(limit), as: UTF8.self)
    }

    private mutating func sections(of entity: Entity, in bytes: [UInt8], depth: Int) -> [Section] {
        guard depth < Self.depthLimit, attachments.count < Self.attachmentLimit else {
            isIncomplete = true
            return []
        }
        let declared = g_mime_content_type_get_mime_type(g_mime_object_get_content_type(entity))
        let type = GMimeLibrary.take(declared)?.lowercased() ?? "text/plain"
        guard let multipart = as_multipart(entity) else {
            return leaf(entity, declaredAs: type, in: bytes, depth: depth)
        }
        let count = g_mime_multipart_get_count(multipart)
        guard count > 0 else { return repair(multipart, type: type, depth: depth) }
        let children = (0..<count).map {
            sections(of: g_mime_multipart_get_part(multipart, $0), in: bytes, depth: depth + 1)
        }
        guard type == "multipart/alternative" else { return children.flatMap { $0 } }
        let plain = children.map { $0.compactMap(\.plain) }.first { !$0.isEmpty }?.joined(separator: "\n\n")
        return [Section(plain: plain, html: children.compactMap(Self.html).last)]
    }

    /// Joins the sections as HTML, if any of them has that form.
    static func html(of sections: [Section]) -> String? {
        guard sections.contains(where: { $0.html != nil }) else { return nil }
        return sections.compactMap { section in
            section.html
                ?? section.plain.map { "<pre>\($0.replacing("&", with: "&amp;").replacing("<", with: "&lt;"))</pre>" }
        }.joined(separator: "\n")
    }

    /// Reads a multipart whose boundary is missing or never occurs, with the boundary that its content seems to use.
    private mutating func repair(
        _ multipart: UnsafeMutablePointer<GMimeMultipart>, type: String, depth: Int
    ) -> [Section] {
        guard let prologue = g_mime_multipart_get_prologue(multipart) else { return [] }
        var content = Array(UnsafeRawBufferPointer(start: prologue, count: strlen(prologue)))
        g_mime_multipart_set_prologue(multipart, nil)
        var start = 0
        while start < content.count, remainingRepairs > 0 {
            let end = content.lineEnd(from: start)
            if content.has("--", at: start), content.has("content-", at: end), end - start < 200 {
                remainingRepairs -= 1
                let boundary = String(decoding: content[start + 2..<end], as: UTF8.self).trimmed
                content.replaceSubrange(..<start, with: "Content-Type: \(type); boundary=\"\(boundary)\"\n\n".utf8)
                return read(content, depth: depth + 1)
            }
            start = end
        }
        return unstructured(content)
    }

    /// Returns the text that GMime has taken for a preamble or for invalid fields, in a mail that has no other content.
    private mutating func salvage(_ bytes: [UInt8]) -> [Section] {
        let body = unstructured(bytes).first?.plain?.lines.drop { !$0.isEmpty } ?? []
        let lines = body.filter { line in
            let start = line.trimmed.lowercased()
            return !["--", "content-", "charset=", "boundary=", "this is a multi"].contains(where: start.hasPrefix)
        }
        return [Section(plain: lines.joined(separator: "\n"))]
    }

    private mutating func unstructured(_ bytes: [UInt8]) -> [Section] {
        let part = MailAttachment(
            name: "", contentType: "text/plain", contentId: nil, encoded: bytes[...],
            encoding: GMIME_CONTENT_ENCODING_DEFAULT)
        return text(of: part, charset: nil).map { [Section(plain: $0)] } ?? []
    }

    private mutating func leaf(
        _ entity: Entity, declaredAs declared: String, in bytes: [UInt8], depth: Int
    ) -> [Section] {
        func string(_ text: UnsafePointer<CChar>?) -> String? { text.map { String(cString: $0) } }
        func parameter(_ name: String) -> String? { string(g_mime_object_get_content_type_parameter(entity, name)) }
        var name =
            fileName(of: entity, "filename", in: "Content-Disposition")
            ?? fileName(of: entity, "name", in: "Content-Type")
        // GMime takes a malformed type for binary data, where RFC 2045 says plain text.
        let isMalformed = string(g_mime_object_get_header(entity, "Content-Type"))?.contains("/") == false
        let type = isMalformed && name == nil ? "text/plain" : declared
        var encoded = ArraySlice<UInt8>()
        var encoding = GMIME_CONTENT_ENCODING_DEFAULT
        if let part = as_part(entity), let content = g_mime_part_get_content(part),
            let stream = g_mime_data_wrapper_get_stream(content)?.pointee
        {
            encoded = bytes.prefix(max(0, Int(stream.bound_end))).dropFirst(Int(stream.bound_start))
            encoding = g_mime_data_wrapper_get_encoding(content)
        } else if let part = as_message_part(entity), let message = g_mime_message_part_get_message(part) {
            encoded = Self.serialized(as_object(message))[...]
            let subject = rawValue("Subject", of: as_object(message)).map(EncodedWords.decode)
            name = name ?? subject.map { "\($0.prefix(100).replacing("/", with: "-")).eml" }
        }
        let suffix = Self.extensions[type] ?? String(type.drop { $0 != "/" }.dropFirst())
        let part = MailAttachment(
            name: name?.singleLine ?? "attachment.\(suffix)", contentType: type,
            contentId: string(g_mime_object_get_content_id(entity)), encoded: encoded, encoding: encoding)
        if let signed = signedSections(in: part, isNamed: name != nil, depth: depth) { return signed }
        var isAttached = string(g_mime_object_get_disposition(entity))?.lowercased() == "attachment"
        // Exchange makes such a file of each text that follows a file, as in mail from Apple's programs.
        if remaining[type] != nil, name?.wholeMatch(of: /ATT\d{5}\.(?:txt|html?)/) != nil {
            name = nil
            isAttached = false
        }
        // Some gateways give the body a file name.
        let isBody = !isAttached && remaining[type] != nil && (name == nil || !hasBody)
        if !isBody || name != nil { attachments.append(part) }
        guard isBody else { return [] }
        hasBody = true
        header.charset = header.charset ?? parameter("charset")
        guard let text = text(of: part, charset: parameter("charset")) else { return [] }
        guard type == "text/plain" else { return [Section(html: text)] }
        guard parameter("format")?.lowercased() == "flowed" else { return [Section(plain: text)] }
        return [Section(plain: FlowedText.unwrap(text, deletesSpace: parameter("delsp")?.lowercased() == "yes"))]
    }

    /// Reads the mail inside `smime.p7m`. A signed document has another name, and stays a file.
    private mutating func signedSections(in part: MailAttachment, isNamed: Bool, depth: Int) -> [Section]? {
        guard isNamed ? part.name.lowercased() == "smime.p7m" : part.contentType.hasSuffix("pkcs7-mime"),
            remainingSignatures > 0, let content = SignedData.part(in: part.content())
        else { return nil }
        remainingSignatures -= 1
        return read(content, depth: depth + 1)
    }

    private func rawValue(_ field: String, of entity: Entity) -> String? {
        guard let found = g_mime_header_list_get_header(g_mime_object_get_header_list(entity), field),
            let raw = g_mime_header_get_raw_value(found)
        else { return nil }
        return header.decode(Array(UnsafeRawBufferPointer(start: raw, count: strlen(raw))))
    }

    /// Parses the parameters again, because GMime has read them without ``EncodedWords/repaired(_:)``.
    private func fileName(of entity: Entity, _ parameter: String, in field: String) -> String? {
        guard let value = rawValue(field, of: entity)?.drop(while: { $0 != ";" }).dropFirst(),
            let list = g_mime_param_list_parse(nil, EncodedWords.repaired(String(value)))
        else { return nil }
        defer { g_object_unref(list) }
        let name = g_mime_param_list_get_parameter(list, parameter).flatMap(g_mime_param_get_value).map {
            String(cString: $0)
        }
        return name == "" ? nil : name
    }

    /// Returns nil for blank text.
    private mutating func text(of part: MailAttachment, charset: String?) -> String? {
        let limit = remaining[part.contentType] ?? 0
        remaining[part.contentType] = max(0, limit - part.encodedSize)
        if part.encodedSize > limit { isIncomplete = true }
        // Some gateways decode a body and leave its header as it was. Base64 has no spaces between its digits.
        let firstLine = part.encoded.prefix(200).drop { $0 <= 32 }.prefix { $0 != 10 && $0 != 13 }.split(separator: 32)
        let isDecoded =
            part.encoding == GMIME_CONTENT_ENCODING_BASE64
            && firstLine.dropLast().contains { $0.count % 4 != 0 && $0.count < 16 }
        let content = isDecoded ? Array(part.encoded.prefix(limit)) : part.content(limit: limit)
        let label = charset ?? (part.contentType == "text/html" ? HTMLText.declaredCharset(in: content) : nil)
        let decoded = Charset.decode(content, as: label)
        if decoded.hasProblem { hasCharsetProblem = true }
        return decoded.text.allSatisfy(\.isWhitespace) ? nil : decoded.text
    }

    /// Measures first, so that a large attached message is in memory only once more.
    private static func serialized(_ entity: Entity) -> [UInt8] {
        let counter = g_mime_stream_null_new()
        defer { g_object_unref(counter) }
        g_mime_object_write_to_stream(entity, nil, counter)
        let size = Int(g_mime_stream_tell(counter))
        return [UInt8](unsafeUninitializedCapacity: size) { buffer, count in
            let stream = borrowing_stream(buffer.baseAddress, size)
            defer { g_object_unref(stream) }
            g_mime_object_write_to_stream(entity, nil, stream)
            count = Int(g_mime_stream_tell(stream))
        }
    }
}
