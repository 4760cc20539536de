import Expressions
import JSONDocuments
import Tables

/// A text with a contact's values. `{{name}}` needs a value, `{{contact.name}}` may be empty, and `{{name|customer}}`
/// has a fallback.
package struct ContactTemplate: Sendable {
    package struct Failure: Error, CustomStringConvertible {
        package let description: String

        package init(_ description: String) { self.description = description }
    }

    private let template: TextTemplate

    package init(_ source: String) throws { template = try TextTemplate(source) }

    package var references: [VariableReference] { template.references }

    /// - Parameter numbers: formats the results, so that expressions still get the stored values.
    package func render(
        _ stored: [String: String], numbers: NumberStyle?, escape: (String) -> String = { $0 }
    ) throws(Failure) -> String {
        var values = stored
        if let name = stored["name"], name.contains(",") { values["name"] = PersonName(name).full }
        var optional = values
        for path in template.requiredReferences.map(\.path) {
            if path[0] != "contact" {
                guard values[path[0]]?.isEmpty == false else { throw Failure("The value \"\(path[0])\" is missing.") }
            } else if path.count > 1 {
                optional[path[1]] = values[path[1]] ?? ""
            }
        }
        var variables = values.mapValues(JSONValue.text)
        variables["contact"] = .object(optional.map { .init($0, .text($1)) })
        let used = numbers?.columns.filter { column in references.contains { $0.path.last == column } } ?? []
        let amounts = used.compactMap { values[$0] }
        do {
            return try template.render(ExpressionScope(variables)) { value in
                let text = TextTemplate.text(of: value)
                guard let numbers, value.text == nil || amounts.contains(text) else { return escape(text) }
                return escape(numbers.text(of: text))
            }
        } catch {
            throw Failure("The template failed at \(error).")
        }
    }
}
