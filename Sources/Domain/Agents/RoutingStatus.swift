internal import Primitives

/// An agent's activity, as routing sees it.
public enum RoutingStatus: String, Sendable, CaseIterable {
    case offQueue, idle, interacting, communicating, notResponding

    fileprivate init(onQueue: Bool, notResponding: Bool, isInDirectCall: Bool, slots: [AgentSlot]) {
        if !onQueue {
            self = .offQueue
        } else if notResponding {
            self = .notResponding
        } else if slots.contains(where: { $0.reservation == nil && $0.isInHand }) {
            self = .interacting
        } else {
            self = isInDirectCall ? .communicating : .idle
        }
    }
}

extension AgentView {
    public var routingStatus: RoutingStatus {
        RoutingStatus(onQueue: onQueue, notResponding: notResponding, isInDirectCall: isInDirectCall, slots: slots)
    }
}

extension AgentState {
    public var routingStatus: RoutingStatus {
        RoutingStatus(onQueue: onQueue, notResponding: notResponding, isInDirectCall: isInDirectCall, slots: slots)
    }
}

extension AgentTurn {
    /// Publishes the agent's whole status if this decision changed it. Such a decision is logged anyway, so this adds
    /// no commit.
    mutating func publishStatus(changedFrom old: AgentSummary) {
        guard !events.isEmpty, context.publishesEvents, context.format >= .v24 else { return }
        let (status, isBusy) = (state.routingStatus, state.isOccupied)
        let hasNewPresence = state.presence != old.presence || state.awayReason != old.awayReason
        guard status != old.routingStatus || hasNewPresence || isBusy != old.isOccupied else { return }
        notices.append(
            Notice(
                "agent.status", of: state.id.entity, division: state.settings.division, at: context.now,
                presenceFields + [.init("routingStatus", .text(status.rawValue)), .init("busy", .flag(isBusy))]))
    }
}
