extension Schema {
    /// The same shape in JSON Schema 2020-12, as OpenAPI 3.1 uses it.
    ///
    /// A named schema becomes a `$ref`, so the document must list `namedSchemas` under `components/schemas`.
    package var openAPI: JSONValue {
        switch self {
        case .flag: ["type": "boolean"]
        case .time: ["type": "string", "format": "date-time"]
        case .anything: [:]
        case .named(let name, _): ["$ref": .text("#/components/schemas/\(name)")]
        case .integer(let range):
            ["type": "integer", "minimum": .integer(range.lowerBound), "maximum": .integer(range.upperBound)]
        case .number(let range, let step):
            .fields([
                "type": "number", "minimum": .number(range.lowerBound), "maximum": .number(range.upperBound),
                "multipleOf": step.map { .number($0) },
            ])
        case .text(let rule): rule.openAPI
        case .choice(let words, _): ["type": "string", "enum": .list(words.map { .text($0) })]
        case .list(let item, let count, let unique):
            .fields([
                "type": "array", "items": item.openAPI,
                "minItems": count.lowerBound > 0 ? .integer(Int64(count.lowerBound)) : nil,
                "maxItems": .integer(Int64(count.upperBound)), "uniqueItems": unique == "" ? true : nil,
            ])
        case .object(let fields): Self.openAPI(fields)
        case .map(let names, let schema, let maximum):
            [
                "type": "object", "propertyNames": names.openAPI, "additionalProperties": schema.openAPI,
                "maxProperties": .integer(Int64(maximum)),
            ]
        case .either(let schemas): ["anyOf": .list(schemas.map(\.openAPI))]
        }
    }

    private static func openAPI(_ fields: [Field]) -> JSONValue {
        let required = fields.filter(\.isRequired).map { JSONValue.text($0.name) }
        return .fields([
            "type": "object", "properties": .object(fields.compactMap(\.openAPI)),
            "required": required.isEmpty ? nil : .list(required), "additionalProperties": false,
        ])
    }
}

extension Schema.TextRule {
    var openAPI: JSONValue {
        if isIdentifier {
            return ["type": "string", "pattern": .text(Self.identifierPattern), "not": ["enum": [".", ".."]]]
        }
        return .fields([
            "type": "string", "minLength": .integer(Int64(length.lowerBound)),
            "maxLength": .integer(Int64(length.upperBound)), "pattern": pattern.map { .text($0) },
        ])
    }
}

extension Schema.Field {
    /// Nil for fields of later versions that have no neutral value.
    package var openAPI: JSONValue.Member? {
        switch support {
        case .later(let neutral):
            guard !neutral.isEmpty else { return nil }
            return .init(name, ["enum": .list(neutral), "description": "Other values are not yet supported."])
        case .full:
            guard case .object(var members) = isRequired ? schema.openAPI : schema.openAPI.orNull else { return nil }
            if let note { members.append(.init("description", .text(note))) }
            if let standard { members.append(.init("default", standard)) }
            return .init(name, .object(members))
        }
    }
}

extension String {
    /// Whether the whole text matches a pattern of the OpenAPI document. The pattern is compiled each time.
    package func fits(pattern: String) -> Bool {
        (try? Regex(pattern).matchingSemantics(.unicodeScalar).wholeMatch(in: self)) != nil
    }
}

extension JSONValue {
    /// This schema extended to accept null, which stands for absence.
    fileprivate var orNull: JSONValue {
        if self["$ref"] != nil { return ["anyOf": [self, ["type": "null"]]] }
        guard case .object(let members) = self else { return self }
        return .object(
            members.map { member in
                switch (member.name, member.value) {
                case ("type", .text(let type)): .init("type", .list([.text(type), "null"]))
                case ("enum", .list(let words)): .init("enum", .list(words + [.null]))
                case ("anyOf", .list(let schemas)): .init("anyOf", .list(schemas + [["type": "null"]]))
                default: member
                }
            })
    }
}
