import AppCore
import Expressions
import Foundation
import JSONDocuments

/// The type of an input or output.
package enum DataType: String, Choice {
    case string, integer, number, boolean, list, object

    /// Returns the value in this type, or nil if it does not fit. Text converts to and from the scalar types.
    func converting(_ value: JSONValue) -> JSONValue? {
        let text = value.text?.trimmingCharacters(in: .whitespaces)
        switch self {
        case .string: return value.list == nil && value.members == nil ? .text(TextTemplate.text(of: value)) : nil
        case .integer: return (value.integer ?? text.flatMap { Int64($0) }).map { .integer($0) }
        case .number: return (value.number ?? text.flatMap { Double($0) }).flatMap { $0.isFinite ? .number($0) : nil }
        case .boolean: return (value.flag ?? text.flatMap { Bool($0) }).map { .flag($0) }
        case .list: return value.list == nil ? nil : value
        case .object: return value.members == nil ? nil : value
        }
    }
}
