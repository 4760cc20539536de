import Foundation
import JSONDocuments

/// A template's text during rendering. It follows the syntax of the literal parts to escape each value in context.
struct TemplateOutput {
    private enum Context {
        case text, header
        case origin, path, query
        case jsonValue, jsonString, jsonEscape
    }

    private var context: Context
    private var output = ""
    /// The current segment of a URL's path, and the position of a placeholder in it.
    private var segment: (text: String, placeholder: SourcePosition?) = ("", nil)
    private var slashes = 0

    init(_ destination: TextTemplate.Destination) {
        switch destination {
        case .text: context = .text
        case .header: context = .header
        case .url: context = .origin
        case .json: context = .jsonValue
        }
    }

    mutating func append(literal: String) throws(ExpressionError) {
        if context == .header { try requireHeaderText(literal, at: SourcePosition()) }
        for scalar in literal.unicodeScalars {
            switch (context, scalar) {
            case (.jsonValue, "\""), (.jsonEscape, _): context = .jsonString
            case (.jsonString, "\""): context = .jsonValue
            case (.jsonString, "\\"): context = .jsonEscape
            case (.origin, "/"), (.path, "/"):
                slashes += 1
                // The slashes of "scheme://" or a leading "//" start the host, and not the path.
                let startsHost = (slashes == 1 && output.hasSuffix(":")) || (slashes == 2 && output.hasSuffix("/"))
                try endSegment()
                context = startsHost ? .origin : .path
            case (.origin, "?"), (.origin, "#"), (.path, "?"), (.path, "#"):
                try endSegment()
                context = .query
            case (.path, _): segment.text.unicodeScalars.append(scalar)
            default: break
            }
            output.unicodeScalars.append(scalar)
        }
    }

    mutating func append(_ value: JSONValue, at position: SourcePosition) throws(ExpressionError) {
        var text = TextTemplate.text(of: value)
        switch context {
        case .text: break
        case .header: try requireHeaderText(text, at: position)
        case .origin: throw ExpressionError("a URL can have values only in its path and query", at: position)
        case .query: text = Self.percentEncoded(text)
        case .path:
            text = Self.percentEncoded(text)
            segment.text += text
            segment.placeholder = position
        case .jsonValue: text = String(decoding: value.encoded, as: UTF8.self)
        case .jsonString: text = String(decoding: JSONValue.text(text).encoded.dropFirst().dropLast(), as: UTF8.self)
        case .jsonEscape: throw ExpressionError("a value cannot follow a backslash in JSON", at: position)
        }
        do { try ExpressionLimits.require(bytes: output.utf8.count + text.utf8.count) } catch {
            throw ExpressionError(error.message, at: position)
        }
        output += text
    }

    mutating func finish() throws(ExpressionError) -> String {
        try endSegment()
        // The parser's message is left out, because it can quote a value.
        if [.jsonValue, .jsonString, .jsonEscape].contains(context), (try? JSONParser.parse(Array(output.utf8))) == nil
        {
            throw ExpressionError("the template does not produce valid JSON", at: SourcePosition())
        }
        return output
    }

    /// Refuses a segment that would address another resource. Percent-encoding does not protect dots.
    private mutating func endSegment() throws(ExpressionError) {
        if let position = segment.placeholder, ["", ".", ".."].contains(segment.text.removingPercentEncoding) {
            throw ExpressionError("a value in a URL's path cannot be empty, '.' or '..'", at: position)
        }
        segment = ("", nil)
    }

    private func requireHeaderText(_ text: String, at position: SourcePosition) throws(ExpressionError) {
        if text.unicodeScalars.contains(where: { $0 != "\t" && $0.properties.generalCategory == .control }) {
            throw ExpressionError("a header cannot contain a line break or another control character", at: position)
        }
    }

    /// Encodes everything but the unreserved characters of RFC 3986.
    private static func percentEncoded(_ text: String) -> String {
        text.utf8.reduce(into: "") { encoded, byte in
            if Unicode.Scalar(byte).isWordCharacter || "-.~".utf8.contains(byte) {
                encoded.unicodeScalars.append(Unicode.Scalar(byte))
            } else {
                encoded += (byte < 16 ? "%0" : "%") + String(byte, radix: 16, uppercase: true)
            }
        }
    }
}
