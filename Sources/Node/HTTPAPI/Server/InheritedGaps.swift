import Cluster
import ContactCentre
import NodeLog
import Primitives
import Routing

/// Stores the gaps that restored backups had, in an audit trail of their own. So they expire with the restored entries.
struct InheritedGaps {
    /// The most gaps that are remembered, newest first.
    private static let limit = 200
    /// The other nodes learn of a restored gap within this time.
    private static let interval = Duration.seconds(15)

    let services: APIServices

    /// Reads the stored gaps, and passes them to this node.
    @discardableResult
    func load() async throws -> [InheritedGap] {
        guard services.node.format >= .v25 else { return [] }
        let gaps = try await services.node.archived(Self.limit, of: AuditState.inheritedGaps).compactMap {
            let fields = try AuditEntry(decoding: $0.content).what.split(separator: " ")
            return UInt32(fields.last ?? "").flatMap { InheritedGap(name: String(fields[0]), shardCount: $0) }
        }
        services.node.setInheritedGaps(gaps)
        return gaps
    }

    /// Returns false if the gap is known already.
    func add(_ inherited: InheritedGap, by subject: String) async throws -> Bool {
        guard try await !load().contains(inherited) else { return false }
        try await services.system.inheritedGaps.recordAccess(
            AuditEntry(
                "\(inherited.gap.name) \(inherited.shardCount)", by: subject, on: services.node.id, at: services.now))
        try await load()
        return true
    }

    /// Keeps this node up to date until the task is cancelled.
    func follow() async {
        var isLoaded = false
        repeat {
            let isReady = services.configurationCache.isLoaded
            if (try? await load()) != nil, isReady { isLoaded = true }
        } while (try? await Task.sleep(for: isLoaded ? Self.interval : .seconds(1))) != nil
    }
}
