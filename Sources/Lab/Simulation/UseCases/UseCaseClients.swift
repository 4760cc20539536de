internal import Cluster
internal import ContactCentre
internal import Primitives
internal import Routing

/// Runs the production use cases as API clients would: through any node, and again until there is a response.
///
/// Proof for `@unchecked Sendable`: used only on the simulator's thread, which ``SimulatedWorld`` checks.
final class UseCaseClients: @unchecked Sendable {
    /// A broken guarantee.
    struct Violation: Error, CustomStringConvertible {
        let description: String
    }

    /// The time after which a client gives up on an attempt.
    private static let timeout = TimeSpan.seconds(60)
    private static let roundCount = 3

    let cluster: SimulatedCluster
    private let executor: SimulatedExecutor
    private var world: SimulatedWorld { cluster.world }
    private var random: SeededRandom
    private var faultsEnd = Instant.zero
    private var faultsPerThousand = 0
    /// The names of the scenarios that have not finished.
    private(set) var unfinished: Set<String> = []
    /// The checks of the audit's archive, for the end of the run.
    var judges: [ArchiveChecker.Judge] = []

    init(cluster: SimulatedCluster, seed: UInt64) {
        self.cluster = cluster
        executor = SimulatedExecutor(world: cluster.world)
        random = SeededRandom(seed: StableHash.combine(seed, StableHash.of("use cases")))
    }

    /// Starts each scenario several times, at random moments before `end`.
    func open(until end: Instant, injectingFaults: Bool) {
        faultsEnd = end
        faultsPerThousand = injectingFaults ? Int(random.pick(0...150)) : 0
        for round in 1...Self.roundCount {
            for kind in UseCaseScenario.Kind.allCases {
                start("\(kind)-\(round)", by: end) { try await $0.run(kind) }
            }
        }
    }

    /// Starts the scenario of legal holds. It expires the archives, so it replaces the other scenarios' judges.
    func openRetention() {
        judges = []
        start("retention", by: world.now) { try await $0.checkHoldsOutlastRetention() }
    }

    private func start(
        _ name: String, by end: Instant, _ run: @escaping @Sendable (UseCaseScenario) async throws -> Void
    ) {
        unfinished.insert(name)
        Task(executorPreference: executor) { [self] in
            await pause(upTo: max(.zero, end - world.now))
            do {
                try await run(UseCaseScenario(name: name, clients: self))
                world.note("use case \(name) holds")
            } catch {
                cluster.ledger.report("use case \(name): \(error)")
            }
            unfinished.remove(name)
        }
    }

    /// Waits until the version floor allows a format. Returns false if a lost node may prevent that for ever.
    func awaitFormat(_ format: FormatVersion) async -> Bool {
        while cluster.map.floor < format.floor {
            if cluster.hasOutcasts { return false }
            await pause(upTo: .seconds(1))
        }
        return true
    }

    func chance(_ perThousand: Int) -> Bool { random.chance(perThousand) }

    /// Sleeps for a random virtual time.
    func pause(upTo limit: TimeSpan) async {
        let length = TimeSpan.microseconds(random.pick(0...limit.microseconds))
        await withUnsafeContinuation { continuation in world.after(length) { continuation.resume() } }
    }

    /// Repeats an operation until it returns a value or fails in a way that a client would not retry.
    /// - Parameter format: nodes that have not seen this format's floor are skipped.
    func request<Value>(
        at format: FormatVersion = .oldest, _ operation: (UseCaseContext) async throws -> Value?
    ) async throws -> Value {
        while true {
            if let value = try await attempt(at: format, operation) { return value }
            await pause(upTo: .milliseconds(500))
        }
    }

    /// Runs `count` clients that start within a few milliseconds, and returns their results in order of completion.
    func concurrently<Value: Sendable>(
        _ count: Int, _ client: @escaping @Sendable (Int) async throws -> Value
    ) async throws -> [Value] {
        try await withThrowingTaskGroup(of: Value.self) { group in
            for number in 0..<count {
                group.addTask {
                    await self.pause(upTo: .milliseconds(5))
                    return try await client(number)
                }
            }
            var values: [Value] = []
            for try await value in group { values.append(value) }
            return values
        }
    }

    private func attempt<Value>(
        at format: FormatVersion, _ operation: (UseCaseContext) async throws -> Value?
    ) async throws -> Value? {
        guard let node = cluster.alive.randomElement(using: &random), let machine = cluster.machines[node.id],
            let configurationCache = machine.running?.configurationCache, node.format >= format
        else { return nil }
        let request = SimulatedRequest(on: node, life: machine.life, world: world, nextFault: nextFault)
        defer { request.close() }
        world.after(Self.timeout) { [weak request] in request?.close() }
        let system = TandemSystem(node: node, port: request, callers: executor)
        let context = UseCaseContext(
            system: system, configurationCache: configurationCache, configuration: .init(system: system)
        ) {
            self.random.next()
        }
        do {
            let value = try await operation(context)
            return request.isRunning ? value : nil
        } catch  where !request.isRunning || Self.isTemporary(error) {
            return nil
        }
    }

    private func nextFault() -> SimulatedRequest.Fault? {
        guard world.now < faultsEnd, random.chance(faultsPerThousand) else { return nil }
        return SimulatedRequest.Fault.allCases.randomElement(using: &random)
    }

    private static func isTemporary(_ error: any Error) -> Bool {
        switch error {
        case CallError.notExecuted, CallError.outcomeUnknown, Supervision.Refusal.auditUnavailable: true
        case is QueueDrain.Leftovers, is QueueRemoval.Refusal, is UnreadableEntity: true
        // The chosen node has not seen the raised floor yet.
        case is FormatUnavailable: true
        case let interruption as QueueDrain.Interruption: isTemporary(interruption.cause)
        default: false
        }
    }
}
