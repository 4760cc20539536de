public import Cluster
public import Primitives
public import Routing
internal import Synchronization

/// A node's cache of the configuration.
///
/// It also sends changed settings to the queues and agents that this node leads, as logged commands with the
/// configuration version. It fetches changes when the configuration entity publishes an event, and once a second in
/// case an event was lost. It runs on the shards' loops, so it applies and sends a large change in slices.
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
        /// The version before each change whose settings are not all sent yet.
        var backlog: [UInt64] = []
    }

    /// The entities that have yet to receive a change.
    private struct Delivery {
        let before: CentreState
        let after: CentreState
        var queues: ArraySlice<(id: QueueID, settings: QueueSettings)>
        var agents: ArraySlice<AgentID>
        let deletedAgents: [AgentID: UInt64]

        var isDone: Bool { queues.isEmpty && agents.isEmpty }
    }

    /// Counts the commands in flight, and its creator. It calls a function when all have ended.
    private final class Slice: Sendable {
        private let open = Atomic(1)
        private let complete: @Sendable () -> Void

        init(complete: @escaping @Sendable () -> Void) { self.complete = complete }

        func begin() { open.add(1, ordering: .relaxed) }
        func end() { if open.subtract(1, ordering: .acquiringAndReleasing).newValue == 0 { complete() } }
    }

    private static let retry = TimeSpan.seconds(1)
    /// The documents and their members that one slice applies to the copy.
    private static let appliedLimit = 1_000
    /// The entities and their memberships that one slice configures. Each membership causes a message.
    private static let sentLimit = 500

    public let receptions: ReceptionCache
    let tables = TableCache()
    private let lines: LineAnnouncer
    private let node: ClusterNode
    private let zones: @Sendable (String) -> ZoneOffsets?
    private let state = Mutex(State())
    /// The next copy, while a reply is being applied.
    private let draft = Mutex<CentreState?>(nil)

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

    /// Whether this node is still applying or sending a large change up to this version.
    public func hasBacklog(upTo version: UInt64) -> Bool {
        draft.withLock { $0 != nil } && current.version < version
            || state.withLock { $0.backlog.contains { $0 < version } }
    }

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
        ) { [weak self] result in self?.fetched(result) }
    }

    private func fetched(_ result: Result<CallReply, CallError>) {
        guard case .success(let answer) = result,
            case .changes(let changes, let version, _) = Self.reply(answer, as: CentreReply.self)
        else { return endFetch() }
        let copy = current
        // A configuration entity that lost its log has an older version than this cache. Keep the cached copy until a
        // newer version arrives.
        guard version > copy.version, !changes.isEmpty else {
            state.withLock { $0.isLoaded = true }
            node.markDirectoryLoaded()
            return endFetch()
        }
        draft.withLock { $0 = copy }
        apply(changes, from: 0)
    }

    private func endFetch() {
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

    private func apply(_ changes: [CentreChange], from first: Int) {
        var (next, size) = (first, 0)
        let finished = draft.withLock { draft -> CentreState? in
            while next < changes.count, size < Self.appliedLimit {
                draft?.apply(changes[next], at: .zero)
                size += 1 + changes[next].what.memberCount
                next += 1
            }
            return next == changes.count ? draft.take() : nil
        }
        guard let finished else {
            return node.world.loops[0].schedule(after: .milliseconds(1)) { [weak self, next] in
                self?.apply(changes, from: next)
            }
        }
        publish(finished, with: changes)
        endFetch()
    }

    private func publish(_ after: CentreState, with changes: [CentreChange]) {
        let count = node.settings.map.shardCount
        let shards = changes.compactMap(\.what.placedEntity).compactMap { id in
            after.shard(of: id, among: count).map { (id, $0) }
        }
        let before = state.withLock { state in
            state.isLoaded = true
            // There may be more changes than fit into one reply.
            state.needsRefetch = true
            // Under the lock, so that the directory has every entity of `current`.
            node.addToDirectory(shards)
            if !after.placementGroups.isEmpty { node.allowGroups() }
            return exchange(&state.copy, with: after)
        }
        configureChanged(before, after, includingQueues: changes.contains { $0.what.mayChangeQueues }) { _ in true }
        let deleted = Set(after.deletedAgents.filter { $0.value > before.version }.keys)
        if !deleted.isEmpty { state.withLock { $0.observer }?(deleted) }
        lines.announce(after)
    }

    private func configureChanged(
        _ before: CentreState, _ after: CentreState, includingQueues: Bool = true, where concerns: (EntityID) -> Bool
    ) {
        state.withLock { $0.backlog.append(before.version) }
        // A new leader starts from an empty copy, so it also completes the deletions that its predecessor missed.
        let deletedQueues = after.deletedQueues.filter { $0.value > before.version }
        let deletedAgents = after.deletedAgents.filter { $0.value > before.version }
        var queues: ArraySlice<(id: QueueID, settings: QueueSettings)> = []
        for id in includingQueues ? Set(deletedQueues.keys).union(after.queues.keys).sorted() : []
        where concerns(id.entity) && claim(id.entity) {
            let settings = after.effective(id) ?? QueueSettings(version: deletedQueues[id] ?? 0, media: [])
            if settings.version != before.effective(id)?.version { queues.append((id, settings)) }
        }
        let agents = Array(after.agents(touchedAfter: before.version).union(deletedAgents.keys))
            .filter { concerns($0.entity) && claim($0.entity) }.sorted()
        send(Delivery(before: before, after: after, queues: queues, agents: agents[...], deletedAgents: deletedAgents))
    }

    /// Sends one slice, and the next when its commands have succeeded or failed.
    private func send(_ delivery: Delivery) {
        var (rest, size) = (delivery, 0)
        var queues: [(id: QueueID, settings: QueueSettings)] = []
        var agents: [AgentID] = []
        while size < Self.sentLimit, let queue = rest.queues.popFirst() {
            size += queue.settings.groups.reduce(1 + queue.settings.members.count) { $0 + $1.agents.count }
            queues.append(queue)
        }
        while size < Self.sentLimit, let id = rest.agents.popFirst() {
            size += 1 + delivery.after.queues(of: id).count
            agents.append(id)
        }
        var slice: Slice?
        if !rest.isDone {
            slice = Slice { [weak self, rest] in self?.node.world.loops[0].execute { [weak self] in self?.send(rest) } }
        }
        for (id, var settings) in queues {
            if let zone = settings.callableHours?.hours.zone { settings.callableHours?.offsets = zones(zone) ?? .utc }
            configure(QueueCommand.configure(settings), id.entity, in: slice)
        }
        let latest = current
        for id in agents { configure(id, for: delivery, latest: latest, in: slice) }
        if let slice { return slice.end() }
        state.withLock { state in
            if let index = state.backlog.firstIndex(of: delivery.before.version) { state.backlog.remove(at: index) }
        }
    }

    private func configure(_ id: AgentID, for delivery: Delivery, latest: CentreState, in slice: Slice?) {
        guard let settings = delivery.after.effective(id) else {
            let deleted = AgentSettings.deleted(version: delivery.deletedAgents[id] ?? 0)
            return configure(AgentCommand.configure(deleted), id.entity, in: slice)
        }
        let isSuperseded = latest.effectiveVersion(of: id) ?? 0 > settings.version
        // Older releases retry through other nodes, and only a logged version stops such a late command.
        if node.format >= .v25, Self.isSame(delivery.before.effective(id), as: settings) {
            if !isSuperseded { verify(settings, of: id, in: slice) }
        } else {
            // The agent then ignores the versions in between, and announces itself once.
            let newest = isSuperseded ? latest.effective(id) : nil
            configure(AgentCommand.configure(newest ?? settings), id.entity, in: slice)
        }
    }

    private static func isSame(_ old: AgentSettings?, as new: AgentSettings) -> Bool {
        var old = old
        old?.version = new.version
        return old == new
    }

    /// Configures an agent only if it has other settings. A fetch omits overwritten versions, and an earlier leader
    /// may have sent one of those.
    private func verify(_ settings: AgentSettings, of id: AgentID, in slice: Slice?) {
        guard claim(id.entity) else { return }
        slice?.begin()
        node.submit(AgentCommand.view, to: id.entity) { [weak self] result in
            defer { slice?.end() }
            if case .success(let answer) = result, case .view(let view) = Self.reply(answer, as: AgentReply.self),
                Self.isSame(view.settings, as: settings)
            {
                return
            }
            self?.configure(AgentCommand.configure(settings), id.entity, in: slice)
        }
    }

    /// Retries the command while this node leads the entity. Entities ignore older versions.
    private func configure(_ command: any EntityCommand, _ entity: EntityID, in slice: Slice? = nil) {
        guard claim(entity) else { return }
        slice?.begin()
        node.submit(command, to: entity) { [weak self] result in
            slice?.end()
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

extension CentreChange.What {
    /// False for the changes that a large centre makes by the thousand.
    fileprivate var mayChangeQueues: Bool {
        switch self {
        case .agent(_, _?), .placement: false
        default: true
        }
    }

    fileprivate var memberCount: Int {
        switch self {
        case .members(_, let list): list.count
        case .group(_, let group?): group.agents.count
        default: 0
        }
    }
}
