import Database
import Foundation
import JSONDocuments
import TandemSDK

extension Row {
    /// Decodes the row into a model. The property `createdAt` reads the column `created_at`, which must be selected
    /// even if the property is optional.
    ///
    /// An `SQLResult` is read as such, an enum by its raw string, and any other type from JSON.
    /// - Throws: `UnreadableData`, which names the model and the column.
    package func decode<Model: Decodable>(_ type: Model.Type = Model.self) throws -> Model {
        if let optional = type as? any OptionalValue.Type, let model = try decode(optional.wrapped) as? Model {
            return model
        }
        return try Model(from: RowDecoder(row: self, model: type))
    }

    /// Decodes one column, as `decode(_:)` does for a property.
    package func decode<Value: Decodable>(_ column: String, as type: Value.Type = Value.self) throws -> Value {
        try RowDecoder(row: self, model: type).value(in: column)
    }
}

extension [Row] {
    /// Decodes every row, and throws at the first that cannot be read.
    package func decode<Model: Decodable>(_ type: Model.Type = Model.self) throws -> [Model] {
        try map { try $0.decode(type) }
    }

    /// Decodes the rows of a list or a batch. A row that cannot be read is left out, and logged with its `key` column.
    ///
    /// The result's count does not show whether more rows follow. For a page, use `ItemList(rows:limit:)`.
    package func decodeReadable<Model: Decodable>(
        _ type: Model.Type = Model.self, key: String = "id", _ services: Services
    ) throws -> [Model] {
        try decodeReadable(key: key, services) { try $0.decode(type) }
    }

    /// Does the same for a model that `decode` builds from its row.
    package func decodeReadable<Model>(
        key: String = "id", _ services: Services, with decode: (Row) throws -> Model
    ) throws -> [Model] {
        try compactMap { row in
            let id = try row.get(key, as: String.self)
            return services.decodeOrReport("\(Model.self) \(id)") { try decode(row) }
        }
    }
}

/// In `rows.first?.decode()`, Swift infers an `Optional` as the type to decode.
private protocol OptionalValue {
    static var wrapped: any Decodable.Type { get }
}

extension Optional: OptionalValue where Wrapped: Decodable {
    fileprivate static var wrapped: any Decodable.Type { Wrapped.self }
}

private struct RowDecoder: Decoder {
    let row: Row
    let model: Any.Type

    var codingPath: [any CodingKey] { [] }
    var userInfo: [CodingUserInfoKey: Any] { [:] }
    var mismatch: UnreadableData { UnreadableData(reason: "A row of \(model) decodes only into named properties.") }

    func container<Key: CodingKey>(keyedBy type: Key.Type) -> KeyedDecodingContainer<Key> {
        KeyedDecodingContainer(Columns(decoder: self))
    }

    func unkeyedContainer() throws -> any UnkeyedDecodingContainer { throw mismatch }
    func singleValueContainer() throws -> any SingleValueDecodingContainer { throw mismatch }

    func text(in column: String) throws -> String? {
        do {
            return try row.optional(column, as: String.self)
        } catch {
            throw UnreadableData(reason: "The query for \(model) has no column \(column).")
        }
    }

    func value<Value: Decodable>(in column: String) throws -> Value {
        guard let text = try text(in: column) else {
            throw UnreadableData(reason: "The column \(column) of \(model) is NULL.")
        }
        do {
            return try Self.parse(text)
        } catch {
            throw UnreadableData(
                reason: "The column \(column) of \(model) is not a valid \(Value.self). \(UnreadableData(error))")
        }
    }

    private static func parse<Value: Decodable>(_ text: String) throws -> Value {
        if Value.self == String.self, let value = text as? Value { return value }
        let plain: any Decodable.Type = (Value.self as? any OptionalValue.Type)?.wrapped ?? Value.self
        if let type = plain as? any SQLResult.Type {
            guard let parsed = type.init(sqlText: text), let value = parsed as? Value else { throw unknownValue }
            return value
        }
        if let type = plain as? any RawRepresentable<String>.Type {
            guard let parsed = type.init(rawValue: text), let value = parsed as? Value else { throw unknownValue }
            return value
        }
        // The parser keeps the order of members, which a decoder would lose.
        if plain == JSONValue.self, let value = try JSONParser.parse(Array(text.utf8), valueLimit: .max) as? Value {
            return value
        }
        return try TandemJSON.decode(from: Array(text.utf8))
    }

    private static let unknownValue = UnreadableData(reason: "This release does not know its value.")
}

private struct Columns<Key: CodingKey>: KeyedDecodingContainerProtocol {
    let decoder: RowDecoder

    var codingPath: [any CodingKey] { [] }
    var allKeys: [Key] { [] }

    /// Always true, so that a missing column is an error and not a silent nil.
    func contains(_ key: Key) -> Bool { true }
    func decodeNil(forKey key: Key) throws -> Bool { try decoder.text(in: column(key)) == nil }

    func decode<Value: Decodable>(_ type: Value.Type, forKey key: Key) throws -> Value {
        try decoder.value(in: column(key))
    }

    func nestedContainer<Nested: CodingKey>(
        keyedBy type: Nested.Type, forKey key: Key
    ) throws
        -> KeyedDecodingContainer<Nested>
    { throw decoder.mismatch }

    func nestedUnkeyedContainer(forKey key: Key) throws -> any UnkeyedDecodingContainer { throw decoder.mismatch }
    func superDecoder() -> any Decoder { decoder }
    func superDecoder(forKey key: Key) -> any Decoder { decoder }

    /// `externalID` and `externalId` both give `external_id`.
    private func column(_ key: Key) -> String {
        var name: [UInt8] = []
        var followsCapital = false
        for byte in key.stringValue.utf8 {
            let isCapital = byte >= UInt8(ascii: "A") && byte <= UInt8(ascii: "Z")
            if isCapital && !followsCapital { name.append(UInt8(ascii: "_")) }
            name.append(isCapital ? byte | 0x20 : byte)
            followsCapital = isCapital
        }
        return String(decoding: name, as: UTF8.self)
    }
}
