internal import Cluster
internal import Primitives
public import Routing

/// Finds or creates the customer of an interaction, and applies that customer's treatment.
///
/// Concurrent first contacts with the same identifiers get the same customer, because the first identifier's shard
/// picks one. Further identifiers are never added to an existing customer, since a sender can claim any address.
/// Make one resolver for each request: its timeout starts when it is created.
public struct CustomerResolver {
    /// The limit for all calls together.
    private static let timeout = TimeSpan.seconds(2)

    private let context: UseCaseContext
    private let deadline: Instant
    private var system: TandemSystem { context.system }

    public init(_ context: UseCaseContext) {
        self.context = context
        deadline = context.realNow + Self.timeout
    }

    /// Looks up the first identifier that has a holder, in any spelling.
    ///
    /// Returns `known`, `ambiguous`, or nil if none has one.
    /// - Parameter isVisible: selects the holders that count.
    public func find(
        _ identifiers: [CustomerIdentifier], where isVisible: (CustomerID) async throws -> Bool = { _ in true }
    ) async throws -> Identification? {
        try await lookUp(identifiers.flatMap { [$0] + $0.otherSpellings }, where: isVisible)
    }

    private func lookUp(
        _ identifiers: [CustomerIdentifier], where isVisible: (CustomerID) async throws -> Bool = { _ in true }
    ) async throws -> Identification? {
        for identifier in identifiers {
            let holders = try await system.call(until: deadline) { try await system.identifier(identifier).holders() }
            var visible: [CustomerID] = []
            for holder in holders where try await isVisible(holder) { visible.append(holder) }
            if let found = try await identification(of: visible) { return found }
        }
        return nil
    }

    /// Sets the customer, last agent and treatment, and applies decision tables. A claim is routed as anonymous.
    ///
    /// If a lookup or a table fails, marks the work as degraded so it is still routed.
    func classify(_ work: inout NewConversation, for request: ConversationRequest) async {
        await identify(&work, for: request)
        work.routing.customer = work.identification.customer
        work.routing.isDegraded = work.identification == .degraded
        // Outbound work stays with the agent or the queue that started it.
        guard !work.isOutbound else { return }
        let centre = await configuration(for: work)
        let tables = TableRouting(
            context: context, centre: centre, deadline: deadline, seesDivision: request.seesDivision)
        func needsLastAgent(_ work: NewConversation) -> Bool {
            work.routing.targets.lastAgent == nil && centre.queues[work.queue]?.document.routing.lastAgent != nil
        }
        var known: CustomerView?
        if let customer = work.identification.customer, work.basis.allowsRouting,
            needsLastAgent(work) || !centre.treatments.isEmpty || tables.lineTable(of: work) != nil
        {
            do {
                known = try await CustomerGroup(of: customer, system, allowsStale: true, until: deadline)?.whole
            } catch {
                work.routing.isDegraded = true
            }
        }
        await tables.route(&work, known.map { CustomerFacts($0, at: context.now) })
        if needsLastAgent(work) { work.routing.targets.lastAgent = known?.history.lastAgent(at: context.now) }
    }

    /// Returns the cached configuration, or the current one if the work's service line is newer than the cache.
    private func configuration(for work: NewConversation) async -> CentreState {
        let cached = context.configurationCache.current
        guard let line = work.routing.line?.id, cached.serviceLines[line] == nil else { return cached }
        return (try? await system.call(until: deadline) { try await context.configuration.read() }) ?? cached
    }

    private static func identifiers(of work: NewConversation, _ request: ConversationRequest) -> [CustomerIdentifier] {
        func given(_ kinds: [CustomerIdentifier.Kind]) -> [CustomerIdentifier] {
            kinds.compactMap { kind in
                work.customer.first { $0.name == kind.rawValue }.flatMap {
                    try? CustomerIdentifier(kind, normalizing: $0.value)
                }
            }
        }
        // A work item has no channel, so any identifier that its source names counts.
        if request.medium == .workitem { return given([.externalID, .email, .phone, .handle]) }
        let identifiers = given(CustomerIdentifier.Kind.identifying(work.media))
        // Web messaging has no number or handle, so it identifies its visitors as a chat does.
        return identifiers.isEmpty && work.media == .message ? given([.email]) : identifiers
    }

