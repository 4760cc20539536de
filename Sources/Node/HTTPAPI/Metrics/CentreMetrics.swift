import Cluster
import ContactCentre
import HTTPServing
import Primitives
import Routing

/// Metrics of the queues and agents whose shards this node leads, so that a sum over the nodes counts each once.
///
/// They come from the node's own replicas: a scrape works without a quorum.
actor CentreMetrics {
    /// The most queues with a label of their own, in order of id. The rest share one.
    private static let queueLimit = 1_000
    /// A reading visits every waiting list and agent, and `/metrics` needs no token, so scrapes share one for this
    /// long.
    private static let reuse = TimeSpan.seconds(1)

    private struct Load {
        var waiting = 0.0
        var alerting = 0.0
        var connected = 0.0
        var longestWait = 0.0

        mutating func add(_ queue: QueueState, at now: Instant) {
            let census = queue.tickets.census
            waiting += Double(census.waiting)
            alerting += Double(census.alerting)
            connected += Double(census.connected)
            longestWait = max(longestWait, (now - queue.oldestWaitingSince(at: now)).seconds)
        }
    }

    private var last: (time: Instant, reading: Task<String, Never>)?

    func text(leading shards: Set<ShardID>, _ services: APIServices) async -> String {
        if let last, services.realNow - last.time < Self.reuse { return await last.reading.value }
        let reading = Task { await Self.queues(shards, services) + Self.agents(shards, services) }
        last = (services.realNow, reading)
        return await reading.value
    }

    private static func queues(_ shards: Set<ShardID>, _ services: APIServices) async -> String {
        var loads: [String: Load] = [:]
        let ids = services.configurationCache.current.queues.keys.sorted()
        let led = ids.map(\.entity).filter { services.node.knownShard(of: $0).map(shards.contains) ?? false }
        let states = await services.node.replicas(of: led, as: QueueState.self)
        for (rank, id) in ids.enumerated() {
            guard let queue = states[id.entity] else { continue }
            loads[rank < queueLimit ? id.key : "(other)", default: Load()].add(queue, at: services.now)
        }
        let sorted = loads.sorted { $0.key < $1.key }
        var text = PrometheusText()
        func gauge(_ name: String, _ help: String, _ value: (Load) -> Double) {
            text.family(name, .gauge, help)
            for (queue, load) in sorted { text.sample(name, ["queue": queue], value(load)) }
        }
        gauge("tandem_queue_waiting", "Interactions that wait for an agent.", \.waiting)
        gauge("tandem_queue_alerting", "Interactions that are offered to an agent.", \.alerting)
        gauge("tandem_queue_connected", "Interactions that are with an agent.", \.connected)
        gauge("tandem_queue_longest_wait_seconds", "The age of the oldest waiting interaction.", \.longestWait)
        return text.text
    }

    private static func agents(_ shards: Set<ShardID>, _ services: APIServices) async -> String {
        var statuses: [RoutingStatus: Double] = [:]
        var presences: [Presence: Double] = [:]
        let led = services.configurationCache.current.agents.keys.map(\.entity)
            .filter { services.node.knownShard(of: $0).map(shards.contains) ?? false }
        let states = await services.node.replicas(of: led, as: AgentState.self)
        for id in led {
            let agent = states[id]
            statuses[agent?.routingStatus ?? .offQueue, default: 0] += 1
            presences[agent?.presence ?? .offline, default: 0] += 1
        }
        var text = PrometheusText()
        text.family("tandem_agents", .gauge, "Agents by routing status.")
        for status in RoutingStatus.allCases {
            text.sample("tandem_agents", ["status": status.rawValue], statuses[status] ?? 0)
        }
        text.family("tandem_agents_by_presence", .gauge, "Agents by presence.")
        for presence in Presence.allCases {
            text.sample("tandem_agents_by_presence", ["presence": presence.description], presences[presence] ?? 0)
        }
        return text.text
    }
}
