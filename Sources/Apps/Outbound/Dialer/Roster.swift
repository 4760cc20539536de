import AppCore
import TandemSDK
import Calls

/// The members of a queue at one moment.
struct Roster {
    let members: [AgentActivity]
    /// Those on queue who have a phone, and those who have none.
    let staff: [AgentActivity]
    let withoutPhone: [AgentActivity]
    /// Whether calls may be placed for ``free``.
    let isConfirmed: Bool

    init(_ reading: MemberReading, _ calls: CampaignCalls) {
        members = reading.members
        isConfirmed = reading.isConfirmed
        let onQueue = members.filter(\.takesOffers)
        staff = onQueue.filter { calls.line.hasPhone($0.id) }
        withoutPhone = onQueue.filter { !calls.line.hasPhone($0.id) }
    }

    /// The agents to whom the cluster would offer a call now.
    var free: [String] {
        staff.filter { $0.freeFor.contains(.voice) && $0.routingStatus != .communicating }.map(\.id)
    }

    func overlaps(_ other: Roster) -> Bool { !Set(staff.map(\.id)).isDisjoint(with: other.staff.map(\.id)) }

    /// Whether callers wait who would get these agents as they become free.
    func hasWaitingCallers(_ calls: CampaignCalls) async throws -> Bool {
        let index = try await calls.services.activity.index()
        for queue in Set(staff.flatMap(\.queues)).sorted() where index?.count(of: queue)?.waiting != 0 {
            let list = try await calls.cluster.interactionActivity(queue: queue, mediaType: .voice, limit: 100)
            // Callers rank behind a campaign's answered calls, so the unlisted rest counts as callers.
            if list.total > list.items.count || list.items.contains(where: { $0.direction == "inbound" }) {
                return true
            }
        }
        return false
    }
}
