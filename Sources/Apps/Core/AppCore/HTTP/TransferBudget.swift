import Synchronization

/// Bounds the memory of the uploads and downloads that are in progress, in total and for each client.
package final class TransferBudget: Sendable {
    /// Holds its bytes until it is released.
    package final class Reservation: Sendable {
        fileprivate let release: @Sendable () -> Void

        fileprivate init(release: @escaping @Sendable () -> Void) { self.release = release }

        deinit { release() }
    }

    private let total: Int
    private let perClient: Int
    private let used = Mutex<(total: Int, byClient: [String: Int])>((0, [:]))

    package init(total: Int, perClient: Int) {
        self.total = total
        self.perClient = perClient
    }

    /// - Throws: a 503 ``Problem`` if either limit would be exceeded.
    package func reserve(_ bytes: Int, for client: String) throws -> Reservation {
        let isWithinLimits = add(bytes, for: client)
        let reservation = Reservation { self.add(-bytes, for: client) }
        guard isWithinLimits else { throw Problem.unavailable("Too many files are being transferred. Try again.") }
        return reservation
    }

    @discardableResult
    private func add(_ bytes: Int, for client: String) -> Bool {
        used.withLock { used in
            let own = used.byClient[client, default: 0] + bytes
            used.total += bytes
            used.byClient[client] = own > 0 ? own : nil
            return used.total <= total && own <= perClient
        }
    }
}
