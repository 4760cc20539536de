public import Cluster
public import Primitives
public import Routing
internal import Synchronization

/// A node's cache of the configuration.
///
/// It also sends changed settings to the queues and agents that this node leads, as logged commands with the
/// configuration version. It fetches changes when the configuration entity publishes an event, and once a second in
/// case an event was lost.
public final class ConfigurationCache: Sendable {
    private struct State {
        var copy = CentreState(key: CentreState.key)
        var isLoaded = false
        var isFetching = false
        var needsRefetch = false
        /// The shards that this node led at the last poll, and for which it has skipped no change since.
        var led: Set<ShardID> = []
        var observer: (@Sendable (Set<AgentID>) -> Void)?
        /// The rules of the schedules' time zones at the last poll.
        var zoneRules: [String: ZoneOffsets] = [:]
    }

    private static let retry = TimeSpan.seconds(1)

    public let receptions: ReceptionCache
    let tables = TableCache()
    private let lines: LineAnnouncer
    private let node: ClusterNode
    private let zones: @Sendable (String) -> ZoneOffsets?
    private let state = Mutex(State())

    /// - Parameter zones: returns the UTC offsets of a time zone, given its IANA name.
    public init(node: ClusterNode, zones: @escaping @Sendable (String) -> ZoneOffsets?) {
        self.node = node
        self.zones = zones
        receptions = ReceptionCache(zones: zones)
        lines = LineAnnouncer(node: node, receptions: receptions)
    }

    /// The cached configuration, which lags the configuration entity by at most one message.
    public var current: CentreState { state.withLock { $0.copy } }

    /// False until the configuration entity has replied once. Until then ``current`` is empty and must not be trusted.
    public var isLoaded: Bool { state.withLock { $0.isLoaded } }

    /// Sets the function that receives newly deleted agents, after ``current`` reflects their deletion.
    public func onAgentsDeleted(_ observer: @escaping @Sendable (Set<AgentID>) -> Void) {
        state.withLock { $0.observer = observer }
    }

    /// Starts fetching changes. Call once, after the node has started.
    public func start() {
        let centre = EntityID(.centre, CentreState.key)
        let shard = node.settings.map.shard(of: centre)
        _ = node.events.read([shard], about: [centre], after: nil) { [weak self] _ in
            guard let self else { return false }
            fetch()
            return true
        }
        poll()
    }

    private func poll() {
        fetch()
        configureTakenOver()
        refreshZoneRules()
        lines.announce(current)
        node.world.loops[0].schedule(after: Self.retry) { [weak self] in self?.poll() }
    }

    /// Configures all entities of the shards that this node has started to lead, because the previous leader may have
    /// stopped partway.
    private func configureTakenOver() {
        let map = node.settings.map
        let led = Set((0..<map.shardCount).map { ShardID($0) }.filter { node.leader(of: $0) == node.id })
        let (new, copy) = state.withLock { state in
            defer { state.led = led }
            return (led.subtracting(state.led), state.copy)
        }
        guard !new.isEmpty, copy.version > 0 else { return }
        configureChanged(CentreState(key: CentreState.key), copy) { node.knownShard(of: $0).map(new.contains) ?? false }
    }

    /// Configures the queues with callable hours again after the system's zone data has changed.
    private func refreshZoneRules() {
        let centre = current
        var rules: [String: ZoneOffsets] = [:]
        for name in Set(centre.schedules.values.map(\.document.hours.zone)) { rules[name] = zones(name) }
        let hasChanged = state.withLock { state in
            defer { state.zoneRules = rules }
            return state.zoneRules != rules
        }
        guard hasChanged else { return }
        let queues = Set(centre.queues.filter { $0.value.document.callback.schedule != nil }.map(\.key.entity))
        configureChanged(CentreState(key: CentreState.key), centre) { queues.contains($0) }
    }

    private func fetch() {
        let since = state.withLock { state -> UInt64? in
            state.needsRefetch = state.isFetching
            guard !state.isFetching else { return nil }
            state.isFetching = true
            return state.copy.version
        }
        guard let since else { return }
        let context = CallContext(timeout: .seconds(2))
        node.submit(
            CentreCommand.changes(since: since), to: EntityID(.centre, CentreState.key), context: context
        ) { [weak self] result in self?.fetched(result, since: since) }
    }

    private func fetched(_ result: Result<CallReply, CallError>, since: UInt64) {
        if case .success(let answer) = result,
            case .changes(let changes, let version, _) = Self.reply(answer, as: CentreReply.self)
        {
            apply(changes, upTo: version)
        }
        let again = state.withLock { state in
            state.isFetching = false
            return state.needsRefetch
        }
        if again { fetch() }
    }

