import Synchronization

/// One value for each type, derived on first use.
///
/// A derivation makes the Swift runtime search all conformances of the program, so the start leaves it for later.
final class TypeCache<Value: Sendable>: Sendable {
    private let values = Mutex<[ObjectIdentifier: Value]>([:])

    /// `derive` may use the cache for other types.
    func value(for type: Any.Type, derive: () -> Value) -> Value {
        let key = ObjectIdentifier(type)
        if let known = values.withLock({ $0[key] }) { return known }
        let value = derive()
        values.withLock { $0[key] = value }
        return value
    }
}
