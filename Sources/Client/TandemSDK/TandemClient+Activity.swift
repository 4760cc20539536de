public import Foundation

extension TandemClient {
    private struct WaitEstimate: Decodable {
        let ewt: Conversation.EstimatedWait?
    }

    private struct AgentPage: Decodable {
        let items: [AgentActivity]
        let total: Int
        let nextCursor: String?
    }

    /// Returns what the agents are doing now: all of them, or the members of a queue.
    ///
    /// A node of an earlier release serves only the first page. The list's `total` then exceeds its `items`.
    public func agentActivity(queue: String? = nil) async throws -> ActivityList<AgentActivity> {
        var page: AgentPage = try await get(["activity", "agents"], query: ["queue": queue])
        var items = page.items
        guard page.nextCursor != nil else { return ActivityList(items: items, total: page.total) }
        while let cursor = page.nextCursor {
            do {
                page = try await get(["activity", "agents"], query: ["queue": queue, "cursor": cursor])
            } catch let error as TandemError where error.status == 400 {
                return ActivityList(items: items, total: max(page.total, items.count + 1))
            }
            items += page.items
        }
        return ActivityList(items: items, total: items.count)
    }

    /// - Parameter from: the RFC 3339 time at which the statistics start.
    public func queueActivity(
        queue: String? = nil, mediaType: MediaType? = nil, from: String? = nil
    ) async throws -> [QueueActivity] {
        try await items(
            ["activity", "queues"], query: ["queue": queue, "mediaType": mediaType?.rawValue, "from": from])
    }

    /// Returns what has changed, or nil until the cluster is at version floor 3.
    /// - Parameter position: the `next` of the previous result.
    public func activityChanges(after position: String?) async throws -> ActivityChanges? {
        do {
            return try await get(["activity", "changes"], query: ["after": position], as: ActivityChanges.self)
        } catch let error as TandemError where error.status == 404 || error.status == 422 {
            return nil
        }
    }

    /// Returns what these agents are doing now, without those who do not exist.
    public func agentActivity(ids: [String]) async throws -> [AgentActivity] {
        var agents: [AgentActivity] = []
        for part in Self.idLists(ids) {
            agents += try await get(["activity", "agents"], query: ["ids": part], as: AgentPage.self).items
        }
        return agents
    }

    /// Returns the load of these queues, or of all for nil, in one list for each request that it takes.
    public func queueActivity(ids: [String]?, mediaType: MediaType?, from: String?) async throws -> [QueueActivityList]
    {
        var lists: [QueueActivityList] = []
        for part in ids.map(Self.idLists) ?? [nil] {
            lists.append(
                try await get(
                    ["activity", "queues"], query: ["ids": part, "mediaType": mediaType?.rawValue, "from": from]))
        }
        return lists
    }

    private static func idLists(_ ids: [String]) -> [String?] {
        let perRequest = 100
        return stride(from: 0, to: ids.count, by: perRequest).map { list(Array(ids[$0...].prefix(perRequest))) }
    }

    /// Returns the open interactions in one state, by default those that wait.
    public func interactionActivity(
        queue: String? = nil, mediaType: MediaType? = nil, state: ConversationState? = nil, limit: Int? = nil
    ) async throws -> ActivityList<Conversation> {
        try await get(
            ["activity", "interactions"],
            query: [
                "queue": queue, "mediaType": mediaType?.rawValue, "state": state?.rawValue, "limit": limit?.description,
            ])
    }

    /// Returns the wait that new work can expect, or nil if the queue has no estimate.
    public func estimatedWait(
        inQueue id: String, mediaType: MediaType, skills: [String] = []
    ) async throws -> Conversation.EstimatedWait? {
        try await get(
            ["queues", id, "ewt"], query: ["mediaType": mediaType.rawValue, "skills": Self.list(skills)],
            as: WaitEstimate.self
        ).ewt
    }

    /// Returns the start of a queue's waiting list, in order.
    public func waitingList(ofQueue id: String, limit: Int? = nil) async throws -> ActivityList<WaitingConversation> {
        try await get(["queues", id, "waiting"], query: ["limit": limit?.description])
    }

    /// Returns the open periods of a service line within at most 366 days, by its present schedule and special days.
    public func openings(ofServiceLine id: String, from: Date, to: Date) async throws -> [OpenPeriod] {
        try await get(
            ["service-lines", id, "openings"],
            query: ["from": TandemJSON.text(of: from), "to": TandemJSON.text(of: to)],
            as: Page<OpenPeriod>.self
        ).items
    }

    /// Returns the figures of the half-hours from `from` to `to`.
    /// - Parameter groupBy: `queue` (the default), `media`, and one of `agent`, `skill`, `wrapUpCode` and `serviceLine`.
    public func statistics(
        from: Date? = nil, to: Date? = nil, queue: String? = nil, agent: String? = nil, groupBy: [String] = []
    ) async throws -> [StatisticsRow] {
        try await items(
            ["statistics"],
            query: [
                "from": from.map(TandemJSON.text), "to": to.map(TandemJSON.text), "queue": queue, "agent": agent,
                "groupBy": Self.list(groupBy),
            ])
    }

    /// - Parameter priorities: the priorities to compare, by default those that wait now.
    public func fairness(ofQueue id: String, priorities: ClosedRange<Int>? = nil) async throws -> QueueFairness {
        try await get(
            ["queues", id, "fairness"],
            query: [
                "lowestPriority": priorities?.lowerBound.description,
                "highestPriority": priorities?.upperBound.description,
            ])
    }

    public func continuityReport(queue: String? = nil) async throws -> ContinuityReport {
        try await get(["statistics", "continuity"], query: ["queue": queue])
    }

    public func continuitySessions(
        inQueue id: String, after cursor: String? = nil, limit: Int? = nil
    ) async throws -> Page<KnownCustomerSession> {
        try await get(["queues", id, "sessions"], query: ["cursor": cursor, "limit": limit?.description])
    }
}
