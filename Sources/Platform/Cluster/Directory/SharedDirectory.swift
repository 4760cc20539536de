internal import Primitives
internal import Synchronization

/// A node's directory. Each shard works on a copy, and takes the lock only after a change.
final class SharedDirectory: Sendable {
    private let directory = Mutex(EntityDirectory())
    private let changes = Atomic<Int>(0)
    let allowsGroups = Atomic(false)
    /// The progress of ``ClusterNode/pinEarlierIDs()``; nil while a request is in flight.
    let nextPinningStep = Mutex<UInt32?>(0)

    var current: EntityDirectory { directory.withLock { $0 } }

    func change(_ body: (inout EntityDirectory) -> Void) {
        directory.withLock {
            body(&$0)
            changes.wrappingAdd(1, ordering: .releasing)
        }
    }

    /// Returns the directory if it has changed since the last call with this counter.
    func changed(since seen: inout Int) -> EntityDirectory? {
        let count = changes.load(ordering: .acquiring)
        return exchange(&seen, with: count) == count ? nil : current
    }
}
