internal import JSONDocuments
import Primitives
import Routing
import RuleDocuments

/// Converts attribute values between JSON and the text that items store.
extension AttributeDefinition {
    static let lengthLimit = 4_096
    /// The largest integer that JavaScript clients read exactly.
    private static let integerLimit: UInt64 = (1 << 53) - 1

    /// Returns the text to store, or nil if the value does not have this type.
    func stored(_ value: JSONValue) -> String? {
        guard let text = value.attributeText else { return nil }
        let isValid: Bool
        switch kind {
        case .text: isValid = value.text != nil
        case .integer: isValid = (value.integer?.magnitude ?? .max) <= Self.integerLimit
        case .number: isValid = value.number != nil
        case .boolean: isValid = value.flag != nil
        case .date: isValid = text.utf8.count == 10 && Timestamp.instant("\(text)T00:00Z") != nil
        case .dateTime: return Timestamp.instant(text).map { Timestamp.text($0) }
        case .choice: isValid = choices.contains(text)
        case .url: isValid = text.webAuthority != nil
        }
        return isValid ? text : nil
    }

    /// Returns a stored value with its JSON type. One that was stored under an earlier type may remain text.
    func value(_ stored: String) -> JSONValue {
        if kind == .boolean, let flag = Bool(stored) { return .flag(flag) }
        if kind == .integer || kind == .number, let integer = Int64(stored) { return .integer(integer) }
        if kind == .number, let number = Double(stored), number.isFinite { return .number(number) }
        return .text(stored)
    }

    /// The problem detail for a value that ``stored(_:)`` refuses.
    var expectation: String {
        switch kind {
        case .text: "must be text of at most \(Self.lengthLimit) characters"
        case .integer: "must be a whole number between -\(Self.integerLimit) and \(Self.integerLimit)"
        case .number: "must be a number"
        case .boolean: "must be true or false"
        case .date: "must be a date, as 2026-01-31"
        case .dateTime: Timestamp.expectation
        case .choice: "must be one of: \(choices.prefix(20).joined(separator: ", "))\(choices.count > 20 ? ", …" : "")"
        case .url: "must be a URL that starts with http:// or https://"
        }
    }
}

extension JSONValue {
    /// The text of a scalar that is short enough for an attribute.
    var attributeText: String? {
        if let text { return text.unicodeScalars.count <= AttributeDefinition.lengthLimit ? text : nil }
        return integer?.description ?? number?.description ?? flag?.description
    }
}

extension String {
    /// The user, host and port of an HTTP or HTTPS URL; nil for any other text.
    var webAuthority: Substring? {
        guard let scheme = ["http://", "https://"].first(where: prefix(8).lowercased().hasPrefix),
            utf8.allSatisfy({ $0 > 0x20 && $0 != 0x7F })
        else { return nil }
        let authority = dropFirst(scheme.count).prefix { !"/?#\\".contains($0) }
        return authority.isEmpty ? nil : authority
    }
}

extension JSONCodec<String> {
    /// Reads any scalar as its text.
    static var attributeValue: Self {
        let schema = Schema.either([
            .text(0...AttributeDefinition.lengthLimit), .number(-1e16...1e16, step: nil), .flag,
        ])
        return Self(schema, read: { $0.attributeText }, write: { .text($0) })
    }
}

extension JSONField<AttributeDefinition> {
    static var attributeDefault: Self {
        Self(
            .optional("default", JSONCodec<String>.attributeValue.schema, "The value for a new item that has none."),
            read: { definition, json, pointer, problems in
                definition.defaultValue = definition.stored(json)
                if definition.defaultValue == nil { problems.append(FieldProblem(pointer, definition.expectation)) }
            }, write: { $0.defaultValue.map($0.value) })
    }
}
