import Cluster
import Distributed
import Primitives

/// A replicated register.
distributed actor Register: EntityActor {
    typealias ActorSystem = TandemSystem
    typealias Command = RegisterCommand

    init(actorSystem: TandemSystem) { self.actorSystem = actorSystem }

    /// Replaces the value.
    distributed func write(_ value: [UInt8]) async throws { _ = try await send(.write(value)) }

    /// Returns the number of committed writes.
    distributed func version() async throws -> UInt64 {
        guard case .value(_, let version) = try await send(.read) else { throw CallError.unexpectedReply }
        return version
    }
}
