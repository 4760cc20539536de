/// A large value whose copies cost one reference. It is changed as a whole.
public struct Shared<Value: Sendable>: Sendable {
    @usableFromInline final class Storage: Sendable {
        @usableFromInline let value: Value
        @inlinable init(_ value: Value) { self.value = value }
    }

    @usableFromInline let storage: Storage

    @inlinable public init(_ value: Value) { storage = Storage(value) }

    @inlinable public var value: Value { _read { yield storage.value } }
}

extension Shared: Equatable where Value: Equatable {
    @inlinable public static func == (left: Self, right: Self) -> Bool {
        left.storage === right.storage || left.storage.value == right.storage.value
    }
}

extension Shared: WireValue where Value: WireValue {
    @inlinable public func encode(into writer: inout ByteWriter) { writer.write(value) }
    @inlinable public init(from reader: inout ByteReader) throws(WireError) { self.init(try reader.read()) }
}
