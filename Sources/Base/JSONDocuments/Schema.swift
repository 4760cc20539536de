/// The shape of a JSON value. It both validates input and generates the OpenAPI document, so that the two cannot
/// differ.
package indirect enum Schema: Sendable, Equatable {
    case flag
    case integer(ClosedRange<Int64>)
    /// - `step`: the value is a multiple of it.
    case number(ClosedRange<Double>, step: Double?)
    case text(TextRule)
    /// One of a set of strings. Those in `later` are known but not supported by this version.
    case choice([String], later: [String])
    /// - `unique`: the member (or, when empty, the item itself) that no two items share.
    case list(Schema, ClosedRange<Int>, unique: String?)
    case object([Field])
    /// An object with free names.
    case map(TextRule, Schema, maximum: Int)
    case either([Schema])
    /// An RFC 3339 time. The format is only documented here, not validated.
    case time
    case anything
    /// A schema with a public name. It checks the same values, and OpenAPI refers to it as a component.
    case named(String, Schema)

    /// The constraints on a text.
    package struct TextRule: Sendable, Equatable {
        package var length: ClosedRange<Int>
        package var isIdentifier = false
        /// A regular expression for the further rules that the text's reader applies. It is only documented here, not
        /// validated.
        package var pattern: String?

        /// 1 to 64 characters of letters, digits, dot, underscore and hyphen.
        package static let identifier = TextRule(length: 1...64, isIdentifier: true)
        /// Any text of this many characters.
        package static func free(_ length: ClosedRange<Int>, _ pattern: String? = nil) -> TextRule {
            TextRule(length: length, pattern: pattern)
        }

        package static let identifierPattern = "^[A-Za-z0-9._-]{1,64}$"
    }

    /// A member of an object.
    package struct Field: Sendable, Equatable {
        package enum Support: Sendable, Equatable {
            case full
            /// Part of the API, but not of this version: only these values, which change nothing, are accepted.
            case later(neutral: [JSONValue])
        }

        package let name: String
        package let schema: Schema
        package let isRequired: Bool
        package let standard: JSONValue?
        package let support: Support
        package let note: String?

        package static func required(_ name: String, _ schema: Schema, _ note: String? = nil) -> Field {
            Field(name: name, schema: schema, isRequired: true, standard: nil, support: .full, note: note)
        }

        package static func optional(
            _ name: String, _ schema: Schema, standard: JSONValue? = nil, _ note: String? = nil
        ) -> Field {
            Field(name: name, schema: schema, isRequired: false, standard: standard, support: .full, note: note)
        }

        package static func later(_ name: String, neutral: JSONValue...) -> Field {
            Field(
                name: name, schema: .anything, isRequired: false, standard: nil, support: .later(neutral: neutral),
                note: nil)
        }
    }

    /// An identifier of the configuration.
    package static let identifier = Schema.text(.identifier)

    package static func text(_ length: ClosedRange<Int>, _ pattern: String? = nil) -> Schema {
        .text(.free(length, pattern))
    }
    package static func choice(_ words: [String]) -> Schema { .choice(words, later: []) }
    package static func list(_ item: Schema) -> Schema { .list(item, 0...10_000, unique: nil) }
}
