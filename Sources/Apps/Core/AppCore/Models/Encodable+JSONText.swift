import TandemSDK

extension Encodable {
    /// Encodes the value for a column or a sealed text, with sorted keys and RFC 3339 times.
    package func jsonText() throws -> String { String(decoding: try TandemJSON.encode(self), as: UTF8.self) }
}
