internal import Cluster
internal import Distributed
internal import Primitives
internal import Routing

/// The encryption keys of one ``KeyHolder``. Use them through ``KeyStore``.
distributed actor DataKeys: EntityActor {
    typealias ActorSystem = TandemSystem
    typealias Command = DataKeysCommand

    init(actorSystem: TandemSystem) { self.actorSystem = actorSystem }

    /// Returns the keys, which are empty if none were made or they were erased.
    distributed func view() async throws -> CustomerKeys {
        try await send(.view)
    }

    /// Creates the permanent key and the key for data retained from `time` until `end`, if missing. Returns all keys.
    distributed func make(from time: Instant, until end: Instant?) async throws -> CustomerKeys {
        try await send(.make(from: time, until: end))
    }

    /// Restores keys from a backup without replacing existing ones. Returns the keys in effect.
    distributed func restore(_ keys: CustomerKeys) async throws -> CustomerKeys {
        try await send(.restore(keys))
    }

    /// Destroys the keys.
    distributed func erase() async throws {
        _ = try await send(.erase)
    }
}

extension TandemSystem {
    func dataKeys(of holder: KeyHolder) -> DataKeys { activate(EntityID(.keys, holder.name)) }
}