    static func reply<Reply: EntityMessage>(_ answer: CallReply, as type: Reply.Type) -> Reply? {
        switch answer {
        case .typed(let message): message as? Reply
        case .bytes(let bytes): try? Reply(decoding: bytes)
        }
    }

    private func apply(_ changes: [CentreChange], upTo version: UInt64) {
        let (before, after) = state.withLock { state -> (CentreState, CentreState) in
            let before = state.copy
            state.isLoaded = true
            // A configuration entity that lost its log has an older version than this cache. Keep the cached copy until
            // a newer version arrives.
            guard version > before.version else { return (before, before) }
            // There may be more changes than fit into one reply.
            state.needsRefetch = true
            for change in changes { state.copy.apply(change, at: .zero) }
            // Under the lock, so that the directory has every entity of `current`.
            addToDirectory(changes, of: state.copy)
            return (before, state.copy)
        }
        guard before.version != after.version else { return node.markDirectoryLoaded() }
        configureChanged(before, after) { _ in true }
        let deleted = Set(after.deletedAgents.filter { $0.value > before.version }.keys)
        if !deleted.isEmpty { state.withLock { $0.observer }?(deleted) }
        lines.announce(after)
    }

    private func addToDirectory(_ changes: [CentreChange], of centre: CentreState) {
        let count = node.settings.map.shardCount
        let entities = changes.compactMap(\.what.placedEntity)
        node.addToDirectory(entities.compactMap { id in centre.shard(of: id, among: count).map { (id, $0) } })
        if !centre.placementGroups.isEmpty { node.allowGroups() }
    }

    private func configureChanged(_ before: CentreState, _ after: CentreState, where concerns: (EntityID) -> Bool) {
        // A new leader starts from an empty copy, so it also completes the deletions that its predecessor missed.
        let deletedQueues = after.deletedQueues.filter { $0.value > before.version }
        let deletedAgents = after.deletedAgents.filter { $0.value > before.version }
        for id in Set(deletedQueues.keys).union(after.queues.keys).sorted()
        where concerns(id.entity) && claim(id.entity) {
            var settings = after.effective(id) ?? QueueSettings(version: deletedQueues[id] ?? 0, media: [])
            if let zone = settings.callableHours?.hours.zone { settings.callableHours?.offsets = zones(zone) ?? .utc }
            if settings.version != before.effective(id)?.version {
                configure(QueueCommand.configure(settings), id.entity)
            }
        }
        for id in Set(deletedAgents.keys).union(after.agents(touchedAfter: before.version)).sorted()
        where concerns(id.entity) && claim(id.entity) {
            let settings = after.effective(id) ?? .deleted(version: deletedAgents[id] ?? 0)
            // Older releases retry through other nodes, and only a logged version stops such a late command.
            if node.format >= .v25, Self.isSame(before.effective(id), as: settings) {
                verify(settings, of: id)
            } else {
                configure(AgentCommand.configure(settings), id.entity)
            }
        }
    }

    private static func isSame(_ old: AgentSettings?, as new: AgentSettings) -> Bool {
        var old = old
        old?.version = new.version
        return old == new
    }

    /// Configures an agent only if it has other settings. A fetch omits overwritten versions, and an earlier leader
    /// may have sent one of those.
    private func verify(_ settings: AgentSettings, of id: AgentID) {
        node.submit(AgentCommand.view, to: id.entity) { [weak self] result in
            if case .success(let answer) = result, case .view(let view) = Self.reply(answer, as: AgentReply.self),
                Self.isSame(view.settings, as: settings)
            {
                return
            }
            self?.configure(AgentCommand.configure(settings), id.entity)
        }
    }

    /// Retries the command while this node leads the entity. Entities ignore older versions.
    private func configure(_ command: any EntityCommand, _ entity: EntityID) {
        guard claim(entity) else { return }
        node.submit(command, to: entity) { [weak self] result in
            guard let self, case .failure = result else { return }
            node.world.loops[0].schedule(after: Self.retry) { [weak self] in self?.configure(command, entity) }
        }
    }

    /// Returns whether this node leads the entity. If not, it configures the whole shard when it leads it again, even
    /// if no poll has seen the interruption.
    private func claim(_ entity: EntityID) -> Bool {
        guard let shard = node.knownShard(of: entity) else { return false }
        if node.leader(of: shard) == node.id { return true }
        state.withLock { _ = $0.led.remove(shard) }
        return false
    }
}
