import Database
import JSONDocuments
import TandemSDK

extension Row {
    /// Decodes a column of type `json` or `jsonb`.
    package func json<Value: Decodable>(_ column: String, as type: Value.Type = Value.self) throws -> Value {
        try TandemJSON.decode(type, from: Array(get(column, as: String.self).utf8))
    }

    /// Parses a column of type `json` or `jsonb`.
    package func document(_ column: String) throws -> JSONValue {
        try JSONParser.parse(Array(get(column, as: String.self).utf8), valueLimit: .max)
    }
}
