import Cluster
import ContactCentre
import HTTPServing
internal import JSONDocuments
import Logging
import Primitives
import Routing
import Cryptography

/// What the routes work with.
struct APIServices: Sendable {
    let system: TandemSystem
    let follower: CentreFollower
    let configuration: ConfigurationMirror
    let tokens: TokenVerifier
    let version: String
    /// What is known of a time zone by its IANA name.
    let zones: @Sendable (String) -> ZoneOffsets?
    /// The age up to which journeys are certain to be whole.
    let journeyAge: TimeSpan
    let agentSubjects = AgentSubjects()
    let accesses = AccessLog()
    let positions = WritePositions()
    let requests = RequestMetrics()
    let centreMetrics = CentreMetrics()
    let started: Instant
    let feeds: EventFeeds
    let logger: Logger
    /// The OpenAPI document, made once.
    let document: JSONValue
    /// Who asks on routes without a token.
    let nobody = Principal(TokenClaims(subject: "", roles: [], divisions: [], expires: .distantFuture))

    var useCases: UseCaseContext {
        UseCaseContext(
            system: system, follower: follower, configuration: configuration, background: globalConcurrentExecutor
        ) { .random(in: .min ... .max) }
    }

    var node: ClusterNode { system.node }
    /// The time of the contact centre, which a test clock moves.
    var now: Instant { node.world.entityClock.now }
    /// The time for timeouts and durations.
    var realNow: Instant { node.world.clock.now }

    /// How often and after which pauses a word that is still on its way to an entity is waited for.
    static let pauses: [Duration] = UseCaseContext.pollPauses.map { .microseconds($0.microseconds) }

    /// The configuration as the centre has it now.
    func centre() async throws -> CentreState { try await configuration.read() }

    /// What holds for answers: this node's copy, once it has one.
    func rules() async throws -> CentreState { follower.hasHeard ? follower.current : try await centre() }

    /// Reports the usage of decision tables and compiles newly published ones, until the task is cancelled.
    func maintainTables() async {
        let evaluator = TableEvaluator(useCases)
        repeat {
            await evaluator.flushUsage()
            await evaluator.preload()
        } while (try? await Task.sleep(for: TableEvaluator.maintenanceInterval)) != nil
    }

    /// A queue that the principal may see; asks the centre only when this node's copy has none.
    func queue(_ id: QueueID, for principal: Principal) async throws -> QueueSettings? {
        var settings = follower.current.effective(id)
        if settings == nil { settings = try await centre().effective(id) }
        return settings.flatMap { principal.sees(division: $0.division) ? $0 : nil }
    }

    /// An agent that the principal may see, or a 404 problem.
    func agent(_ key: String, for principal: Principal) async throws -> AgentSettings {
        let id = AgentID(key)
        var settings = follower.current.effective(id)
        if settings == nil { settings = try await centre().effective(id) }
        guard let settings, principal.agent == id || principal.sees(division: settings.division) else {
            throw Problem.notFound("agent '\(key.prefix(64))'")
        }
        return settings
    }

    /// What the agent's own shard says; nil while it has not heard of its configuration.
    func live(_ agent: AgentID) async throws -> AgentView? { try await system.agent(agent).view() }
}
