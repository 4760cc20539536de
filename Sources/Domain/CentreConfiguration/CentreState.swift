public import Primitives

/// The configuration as one entity with one version: skills, queues, agents, memberships and other documents.
///
/// Every node caches this value by fetching its `changes`. Queues and agents receive their settings as logged commands
/// with the version. Only `apply` and decoding write the fields.
public struct CentreState: Entity, Equatable {
    public typealias Command = CentreCommand
    public typealias Event = CentreChange
    public struct Soft: Sendable, Equatable {}

    public static var kind: EntityKind { .centre }
    public static var dueCommand: CentreCommand { .due }
    public static func recoveredCommand(_ shard: ShardID) -> CentreCommand { .recovered(shard) }
    public static func freshSoft() -> Soft { Soft() }
    /// The key of the cluster's only configuration entity.
    public static let key = "centre"
    public static let id = EntityID(.centre, key)
    /// The most bytes of changes in one reply, well below a frame's limit. The cache then requests the rest.
    public static let replyLimit = 1 << 20
    /// A reply with at most this many bytes of changes omits none.
    public static let completeReplyLimit = replyLimit / 2
    /// The most bytes of one queue's effective settings, below the limit for one log entry.
    static let settingsLimit = 704 << 10
    /// More than the bytes of a membership with an id of 64 characters.
    static let largestMemberBytes = 96
    /// The most groups that an agent's document can name.
    public static let agentGroupLimit = 500

    /// A document with the version that wrote it.
    public struct Versioned<Document: Sendable & Equatable>: Sendable, Equatable {
        public let version: UInt64
        public let document: Document
    }

    public internal(set) var version: UInt64 = 0
    /// The version of the first change. It distinguishes this log from one that a forced recovery has restarted.
    public internal(set) var origin: UInt64 = 0
    public internal(set) var skills: [String: Versioned<SkillDocument>] = [:]
    public internal(set) var queues: [QueueID: Versioned<QueueSettings>] = [:]
    public internal(set) var agents = BucketedMap<AgentID, Versioned<AgentSettings>>()
    public internal(set) var members: [QueueID: Versioned<[Membership]>] = [:]
    public internal(set) var groups: [String: Versioned<GroupDocument>] = [:]
    public internal(set) var schedules: [String: Versioned<ScheduleDocument>] = [:]
    public internal(set) var serviceLines: [String: Versioned<ServiceLine>] = [:]
    public internal(set) var treatments: [String: Versioned<Treatment>] = [:]
    /// Keyed by the events' type.
    public internal(set) var eventTypes: [String: Versioned<EventType>] = [:]
    public internal(set) var wrapUpCodes: [String: Versioned<WrapUpCode>] = [:]
    public internal(set) var rules: [RuleID: Versioned<RuleRecord>] = [:]
    public internal(set) var worktypes: [String: Versioned<Worktype>] = [:]
    public internal(set) var workbins: [String: Versioned<Workbin>] = [:]
    /// The default utilization, which an agent's own rules override.
    public internal(set) var utilization = Versioned(version: 0, document: UtilizationRules())
    public internal(set) var organization = Versioned(version: 0, document: OrganizationSettings())
    /// The version of the last change to a member list or group that had the agent before or afterwards.
    var membershipVersions = BucketedMap<AgentID, UInt64>()
    /// Tombstones by name, so that a cache learns of a removal however late it fetches.
    var removed: [String: Versioned<CentreChange.What>] = [:]
    /// A queue or agent without an entry is on the shard of its hash.
    var placements = BucketedMap<EntityID, Versioned<EntityPlacement>>()
    var indexes = Indexes()
    var touchedGroups = TouchedGroups()

    public init(key: String) {}

    public func nextDue(soft: Soft) -> Instant? { nil }