    /// A thread keeps its link if the message has no identifier, or repeats a claim that was confirmed or corrected.
    private func identify(_ work: inout NewConversation, for request: ConversationRequest) async {
        if let given = request.customer {
            work.identification = .known(given)
            return
        }
        let identifiers = Self.identifiers(of: work, request)
        if identifiers.isEmpty || work.isUnverified, let thread = work.thread,
            let earlier = await self.work(of: thread),
            earlier.ignoresClaims || (identifiers.isEmpty && earlier.identification.customer != nil)
        {
            work.inheritLink(of: earlier, at: system.node.format)
        } else {
            work.identification = await resolve(identifiers)
        }
    }

    private func work(of thread: ThreadID) async -> NewConversation? {
        try? await system.call(until: deadline) { try await Threading(thread, context).current()?.work }
    }

    private func resolve(_ identifiers: [CustomerIdentifier]) async -> Identification {
        guard !identifiers.isEmpty else { return .anonymous }
        do {
            // The local replica usually has existing customers. It can lag, so a miss goes to the shard's leader.
            var remoteSpellings: [CustomerIdentifier] = []
            for identifier in identifiers {
                if let found = try await lookUpLocally(identifier) { return found }
                for spelling in identifier.otherSpellings {
                    if let found = try await lookUpLocally(spelling) { return found }
                    // Other spellings gain no holders, so a miss in a local replica is final.
                    if !hasReplica(of: spelling) { remoteSpellings.append(spelling) }
                }
            }
            // With a single identifier, the claim also does the lookup.
            let remaining = identifiers + remoteSpellings
            if remaining.count > 1, let found = try await lookUp(remaining) { return found }
            return try await claim(identifiers)
        } catch {
            return .degraded
        }
    }

    private func lookUpLocally(_ identifier: CustomerIdentifier) async throws -> Identification? {
        guard let holders = await system.node.replica(of: identifier.entity, as: IdentifierState.self)?.holders else {
            // An evicted identifier is not a miss. Its leader loads it.
            return await system.node.replicaHas(identifier.entity) ? try await lookUp([identifier]) : nil
        }
        return try await identification(of: holders, allowsStale: true)
    }

    private func hasReplica(of identifier: CustomerIdentifier) -> Bool {
        let map = system.node.map
        return map.replicas(of: map.shard(of: identifier.entity)).contains(system.node.id)
    }

    /// Treats several holders as one customer only if they are merged.
    private func identification(of holders: [CustomerID], allowsStale: Bool = false) async throws -> Identification? {
        guard let first = holders.first else { return nil }
        guard holders.count > 1 else { return .known(first) }
        let group = try await CustomerGroup(of: first, system, allowsStale: allowsStale, until: deadline)
        return Set(holders).isSubset(of: group?.members.map(\.id) ?? []) ? .known(first) : .ambiguous
    }

    /// Claims the free identifiers for a new customer, unless another customer holds the first one.
    private func claim(_ identifiers: [CustomerIdentifier]) async throws -> Identification {
        let candidate = CustomerID(IDFormat.customer.random(using: context.random))
        for (index, identifier) in identifiers.enumerated() {
            let holders = try await system.call(until: deadline) {
                try await system.identifier(identifier).claim(for: candidate)
            }
            if holders == [candidate] || context.planted == .ignoreIdentifierHolder {
                // The identifier sends the same command, but the customer must exist before this request returns.
                try await system.call(until: deadline) { try await system.customer(candidate).adopt(identifier) }
            } else if index == 0, let found = try await identification(of: holders) {
                return found
            }
        }
        return .known(candidate)
    }
}
