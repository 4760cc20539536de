import AppCore
import Foundation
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
    /// Skills do not count, because a queue can relax them during the wait.
    package func hasNobody(in queue: String, for mediaType: String) async -> Bool {
        await absences.value(for: [queue, mediaType], now: services.now) {
            let count = try? await withTimeLimit(Self.timeLimit) {
                try await agents(of: queue, for: [MediaType(rawValue: mediaType)], with: []).onQueue
            }
            return count == 0
        }
    }

    /// - Parameter media: an agent must take one of these, if there are any.
    func agents(
        of queue: String, for media: [MediaType], with skills: [String]
    ) async throws -> (onQueue: Int, free: Int) {
        let members = try await activity.agents().agents.values.filter { $0.takesOffers && $0.queues.contains(queue) }
        if members.isEmpty { return (0, 0) }
        let all = try await abilities.all()
        let able = members.filter { agent in
            guard let own = all[agent.id], own.skills.isSuperset(of: skills) else { return false }
            return media.isEmpty || !own.refusedMedia.isSuperset(of: media)
        }
        return (able.count, able.count { $0.routingStatus == .idle })
    }
}