    public mutating func apply(_ change: CentreChange, at time: Instant) {
        version = max(version, change.version)
        if origin == 0 { origin = change.version }
        let version = change.version
        removed[change.what.name] = change.what.isRemoval ? Versioned(version: version, document: change.what) : nil
        switch change.what {
        case .skill(let id, let document): skills[id] = document.map { Versioned(version: version, document: $0) }
        case .queue(let id, let document):
            let opened = Set(queues[id]?.document.routing.method.groups ?? [])
            // The members of groups that the queue starts or stops using need new settings.
            for group in opened.symmetricDifference(document?.routing.method.groups ?? []) { touch(group, version) }
            store(queue: id, document, version)
            if document == nil { setMembers(id, nil, version) }
        case .agent(let id, let document):
            store(agent: id, document, version)
            if document == nil { removeEverywhere(id, version) }
        case .group(let id, let document):
            touch(id, version)
            store(group: id, document, version)
            touch(id, version)
        case .members(let id, let list): setMembers(id, list, version)
        case .utilization(let rules): utilization = Versioned(version: version, document: rules)
        case .organization(let settings): organization = Versioned(version: version, document: settings)
        case .schedule(let id, let document): schedules[id] = document.map { Versioned(version: version, document: $0) }
        case .serviceLine(let id, let line): serviceLines[id] = line.map { Versioned(version: version, document: $0) }
        case .treatment(let id, let one): treatments[id] = one.map { Versioned(version: version, document: $0) }
        case .eventType(let id, let type): eventTypes[id] = type.map { Versioned(version: version, document: $0) }
        case .wrapUpCode(let id, let code): wrapUpCodes[id] = code.map { Versioned(version: version, document: $0) }
        case .rules(let id, let record): rules[id] = record.map { Versioned(version: version, document: $0) }
        case .worktype(let id, let new): worktypes[id] = new.map { Versioned(version: version, document: $0) }
        case .workbin(let id, let new): workbins[id] = new.map { Versioned(version: version, document: $0) }
        case .placement(let entity, let placement): store(placement: placement, of: entity, version)
        case .agentInGroups(let id, let document, let names):
            store(agent: id, document, version)
            for name in Set(names).symmetricDifference(groups(of: id)).sorted() {
                guard groups[name] != nil else { continue }
                touch(name, version)
                touch(member: id, version)
                store(id, inGroup: name, isMember: names.contains(name), version)
            }
        }
    }

    private mutating func setMembers(_ queue: QueueID, _ list: [Membership]?, _ version: UInt64) {
        for member in (members[queue]?.document ?? []) + (list ?? []) { touch(member: member.agent, version) }
        store(members: queue, list, version)
    }

    private mutating func touch(_ group: String, _ version: UInt64) {
        if touchedGroups.version != version { touchedGroups = TouchedGroups(version: version) }
        guard touchedGroups.ids.insert(group).inserted else { return }
        for agent in groups[group]?.document.agents ?? [] { touch(member: agent, version) }
    }

    mutating func touch(member: AgentID, _ version: UInt64) {
        if touchedGroups.version != version { touchedGroups = TouchedGroups(version: version) }
        membershipVersions.set(member, to: version, version: version)
    }

    private mutating func removeEverywhere(_ agent: AgentID, _ version: UInt64) {
        for id in groups(of: agent) { store(agent, inGroup: id, isMember: false, version) }
        for queue in queues(of: agent) {
            indexes.queuesOfAgent.update(queue, from: [agent], to: nil)
            guard var list = members.removeValue(forKey: queue)?.document else { continue }
            list.removeAll { $0.agent == agent }
            members[queue] = Versioned(version: version, document: list)
        }
    }

    /// Returns the settings that the queue entity receives, with members and groups, or nil if it is not configured.
    public func effective(_ id: QueueID) -> QueueSettings? {
        guard var settings = queues[id]?.document else { return nil }
        let opened = settings.routing.method.groups.map { ($0, groups[$0]) }
        let schedule = settings.callback.schedule.flatMap { schedules[$0] }
        settings.callableHours = schedule.map { CallableHours($0.document.hours) }
        let versions = [queues[id]?.version, members[id]?.version, schedule?.version] + opened.map(\.1?.version)
        settings.version = versions.compactMap(\.self).max() ?? 0
        settings.members = members[id]?.document ?? []
        settings.groups = opened.map { AgentGroup($0, $1?.document.agents ?? []) }
        return settings
    }

