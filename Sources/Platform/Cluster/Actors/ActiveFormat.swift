internal import Primitives
internal import Synchronization

/// The format that a node writes. It only rises, and each rise is durable before any thread sees it.
final class ActiveFormat: Sendable {
    private let number: Atomic<UInt32>
    private let store: Mutex<@Sendable (FormatVersion) -> Bool>

    init(_ stored: FormatVersion, store: @escaping @Sendable (FormatVersion) -> Bool) {
        number = Atomic(stored.rawValue)
        self.store = Mutex(store)
    }

    var current: FormatVersion { FormatVersion(rawValue: number.load(ordering: .acquiring)) ?? .oldest }

    /// Blocks while a newer format is stored, which happens once in an upgrade.
    /// - Returns: false if it could not be stored.
    func raise(to format: FormatVersion) -> Bool {
        guard current < format else { return true }
        return store.withLock { store in
            guard current < format else { return true }
            guard store(format) else { return false }
            number.store(format.rawValue, ordering: .releasing)
            return true
        }
    }
}
