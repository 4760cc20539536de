public import Cluster
internal import Primitives
internal import Routing

/// Registers the customers that identifiers left out before format 26, when each listed only its first holders.
///
/// It reads every customer once in a cluster's life. The leader of the erasure list does that, and records the end there.
public struct HolderBackfill: Sendable {
    private static let pause = Duration.seconds(1)
    private static let pageSize = 500

    private let system: TandemSystem
    private let delayed: @Sendable (any Error) -> Void

    /// - Parameter delayed: called when a page fails for a new reason. It is retried.
    public init(system: TandemSystem, delayed: @escaping @Sendable (any Error) -> Void) {
        self.system = system
        self.delayed = delayed
    }

    /// Runs until it is cancelled, or this node leads the erasure list and finds the work done.
    public func run() async {
        var cursor = ""
        var reason: String?
        repeat {
            guard system.node.format >= .v26, system.node.leader(of: ErasureState.id) == system.node.id else {
                continue
            }
            do {
                guard try await !system.erasures.pending().areHoldersListed else { return }
                while let last = try await register(after: cursor) { cursor = last }
                return try await system.erasures.recordHoldersListed()
            } catch {
                if reason != "\(error)", !Task.isCancelled { delayed(error) }
                reason = "\(error)"
            }
        } while (try? await Task.sleep(for: Self.pause)) != nil
    }

    /// Returns the key of the page's last customer, or nil if there was none.
    private func register(after cursor: String) async throws -> String? {
        try Task.checkCancellation()
        let keys = try await system.keys(of: .customer, matching: IndexQuery(), after: cursor, limit: Self.pageSize)
        let _: [Never] = try await LegalHolds.collect(from: keys.map { CustomerID($0) }) { [system] id in
            let view = try await system.reading(id.entity) { try await system.customer(id).view() }
            for one in view?.identifiers ?? [] where try await !system.identifier(one).holders().contains(id) {
                // When the reservation ends, the customer confirms that it still has the identifier.
                _ = try await system.identifier(one).reserve(for: id, isExclusive: false)
            }
            return []
        }
        return keys.last
    }
}
