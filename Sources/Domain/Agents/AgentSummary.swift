internal import Primitives

/// What queues and clients see of an agent before a decision. A turn compares with it, and so needs no second state.
struct AgentSummary {
    let settings: Shared<AgentSettings>
    let utilization: Shared<Utilization>
    let room: RemainingCapacity
    let roomAlone: RemainingCapacity?
    let load: PerMedia
    let idleSince: Instant
    let isAvailable: Bool
    let keptFor: Ticket?
    let routingStatus: RoutingStatus
    let presence: Presence
    let awayReason: String?
    let isOccupied: Bool

    /// Not inlined, because the caller would then keep a copy of the soft state throughout the decision.
    @inline(never) init(_ state: borrowing AgentState, _ soft: borrowing AgentSoft) {
        let capacity = Capacity(state.slots, state.utilization, keptFor: soft.reservation.kept)
        settings = state.sharedSettings
        utilization = state.sharedUtilization
        room = state.takesOffers ? capacity.room : .none
        roomAlone = state.roomAlone
        load = capacity.count
        idleSince = state.idleSince
        isAvailable = state.isAvailable
        keptFor = soft.reservation.settled?.ticket
        routingStatus = state.routingStatus
        presence = state.presence
        awayReason = state.awayReason
        isOccupied = state.isOccupied
    }
}
