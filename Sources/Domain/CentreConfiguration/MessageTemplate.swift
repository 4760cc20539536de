public import Primitives
import Tables

/// A text for a customer with placeholders for profile data, as in `Dear {{name|customer}}`.
///
/// The text after `|` is the fallback for an unknown value. Inserted values are escaped, so they cannot start a new
/// line or, in HTML, a tag.
public struct MessageTemplate: Sendable, Equatable, WireValue {
    public enum Format: String, Sendable, CaseIterable {
        case text, html
    }

    /// A mistake in a template, described for its author.
    public struct Failure: Error, Equatable {
        public let detail: String
    }

    private enum Field: Equatable {
        case name, segment, queue
        case attribute(String)

        init?(_ text: Substring) {
            switch text {
            case "name": self = .name
            case "segment": self = .segment
            case "queue": self = .queue
            default:
                guard text.hasPrefix("attributes."), text.count > 11 else { return nil }
                self = .attribute(String(text.dropFirst(11)))
            }
        }
    }

    private enum Part {
        case text(Substring)
        case field(Field, otherwise: Substring)
    }

    public static let longest = 4_096
    /// Limits for one inserted value and for all together, because a name can be arbitrarily long. Values beyond the
    /// total are omitted.
    private static let (longestValue, longestValues) = (500, 32_768)

    public let source: String
    public var format: Format

    public init(_ source: String, _ format: Format = .text) throws(Failure) {
        self.source = source
        self.format = format
        _ = try parts()
    }

    private func parts() throws(Failure) -> [Part] {
        var parts: [Part] = []
        var rest = source[...]
        while let open = rest.firstRange(of: "{{") {
            parts.append(.text(rest[..<open.lowerBound]))
            guard let close = rest[open.upperBound...].firstRange(of: "}}") else {
                throw Failure(detail: "has {{ without }}")
            }
            let inside = rest[open.upperBound..<close.lowerBound]
            let sides = inside.split(separator: "|", maxSplits: 1, omittingEmptySubsequences: false)
            guard let field = Field(sides[0]) else {
                throw Failure(
                    detail: "knows no {{\(sides[0].prefix(64))}}: write name, segment, queue or attributes.NAME")
            }
            parts.append(.field(field, otherwise: sides.count > 1 ? sides[1] : ""))
            rest = rest[close.upperBound...]
        }
        return parts + [.text(rest)]
    }

    func text(for profile: CustomerProfile?, in queue: QueueID) -> String {
        var remaining = Self.longestValues
        // The template was validated before it was stored.
        return ((try? parts()) ?? []).reduce(into: "") { text, part in
            switch part {
            case .text(let own): text += own
            case .field(let field, let otherwise):
                let value = value(of: field, profile, queue).map { escaped($0.prefix(Self.longestValue)) }
                remaining -= value?.unicodeScalars.count ?? 0
                text += value.map { remaining >= 0 ? $0 : "" } ?? String(otherwise)
            }
        }
    }

    private func value(of field: Field, _ profile: CustomerProfile?, _ queue: QueueID) -> String? {
        switch field {
        case .name:
            PersonName.full(name: profile?.name.map { String($0.prefix(Self.longestValue)) }, first: nil, last: nil)
        case .segment: profile?.segment
        case .queue: queue.key
        case .attribute(let name): profile?.attributes.first { $0.name == name }?.value
        }
    }

    private func escaped(_ value: Substring) -> String {
        value.unicodeScalars.reduce(into: "") { text, scalar in
            switch (scalar, format) {
            case (_, _) where scalar.properties.generalCategory == .control: text += " "
            case ("&", .html): text += "&amp;"
            case ("<", .html): text += "&lt;"
            case (">", .html): text += "&gt;"
            case ("\"", .html): text += "&quot;"
            case ("'", .html): text += "&#39;"
            default: text.unicodeScalars.append(scalar)
            }
        }
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(source)
        writer.write(format == .html)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        let source = try reader.readString()
        let format = try reader.readFlag() ? Format.html : .text
        guard let read = try? Self(source, format) else { throw .unknownTag("message template", source.utf8.count) }
        self = read
    }
}
