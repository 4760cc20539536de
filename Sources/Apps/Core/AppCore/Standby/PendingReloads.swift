import Database
import Synchronization

/// The standby copies in which the current request has invalidated entries, on this instance and on the others, and
/// whether it has noted ``Revocations``.
final class PendingReloads: Sendable {
    @TaskLocal static var current: PendingReloads?

    private static let unconfirmed = Problem.unavailable(
        "The change is saved, but other instances may ignore it until the database is available again.")

    private let signals = Mutex<Set<Signal>>([])
    private let reloads = Mutex<[ObjectIdentifier: @Sendable () async throws -> Void]>([:])
    private let hasRevocations = Mutex(false)

    /// Runs a request, notifies the other instances and waits for the reloads, so that no instance uses an old value
    /// in an outage right after the response.
    static func completing<Value>(_ services: Services, _ request: () async throws -> Value) async throws -> Value {
        let pending = PendingReloads()
        let began = services.now
        let value = try await $current.withValue(pending) { try await request() }
        if pending.hasRevocations.withLock({ $0 }) {
            await RevocationSender(services: services).sendForRequest(begunAt: began)
        }
        let signals = pending.signals.withLock { $0 }
        guard !signals.isEmpty else { return value }
        do {
            try await services.hub.confirm(signals)
        } catch is DatabaseError {
            throw unconfirmed
        }
        // The change is committed even if a reload fails. Its entry then stays unknown.
        for reload in pending.reloads.withLock({ Array($0.values) }) { try? await reload() }
        return value
    }

    func addRevocation() { hasRevocations.withLock { $0 = true } }

    func add(_ signal: Signal) { signals.withLock { _ = $0.insert(signal) } }

    func add(for copy: some AnyObject & Sendable, _ reload: @escaping @Sendable () async throws -> Void) {
        reloads.withLock { $0[ObjectIdentifier(copy)] = reload }
    }
}
