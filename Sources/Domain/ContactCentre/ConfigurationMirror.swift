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

    private struct State {
        var copy = Copy()
        /// The readers that wait for the update in progress, or nil without one.
        var waiting: [CheckedContinuation<Turn, Never>]?
    }

    private enum Turn {
        case update, updated, failed
    }

    /// A reader gives up after waiting for this many failed updates.
    private static let failureLimit = 2

    private let system: TandemSystem
    private let background: (any TaskExecutor)?
    private let state = Mutex(State())

    /// - Parameter background: applies the changes, which can take too long for a caller's event loop.
    public init(system: TandemSystem, background: (any TaskExecutor)? = nil) {
        self.system = system
        self.background = background
    }

    /// Returns the configuration as it was at some moment during this call. Concurrent readers share one update.
    public func read() async throws -> CentreState {
        let known = state.withLock { $0.copy.state.version }
        let (_, version, origin) = try await system.centre.changes(since: .max)
        var failures = 0
        while failures < Self.failureLimit {
            let copy = state.withLock { $0.copy }
            // A version below the known one means that a forced recovery has lost changes.
            if copy.origin == origin, known <= version, version <= copy.state.version { return copy.state }
            switch await turn() {
            case .update: return try await withTaskExecutorPreference(background) { try await update() }
            case .updated: continue
            case .failed: failures += 1
            }
        }
        throw CallError.notExecuted(.overloaded)
    }

    private func turn() async -> Turn {
        await withCheckedContinuation { reader in
            let isFirst = state.withLock { state in
                let isFirst = state.waiting == nil
                if isFirst { state.waiting = [] } else { state.waiting?.append(reader) }
                return isFirst
            }
            if isFirst { reader.resume(returning: .update) }
        }
    }

    private func update() async throws -> CentreState {
        var result: Copy?
        defer { finishUpdate(with: result) }
        result = try await read(from: state.withLock { $0.copy })
        // The configuration's log was lost and has restarted, so discard the copy.
        if result == nil { result = try await read(from: Copy()) }
        guard let result else { throw CallError.notExecuted(.overloaded) }
        return result.state
    }

    private func finishUpdate(with copy: Copy?) {
        let ended = state.withLock { state in
            let next = State(copy: copy ?? state.copy)
            return exchange(&state, with: next)
        }
        for reader in ended.waiting ?? [] { reader.resume(returning: copy == nil ? .failed : .updated) }
    }

    /// - Returns: nil if the copy comes from an earlier log of the configuration.
    private func read(from known: Copy) async throws -> Copy? {
        var copy = known
        while true {
            let (changes, version, origin) = try await system.centre.changes(since: copy.state.version)
            guard origin == copy.origin || copy.state.version == 0, version >= copy.state.version else { return nil }
            copy.origin = origin
            for change in changes { copy.state.apply(change, at: .zero) }
            if changes.reduce(0, { $0 + $1.encoded.count }) <= CentreState.completeReplyLimit { return copy }
        }
    }
}
