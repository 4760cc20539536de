import AppCore
import Foundation
import JSONDocuments
import TandemSDK

/// Counts the agents who could take a conversation from a queue.
package struct QueueStaffing: Sendable {
    /// A visitor or caller waits for the result.
    package static let timeLimit = Duration.seconds(3)

    private let activity: SharedActivity
    private let abilities: AgentAbilities
    private let services: Services
    private let absences = ExpiringCache<[String], Bool>(lifetime: 2, capacity: 10_000)

    package init(_ services: Services) {
        self.services = services
        activity = services.activity
        abilities = AgentAbilities(services)
    }

    /// Whether no member who takes this type of conversation is on queue. False if that cannot be read in time.
    ///
    /// - Parameter skills: the conversation's. Those that the queue relaxes during the wait do not count.
    package func hasNobody(in queue: String, for mediaType: String, with skills: [SkillRequest]) async -> Bool {
        await absences.value(for: [queue, mediaType] + skills.map { "\($0)" }, now: services.now) {
            let count = try? await withTimeLimit(Self.timeLimit) {
                let needed = try await lasting(skills, in: queue)
                return try await agents(of: queue, for: [MediaType(rawValue: mediaType)], with: needed).onQueue
            }
            return count == 0
        }
    }

    package func hasNobody(for waiting: Conversation) async -> Bool {
        await hasNobody(in: waiting.queue, for: waiting.mediaType, with: waiting.skills ?? [])
    }

    private func lasting(_ skills: [SkillRequest], in queue: String) async throws -> [SkillRequest] {
        skills.isEmpty ? [] : skills.lasting(in: try await activity.cluster.document(.configuration(.queues, queue)))
    }

    /// - Parameter media: an agent must take one of these, if there are any.
    func agents(
        of queue: String, for media: [MediaType], with skills: [SkillRequest]
    ) async throws -> (onQueue: Int, free: Int) {
        let members = try await activity.agents().agents.values.filter { $0.takesOffers && $0.queues.contains(queue) }
        if members.isEmpty { return (0, 0) }
        let all = try await abilities.all()
        let able = members.filter { agent in
            guard let own = all[agent.id], skills.allSatisfy(own.meets) else { return false }
            return media.isEmpty || !own.refusedMedia.isSuperset(of: media)
        }
        return (able.count, able.count { $0.routingStatus == .idle })
    }
}
