import AppCore
import Flows
import Foundation
import TandemSDK

/// Finds out whether anyone is on queue to answer a visitor. What cannot be read counts as staffed.
struct WidgetStaffing: Sendable {
    private let services: Services
    private let queues: QueueStaffing
    private let lineQueues = ExpiringCache<String, String?>(lifetime: 10, capacity: 1_000)

    init(_ services: Services) {
        self.services = services
        queues = QueueStaffing(services)
    }

    /// Returns the ids of the topics that nobody would answer now. A flow answers all of them.
    func unstaffedTopics(of deployment: WebDeployment) async -> Set<String> {
        guard deployment.flow == nil else { return [] }
        var unstaffed = Set<String>()
        for topic in deployment.topics {
            guard let queue = await queue(of: topic) else { continue }
            if await queues.hasNobody(in: queue, for: deployment.mediaType) { unstaffed.insert(topic.id) }
        }
        return unstaffed
    }

    func waitsForNobody(_ conversation: Conversation) async -> Bool {
        guard conversation.state == "waiting" else { return false }
        return await queues.hasNobody(in: conversation.queue, for: conversation.mediaType)
    }

    private func queue(of topic: WebTopic) async -> String? {
        guard let line = topic.serviceLine else { return topic.queue }
        return await lineQueues.value(for: line, now: services.now) {
            try? await withTimeLimit(QueueStaffing.timeLimit) {
                try await services.activity.cluster.serviceLine(line).queue
            }
        }
    }
}
