import AppCore
import Flows
import Foundation
import TandemSDK

/// Finds out whether anyone is on queue to answer a visitor. What cannot be read counts as staffed.
struct WidgetStaffing: Sendable {
    private let services: Services
    private let queues: QueueStaffing
    private let lines = ExpiringCache<String, ServiceLine?>(lifetime: 10, capacity: 1_000)

    init(_ services: Services) {
        self.services = services
        queues = QueueStaffing(services)
    }

    /// Returns the ids of the topics that nobody would answer now. A flow answers all of them.
    func unstaffedTopics(of deployment: WebDeployment) async -> Set<String> {
        guard deployment.flow == nil else { return [] }
        var unstaffed = Set<String>()
        for topic in deployment.topics {
            let line = await line(of: topic)
            guard let queue = line?.queue ?? topic.queue else { continue }
            let skills = Self.skills(of: topic, on: line)
            if await queues.hasNobody(in: queue, for: deployment.mediaType, with: skills) { unstaffed.insert(topic.id) }
        }
        return unstaffed
    }

    func waitsForNobody(_ conversation: Conversation) async -> Bool {
        guard conversation.state == "waiting" else { return false }
        return await queues.hasNobody(for: conversation)
    }

    /// The topic's language, and its levels of a skill, replace those of the line.
    private static func skills(of topic: WebTopic, on line: ServiceLine?) -> [SkillRequest] {
        var skills = topic.skillRequests ?? []
        let language: [SkillRequest] = (topic.language ?? line?.language).map { [SkillRequest($0)] } ?? []
        for request in (line?.skills ?? []) + language where !skills.contains(where: { $0.skill == request.skill }) {
            skills.append(request)
        }
        return skills
    }

    private func line(of topic: WebTopic) async -> ServiceLine? {
        guard let line = topic.serviceLine else { return nil }
        return await lines.value(for: line, now: services.now) {
            try? await withTimeLimit(QueueStaffing.timeLimit) {
                try await services.activity.cluster.serviceLine(line)
            }
        }
    }
}
