public import Primitives

/// Stores a large part of a frequently copied value on the heap, so that a copy costs one reference. Unlike
/// `Shared`, it is mutated in place while uniquely referenced.
@propertyWrapper public struct Boxed<Value: Sendable & Equatable>: Sendable, Equatable {
    // Proof: it is mutated only through a box that has exclusive access to itself and holds the only reference.
    @usableFromInline final class Storage: @unchecked Sendable {
        @exclusivity(unchecked) @usableFromInline var value: Value
        @inlinable init(_ value: Value) { self.value = value }
    }

    @usableFromInline var storage: Storage

    @inlinable public init(wrappedValue: Value) { storage = Storage(wrappedValue) }

    @inlinable public var wrappedValue: Value {
        _read { yield storage.value }
        _modify {
            if !isKnownUniquelyReferenced(&storage) { storage = Storage(storage.value) }
            yield &storage.value
        }
    }

    public static func == (left: Self, right: Self) -> Bool { left.storage.value == right.storage.value }
}

extension Boxed: WireValue where Value: WireValue {
    @inlinable public func encode(into writer: inout ByteWriter) { wrappedValue.encode(into: &writer) }
    @inlinable public init(from reader: inout ByteReader) throws(WireError) {
        self.init(wrappedValue: try Value(from: &reader))
    }
}
