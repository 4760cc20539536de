public import Cluster
internal import Primitives
public import Routing
internal import Synchronization

/// An exact copy of the configuration entity, retained between reads so that only changes are transferred.
///
/// If the configuration's log is lost, ``ConfigurationCache`` retains the lost documents. This copy drops them, so that
/// applying a configuration file again detects what is missing.
public final class ConfigurationMirror: Sendable {
    private struct Copy {
        var state = CentreState(key: CentreState.key)
        var origin: UInt64 = 0
    }

    private let system: TandemSystem
    private let copy = Mutex(Copy())

    public init(system: TandemSystem) { self.system = system }

    /// Returns the configuration as it was at some moment during this call.
    public func read() async throws -> CentreState {
        let known = copy.withLock { $0 }
        if let state = try await read(from: known) { return state }
        // The configuration's log was lost and has restarted, so discard the copy.
        if let state = try await read(from: Copy()) { return state }
        throw CallError.notExecuted(.overloaded)
    }

    /// - Returns: nil if the copy comes from an earlier log of the configuration.
    private func read(from known: Copy) async throws -> CentreState? {
        let (changes, version, origin) = try await system.centre.changes(since: known.state.version)
        guard origin == known.origin || known.state.version == 0 else { return nil }
        guard version >= known.state.version else { return nil }
        // A concurrent read may have applied the same changes already.
        var next = copy.withLock { $0 }
        if next.origin != origin || next.state.version != version || known.state.version == 0 {
            next = Copy(state: known.state, origin: origin)
            for change in changes { next.state.apply(change, at: .zero) }
        }
        let result = next
        copy.withLock { copy in
            let isNewer = (origin, result.state.version) > (copy.origin, copy.state.version)
            if isNewer { copy = result }
        }
        // A reply near the size limit may be incomplete.
        let size = changes.reduce(0) { $0 + $1.encoded.count }
        return size > CentreState.replyLimit / 2 ? try await read(from: result) : result.state
    }
}
