import Cluster
import ContactCentre
import HTTPServing
internal import JSONDocuments
import Logging
import Primitives
import Routing
import Cryptography

/// The dependencies of the routes.
struct APIServices: Sendable {
    let system: TandemSystem
    let configurationCache: ConfigurationCache
    let configuration: ConfigurationMirror
    let tokens: TokenVerifier
    let version: String
    /// Looks up a time zone by its IANA name.
    let zones: @Sendable (String) -> ZoneOffsets?
    /// How long a response waits for an erasure to finish.
    let erasureTimeout: TimeSpan
    let accesses = AccessLog()
    let positions: WritePositions
    let returnedVersions = ActivityChangesRoute.ReturnedVersions()
    let admission: AdmissionGate
    let requests = RequestMetrics()
    let centreMetrics = CentreMetrics()
    let started: Instant
    let feeds: EventFeeds
    let logger: Logger
    let document: ServedDocument
    /// The principal of routes that need no token.
    let nobody = Principal(TokenClaims(subject: "", roles: [], divisions: [], expires: .distantFuture))

    var useCases: UseCaseContext {
        UseCaseContext(
            system: system, configurationCache: configurationCache, configuration: configuration,
            background: globalConcurrentExecutor
        ) { .random(in: .min ... .max) }
    }

    var node: ClusterNode { system.node }
    /// The time of the contact centre, which a test clock moves.
    var now: Instant { node.world.entityClock.now }
    /// The time for timeouts and durations.
    var realNow: Instant { node.world.clock.now }

    /// The pauses between polls for the effect of a message that is still in flight to an entity.
    static let pauses: [Duration] = UseCaseContext.pollPauses.map { .microseconds($0.microseconds) }

    /// Reads the current configuration from its leader.
    func centre() async throws -> CentreState { try await configuration.read() }

    /// Returns the cached configuration, or the leader's if this node has not received one yet.
    func rules() async throws -> CentreState {
        configurationCache.isLoaded ? configurationCache.current : try await centre()
    }

    /// Reports the usage of decision tables and compiles newly published ones, until the task is cancelled.
    func maintainTables() async {
        let evaluator = TableEvaluator(useCases)
        repeat {
            await evaluator.flushUsage()
            await evaluator.preload()
        } while (try? await Task.sleep(for: TableEvaluator.maintenanceInterval)) != nil
    }

    /// Returns a queue that the principal may see. Queries the leader only if the cache lacks it.
    func queue(_ id: QueueID, for principal: Principal) async throws -> QueueSettings? {
        var settings = configurationCache.current.effective(id)
        if settings == nil { settings = try await centre().effective(id) }
        return settings.flatMap { principal.sees(division: $0.division) ? $0 : nil }
    }

    /// An agent that the principal may see, or a 404 problem.
    func agent(_ key: String, for principal: Principal) async throws -> AgentSettings {
        let id = AgentID(key)
        var settings = configurationCache.current.effective(id)
        if settings == nil { settings = try await centre().effective(id) }
        guard let settings, principal.agent == id || principal.sees(division: settings.division) else {
            throw Problem.notFound("agent '\(key.prefix(64))'")
        }
        return settings
    }

    /// Returns the agent's live state; nil until its shard has received its configuration.
    func live(_ agent: AgentID) async throws -> AgentView? { try await system.agent(agent).view() }
}
