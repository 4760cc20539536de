package import JSONDocuments

/// The value of a work item's attribute. Dates and times are text.
public enum CaseValue: Codable, Sendable, Equatable {
    case text(String)
    case number(Double)
    case flag(Bool)
    case list([CaseValue])
    /// Removes the attribute in a change.
    case null

    public init(from decoder: any Decoder) throws {
        let value = try decoder.singleValueContainer()
        if value.decodeNil() {
            self = .null
        } else if let text = try? value.decode(String.self) {
            self = .text(text)
        } else if let flag = try? value.decode(Bool.self) {
            self = .flag(flag)
        } else if let number = try? value.decode(Double.self) {
            self = .number(number)
        } else {
            self = .list(try value.decode([CaseValue].self))
        }
    }

    public func encode(to encoder: any Encoder) throws {
        var value = encoder.singleValueContainer()
        switch self {
        case .text(let text): try value.encode(text)
        case .number(let number): try value.encode(number)
        case .flag(let flag): try value.encode(flag)
        case .list(let items): try value.encode(items)
        case .null: try value.encodeNil()
        }
    }

    /// Returns nil if the value is or contains an object.
    package init?(_ json: JSONValue) {
        guard let value = try? TandemJSON.decode(CaseValue.self, from: json.encoded) else { return nil }
        self = value
    }

    package var json: JSONValue {
        switch self {
        case .text(let text): .text(text)
        case .number(let number): Int64(exactly: number).map(JSONValue.integer) ?? .number(number)
        case .flag(let flag): .flag(flag)
        case .list(let items): .list(items.map(\.json))
        case .null: .null
        }
    }
}
