public import Linearizability

/// The behaviour of a conversation as clients see it: the specification for guarantee 5.
///
/// `docs/history-format.md`, section “Linearizability”, has the rules and their reasons. The cluster's own actions
/// (offers, timers, ends) are not recorded, so the model allows them wherever the API does not exclude them.
public struct ConversationModel: SequentialModel {
    public enum Phase: Hashable, Sendable {
        case absent
        /// No agent has it: it is new, waiting or ringing.
        case open
        case connected(agent: String, offer: String?)
        case ended(Ending)
    }

    /// Why it ended, as far as that is known.
    public enum Ending: Hashable, Sendable {
        case reason(String)
        /// Ended by the cluster, for a reason that needs no client. `wasConnected` is true if an agent had it.
        case byCentre(wasConnected: Bool)
        case unknown
    }

    public struct State: Hashable, Sendable {
        public var phase: Phase
        /// The first requested end that has not taken effect yet. It becomes the end reason if no agent is connected by
        /// then.
        public var requestedEnd: String?
        /// Offers that were declined, ascending.
        public var declined: [String] = []
        /// Agents that had it and do not have it any more, ascending.
        public var former: [String] = []

        public init(_ phase: Phase) { self.phase = phase }
    }

    public enum Release: String, Sendable {
        case end, abandon
    }

    public enum Input: Sendable, Equatable {
        case create
        case read
        case accept(agent: String, offer: String?)
        case decline(offer: String)
        /// `by` is the agent, if an agent made the request with its own token.
        case release(Release, by: String?)
        case wrapUp(agent: String)
        /// Not a client's call: the agent was disconnected for so long that it may have lost its work.
        case loss(agent: String)
    }

    public enum Output: Sendable, Equatable {
        /// Acknowledged.
        case done
        /// A creation found that the conversation exists (200 instead of 201).
        case existing
        /// The response to a read, or to a release if it shows that the conversation has ended.
        case shown(state: String, reason: String?, owner: String?)
        /// 404 for a caller who may see the conversation.
        case missing
        /// 409 or 410: the state does not allow the operation, and nothing changed.
        case refused
    }

    /// The name of the final state.
    public static let endedName = "ended"
    static let ownedNames: Set<String> = ["connected", "held", "parked", "dialing"]
    static let openNames: Set<String> = ["new", "scheduled", "waiting", "alerting"]
    static let (completed, abandoned, cancelled) = ("completed", "abandoned", "cancelled")

    public var initial: State { State(.absent) }

    public init() {}

    public func step(_ state: State, _ input: Input, _ output: Output?) -> [State] {
        switch input {
        case .create: create(state, output)
        case .read: output.map { read(state, $0) } ?? [state]
        case .accept(let agent, let offer):
            output == .refused ? lateAccept(state, agent, offer) : accept(state, agent, offer)
        case .decline(let offer): decline(state, offer)
        case .release(let kind, let agent):
            output == .refused ? lateRelease(state, kind) : release(state, kind, agent)
        case .wrapUp(let agent): wrapUp(state, agent)
        case .loss(let agent): lose(state, agent)
        }
    }

    private func create(_ state: State, _ output: Output?) -> [State] {
        if output == .existing { return state.phase == .absent ? [] : [state] }
        guard state.phase == .absent else { return [] }
        return [with(state, .open)]
    }

    // MARK: answers to offers

    private func accept(_ state: State, _ agent: String, _ offer: String?) -> [State] {
        switch state.phase {
        case .open:
            if let offer, state.declined.contains(offer) { return [] }
            return [with(state, .connected(agent: agent, offer: offer))]
        case .connected(agent, offer): return [state]
        case .absent, .connected, .ended: return []
        }
    }

    /// The owner's repeated accept gets 200 for as long as it is the owner.
    private func lateAccept(_ state: State, _ agent: String, _ offer: String?) -> [State] {
        if state.phase == .connected(agent: agent, offer: offer), state.requestedEnd == nil { return [] }
        return [state]
    }

    private func decline(_ state: State, _ offer: String) -> [State] {
        guard state.phase == .open else { return [] }
        guard !state.declined.contains(offer) else { return [state] }
        var next = state
        next.declined.append(offer)
        next.declined.sort()
        return [next]
    }

    // MARK: ends

    private func release(_ state: State, _ kind: Release, _ agent: String?) -> [State] {
        switch state.phase {
        case .absent, .ended: return []
        case .open:
            if agent != nil { return [] }
        case .connected(let owner, _):
            if let agent, agent != owner { return [] }
        }
        guard state.requestedEnd == nil else { return [state] }
        var next = state
        next.requestedEnd = kind == .abandon ? Self.abandoned : Self.cancelled
        return [next]
    }

    private func lateRelease(_ state: State, _ kind: Release) -> [State] {
        guard case .connected = state.phase, kind == .abandon else { return endings(state) }
        return [state] + endings(state)
    }

    /// The states in which it has ended, if it may have ended by now.
    private func endings(_ state: State) -> [State] {
        switch state.phase {
        case .absent: return []
        case .ended: return [state]
        case .open:
            let ending = state.requestedEnd.map(Ending.reason) ?? .byCentre(wasConnected: false)
            return [with(state, .ended(ending))]
        case .connected(let agent, _):
            let ending: Ending = state.requestedEnd == nil ? .byCentre(wasConnected: true) : .reason(Self.completed)
            return [with(leaving(state, agent), .ended(ending))]
        }
    }

    private func lose(_ state: State, _ agent: String) -> [State] {
        guard case .connected(agent, _) = state.phase else { return [] }
        let next = leaving(state, agent)
        return [with(next, .open), with(next, .ended(.unknown))]
    }

    private func wrapUp(_ state: State, _ agent: String) -> [State] {
        if state.former.contains(agent) { return [state] }
        guard case .connected(agent, _) = state.phase, state.requestedEnd != nil else { return [] }
        return endings(state)
    }

    // MARK: reads

    private func read(_ state: State, _ output: Output) -> [State] {
        guard case .shown(let name, let reason, let owner) = output else {
            return output == .missing && state.phase == .absent ? [state] : []
        }
        if name == Self.endedName {
            return endings(state).compactMap { ended in
                guard case .ended(let ending) = ended.phase, let refined = Self.refine(ending, reason) else {
                    return nil
                }
                return with(ended, .ended(refined))
            }
        }
        switch state.phase {
        case .absent, .ended: return []
        case .open: return Self.ownedNames.contains(name) ? [] : [state]
        case .connected(let agent, _):
            // An ending conversation leaves its queue before it knows so, and may not know its agent yet.
            if Self.openNames.contains(name) { return state.requestedEnd == nil ? [] : [state] }
            return owner == nil || owner == agent ? [state] : []
        }
    }

    /// What is known of the ending after `reason` was read; `nil` if it cannot be the reason.
    private static func refine(_ ending: Ending, _ reason: String?) -> Ending? {
        guard let reason else { return ending }
        switch ending {
        case .reason(let known): return known == reason ? ending : nil
        case .byCentre(let wasConnected):
            if [completed, abandoned].contains(reason) || (wasConnected && reason == cancelled) { return nil }
            return .reason(reason)
        case .unknown: return .reason(reason)
        }
    }

    private func with(_ state: State, _ phase: Phase) -> State {
        var next = state
        next.phase = phase
        return next
    }

    private func leaving(_ state: State, _ agent: String) -> State {
        guard !state.former.contains(agent) else { return state }
        var next = state
        next.former.append(agent)
        next.former.sort()
        return next
    }
}
