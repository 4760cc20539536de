internal import Cluster
internal import Primitives

/// The calls of external clients. They go through any node, and are retried with the same key until there is a final
/// reply.
///
/// Proof for `@unchecked Sendable`: used only through a ``SimulatedWorld``, which checks its thread at each use.
final class ClientCalls: @unchecked Sendable {
    /// What a client knows after one try.
    enum Outcome<Reply: Sendable> {
        case answered(Reply)
        /// The request itself was refused, and a retry would be too.
        case refused
        /// Certainly without effect.
        case notExecuted
        /// It may have had its effect, and may still have it.
        case unknown
    }

    private let cluster: SimulatedCluster
    private var world: SimulatedWorld { cluster.world }
    private(set) var calls: UInt64 = 0
    private(set) var repeated: UInt64 = 0
    /// Clients stop calling once the run is over.
    var isClosed = false

    init(cluster: SimulatedCluster) { self.cluster = cluster }

    /// One try, through any node that runs.
    func attempt<Command: EntityCommand>(
        _ command: Command, on entity: EntityID, key: String?,
        done: @escaping @Sendable (Outcome<Command.Reply>) -> Void
    ) {
        guard !isClosed else { return }
        guard let node = cluster.anyNode() else { return done(.notExecuted) }
        // Like TandemSystem, never send a command above the node's format: a restarted node may not know the floor yet.
        guard node.format == .newest || command.requiredFormat <= node.format else { return done(.notExecuted) }
        calls += 1
        let context = CallContext(
            key: key.map { RequestKey(scope: $0, body: StableHash.of(command.encoded)) }, timeout: .seconds(2))
        let once = Once()
        // A node that crashes never replies, so the client times out.
        world.after(.seconds(3)) { if once.take() { done(.unknown) } }
        node.submit(command, to: entity, context: context) { [world, ledger = cluster.ledger] result in
            guard once.take() else { return }
            // These clients send only valid commands, and can decode every reply.
            func outcome(of reply: Command.Reply?) -> Outcome<Command.Reply> {
                if reply == nil { ledger.report("codec: \(command) on \(entity), or its reply, cannot be read") }
                return reply.map { .answered($0) } ?? .refused
            }
            switch result {
            case .success(.typed(let message)): done(outcome(of: message as? Command.Reply))
            case .success(.bytes(let bytes)): done(outcome(of: try? Command.Reply(decoding: bytes)))
            case .failure(.malformed): done(outcome(of: nil))
            case .failure(.notExecuted): done(.notExecuted)
            case .failure(.outcomeUnknown): done(.unknown)
            case .failure(.keyReused), .failure(.tooLarge):
                world.note("refused \(command) on \(entity)")
                done(.refused)
            }
        }
    }

    /// - Parameter answered: called once with the reply, or with nil when the request itself was refused.
    func call<Command: EntityCommand>(
        _ command: Command, on entity: EntityID, key: String?, answered: @escaping @Sendable (Command.Reply?) -> Void
    ) {
        attempt(command, on: entity, key: key) { [self] outcome in
            switch outcome {
            case .answered(let reply): answered(reply)
            case .refused: answered(nil)
            case .notExecuted, .unknown:
                repeated += 1
                world.after(world.span(20_000...200_000)) { [self] in
                    call(command, on: entity, key: key, answered: answered)
                }
            }
        }
    }
}

/// Happens at most once.
///
/// Proof for `@unchecked Sendable`: used on the simulator's one thread.
private final class Once: @unchecked Sendable {
    private var isTaken = false

    func take() -> Bool {
        defer { isTaken = true }
        return !isTaken
    }
}
