import AppCore
import FlowEngine
import JSONDocuments
import TandemSDK

extension FlowLookups {
    /// A customer waits for the result, and a queue without a leader must not hold up the flow.
    private static let queueTimeLimit = Duration.seconds(3)

    func status(
        _ query: QueueQuery, division: String?, _ cluster: TandemClient, isRehearsal: Bool
    ) async throws -> FlowResult {
        let asked: JSONValue = ["skills": .list(query.skills.map { ["skill": .text($0)] })]
        let resolution = await names.resolve(asked, division: division)
        let skills = resolution.body.items(at: "skills").compactMap { $0.string(at: "skill") }
        do {
            let value = try await withTimeLimit(Self.queueTimeLimit) { try await figures(query, skills, cluster) }
            guard let value else { return .failure("The queue did not respond in time.") }
            var result = FlowResult(value: value)
            result.warning = resolution.warning
            return result
        } catch let error as TandemError where error.status == 404 {
            // The cluster's explanation quotes the computed id.
            return .failure("There is no such queue in the flow's division.")
        } catch let error as TandemError where error.status == 403 && isRehearsal {
            var result = FlowRequest.lookup(.queue(query)).assumedResult ?? FlowResult()
            result.warning = "Your roles do not show a queue's state, so a free agent is assumed."
            return result
        }
    }

    private func figures(_ query: QueueQuery, _ skills: [String], _ cluster: TandemClient) async throws -> JSONValue {
        let waiting = try await cluster.waitingList(ofQueue: query.queue, limit: 1).total
        var own: Conversation?
        if let id = query.conversation, id.isIdentifier { own = try await cluster.conversationIfPresent(id) }
        // A flow without a conversation counts the agents of all the queue's media types.
        var media = query.mediaType.map { [MediaType(rawValue: $0)] } ?? []
        if media.isEmpty { media = try await cluster.queue(query.queue).mediaTypes ?? [] }
        var wait = own?.ewt
        var position = own?.position ?? 1
        if own?.queue != query.queue || !["waiting", "alerting"].contains(own?.state) {
            wait = try await cluster.estimatedWait(
                inQueue: query.queue, mediaType: media.first ?? .voice, skills: skills)
            position = waiting + 1
        }
        let staffing = try await staffing(of: query.queue, for: media, with: skills, cluster)
        return [
            "waitSeconds": wait.map { .integer(Int64($0.seconds)) } ?? .null, "position": .integer(Int64(position)),
            "waiting": .integer(Int64(waiting)), "agentsOnQueue": .integer(Int64(staffing.onQueue)),
            "agentsFree": .integer(Int64(staffing.free)),
        ]
    }

    private func staffing(
        of queue: String, for media: [MediaType], with skills: [String], _ cluster: TandemClient
    ) async throws -> (onQueue: Int, free: Int) {
        var needed = skills.map { SkillRequest($0) }
        if !skills.isEmpty,
            try await cluster.document(.configuration(.queues, queue))["evaluation"] == "disregardSkills"
        {
            needed = []
        }
        return try await queueStaffing.agents(of: queue, for: media, with: needed)
    }
}
