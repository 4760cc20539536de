import Expressions
import JSONDocuments

/// The facts that the checks need about a document to which a flow refers.
package struct FlowTarget: Sendable {
    /// An input or output.
    package struct Field: Sendable {
        let name: String
        /// `string`, `integer`, `number`, `boolean`, `list` or `object`. Any other type is not checked.
        let type: String
        let isRequired: Bool
        let isSensitive: Bool
        /// The allowed texts, if they are limited.
        let values: [String]?

        package init(
            _ name: String, type: String = "", isRequired: Bool = false, isSensitive: Bool = false,
            values: [String]? = nil
        ) {
            self.name = name
            self.type = type
            self.values = values
            self.isRequired = isRequired
            self.isSensitive = isSensitive
        }

        /// The computed values that fit. Tables and actions convert texts themselves.
        var expectation: StepField.Expectation? {
            switch type {
            case "string": .text
            case "integer", "number": .number
            case "boolean": .init(type: .bool.or(.string), words: "true or false")
            case "list": .list
            case "object": .init(type: .map(of: .dynamic), words: "an object")
            default: nil
            }
        }

        /// Returns why a constant does not fit. Tables and actions convert texts such as `12` themselves.
        func problem(with value: JSONValue) -> String? {
            if let values, !values.contains(value.text ?? "") {
                return "must be one of \(values.joined(separator: ", "))"
            }
            let converted = value.text.flatMap { try? JSONParser.parse(Array($0.utf8)) } ?? value
            switch type {
            case "string" where value.text == nil: return "must be a text; put it in quotes"
            case "integer" where converted.integer == nil: return "must be a whole number"
            case "number" where converted.number == nil: return "must be a number"
            case "boolean" where converted.flag == nil: return "must be true or false"
            case "list" where converted.list == nil: return "must be a list"
            case "object" where converted.members == nil: return "must be an object"
            default: return nil
            }
        }
    }

    package let division: String?
    /// Whether the version that the flow names is published.
    package var isPublished = true
    /// Nil if they are not known.
    package var inputs: [Field]?
    package var outputs: [Field]?
    /// For a bot, the ids of its intents.
    package var intents: [String]?
    /// For a bot, whether it sends messages to another engine or to a language model.
    package var isExternal = false
    /// For a queue, the level of each skill by member.
    package var members: [String: [String: Double]]?
    package var waitsForLastAgent = true
    /// For a skill.
    package var isLanguage: Bool?

    package init(division: String?) { self.division = division }

    package init(_ flow: Flow) {
        division = flow.division
        inputs = flow.inputs.map { Field($0) }
        outputs = flow.steps.flatMap { $0.fields.entries(at: "outputs") }.map { Field($0.name) }
    }
}
