import Cluster
import ContactCentre
import Primitives
import Routing

/// Selects the queues and agents of a statistics request, including recently deleted ones.
struct StatisticsScope {
    let request: APIRequest
    let centre: CentreState
    let services: APIServices

    /// The time for which a deleted queue or agent is reported: a day and the half-hours at both ends.
    private static let retention = TimeSpan.seconds(25 * 3_600)

    /// Returns the queue that the request names, or all that the caller may see.
    func queues() async throws -> [QueueID: QueueSettings] {
        let named = request.query["queue"].map { QueueID($0) }
        var queues = centre.queues.mapValues(\.document).filter { $0.key == named ?? $0.key && sees($0.value.division) }
        let deleted = try await StatisticsReport.each(recent(centre.deletedQueues, only: named)) { [services] id in
            services.node.format >= .v24 ? try await services.system.queue(id).settings() : QueueSettings()
        }
        for (id, settings) in deleted where sees(settings.name.isEmpty ? nil : settings.division) {
            queues[id] = settings
        }
        return queues
    }

    /// Returns the agent that the request names, or all that the caller may see. If those are too many, returns the
    /// members of the named queue.
    func agents() async throws -> [AgentID] {
        let (named, limit) = (request.query["agent"].map { AgentID($0) }, StatisticsReport.agentLimit)
        let listed = request.ids
        let candidates: [AgentID] = named.map { [$0] } ?? listed?.map { AgentID($0) } ?? centre.agents.keys.sorted()
        var ids = candidates.filter { id in centre.agents[id].map { sees($0.document.division) } ?? false }
        if ids.count > limit, let queue = request.query["queue"] {
            let members = Set(centre.members[QueueID(queue)]?.document.map(\.agent) ?? [])
            ids = ids.filter(members.contains)
        }
        guard ids.count <= limit || request.query["limit"] != nil else {
            throw Problem.invalidQuery(
                "groupBy", "would ask \(ids.count) agents, more than \(limit): name a queue or an agent, or set limit")
        }
        let deletions = centre.deletedAgents.filter { listed?.contains($0.key.key) ?? true }
        let deleted = try await StatisticsReport.each(recent(deletions, only: named)) { [services] id in
            try await services.live(id)?.settings
        }
        for case (let id, let settings?) in deleted where sees(settings.knowsDivision ? settings.division : nil) {
            ids.append(id)
        }
        if let named, ids.isEmpty { throw Problem.notFound("agent '\(named.key.prefix(64))'") }
        return ids
    }

    /// Leaves out a deleted queue without counts, and a service line of another division.
    func shows(_ row: StatisticsBody.Line) -> Bool {
        if let queue = row.queue, centre.queues[queue] == nil, row.counts == ContactCounts() { return false }
        guard row.subject == .serviceLine, let line = centre.serviceLines[row.name ?? ""] else { return true }
        return sees(line.document.division)
    }

    /// An unknown division, nil, is visible only to a caller who sees all divisions.
    private func sees(_ division: String?) -> Bool {
        division.map(request.principal.sees(division:)) ?? (request.principal.divisions == nil)
    }

    /// Returns the deletions within the retention time, newest first.
    private func recent<ID>(_ deletions: [ID: UInt64], only named: ID?) -> [ID] {
        let oldest = UInt64(clamping: (services.now + Self.retention * -1).milliseconds)
        let found = deletions.filter { $0.value >= oldest && $0.key == named ?? $0.key }
        return found.sorted { $0.value > $1.value }.map(\.key)
    }
}
