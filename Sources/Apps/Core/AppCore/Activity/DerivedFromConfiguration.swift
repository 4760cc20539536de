/// Retains what was derived from the cluster's configuration until that configuration changes.
package final class DerivedFromConfiguration<Key: Hashable & Sendable, Value: Sendable>: Sendable {
    private struct Load: Hashable {
        let key: Key
        let version: Int
    }

    private let values = ExpiringCache<Key, (version: Int, value: Value)>(lifetime: 600, capacity: 32)
    private let loads = SharedWork<Load, Value>()

    package init() {}

    /// Returns a value that includes every change from before the call.
    package func value(
        for key: Key, _ services: Services, load: @escaping @Sendable () async throws -> Value
    ) async throws -> Value {
        // The index needs every shard, and the configuration only one.
        guard let version = try? await services.activity.index()?.configurationVersion else { return try await load() }
        if let known = values.value(for: key, now: services.now), known.version == version { return known.value }
        let value = try await loads.value(for: Load(key: key, version: version), work: load)
        values.set((version, value), for: key, now: services.now)
        return value
    }
}