    /// Returns the version of the agent's effective settings. It can advance while they stay the same.
    public func effectiveVersion(of id: AgentID) -> UInt64? {
        agents[id].map { max($0.version, membershipVersions[id] ?? 0, utilization.version) }
    }

    /// Returns the agent's document with its queues, or nil if the agent is not configured.
    public func effective(_ id: AgentID) -> AgentSettings? {
        guard var settings = agents[id]?.document, let version = effectiveVersion(of: id) else { return nil }
        settings.version = version
        settings.utilization = settings.utilization.over(utilization.document)
        // Queues that can open to one of the agent's groups also report their waiting work to the agent.
        let others = groups(of: id).flatMap { indexes.queuesOfGroup[$0] }
        settings.queues = others.isEmpty ? queues(of: id) : Set(queues(of: id) + others).sorted()
        return settings
    }

    /// Returns the agents whose ``effectiveVersion(of:)`` is above a version.
    public func agents(touchedAfter since: UInt64) -> Set<AgentID> {
        if utilization.version > since { return Set(agents.keys) }
        var touched: Set<AgentID> = []
        for (id, agent) in agents.candidates(after: since) where agent.version > since { touched.insert(id) }
        for (id, version) in membershipVersions.candidates(after: since) where version > since && agents[id] != nil {
            touched.insert(id)
        }
        return touched
    }

    /// Returns the latest state of each document that was written or removed after a version, in order of version.
    /// The changes of a version are sorted only when the caller reaches them.
    public func changes(after since: UInt64) -> some Sequence<CentreChange> {
        let written = since < version ? documents(writtenAfter: since) : [:]
        return written.sorted { $0.key < $1.key }.lazy.flatMap { version, documents -> [CentreChange] in
            let names = documents.map { $0.name }
            let order = names.indices.sorted { names[$0] < names[$1] }
            return order.map { CentreChange(version: version, what: documents[$0]) }
        }
    }

    private func documents(writtenAfter since: UInt64) -> [UInt64: [CentreChange.What]] {
        var all: [UInt64: [CentreChange.What]] = [:]
        func add<ID, Document>(
            _ documents: some Sequence<(key: ID, value: Versioned<Document>)>,
            _ what: (ID, Document) -> CentreChange.What
        ) {
            for (id, stored) in documents where stored.version > since {
                all[stored.version, default: []].append(what(id, stored.document))
            }
        }
        add(removed) { $1 }
        add(skills) { .skill($0, $1) }
        add(agents.candidates(after: since)) { .agent($0, $1) }
        add(queues) { .queue($0, $1) }
        add(groups) { .group($0, $1) }
        add(members) { .members($0, $1) }
        add(schedules) { .schedule($0, $1) }
        add(serviceLines) { .serviceLine($0, $1) }
        add(treatments) { .treatment($0, $1) }
        add(eventTypes) { .eventType($0, $1) }
        add(wrapUpCodes) { .wrapUpCode($0, $1) }
        add(rules) { .rules($0, $1) }
        add(worktypes) { .worktype($0, $1) }
        add(workbins) { .workbin($0, $1) }
        add(placements.candidates(after: since)) { .placement($0, $1) }
        add(["": utilization]) { .utilization($1) }
        add(["": organization]) { .organization($1) }
        return all
    }

    /// Every division that a queue, service line, worktype, workbin or agent names, sorted.
    public var divisions: [String] {
        let queues = queues.values.map(\.document.division) + serviceLines.values.map(\.document.division)
        let work = worktypes.values.map(\.document.division) + workbins.values.map(\.document.division)
        return Set(queues + work + agents.entries.map(\.value.document.division)).sorted()
    }
}
