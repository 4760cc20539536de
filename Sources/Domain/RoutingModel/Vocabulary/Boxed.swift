/// Stores a rarely read part of a frequently copied value on the heap, so that a copy costs one reference. Unlike
/// `Shared`, it is mutated in place while uniquely referenced.
@propertyWrapper public struct Boxed<Value: Sendable & Equatable>: Sendable, Equatable {
    // Proof: it is mutated only through a box that has exclusive access to itself and holds the only reference.
    private final class Storage: @unchecked Sendable {
        var value: Value
        init(_ value: Value) { self.value = value }
    }

    private var storage: Storage

    public init(wrappedValue: Value) { storage = Storage(wrappedValue) }

    public var wrappedValue: Value {
        get { storage.value }
        _modify {
            if !isKnownUniquelyReferenced(&storage) { storage = Storage(storage.value) }
            yield &storage.value
        }
    }

    public static func == (left: Self, right: Self) -> Bool { left.storage.value == right.storage.value }
}
