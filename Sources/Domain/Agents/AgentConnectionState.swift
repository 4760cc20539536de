public import Primitives

/// Whether an agent's desktop is connected (routing-semantics 5, "Agent connection").
public enum AgentConnectionState: Sendable, Equatable, WireValue {  // wire: since=23 label="reach"
    case connected  // wire: tag=0
    /// The agent receives no offers, and keeps its connected work for a while.
    case lost(since: Instant)  // wire: tag=1
    /// The agent was lost for so long that its connected work was released.
    case gone(since: Instant)  // wire: tag=2

    var lostSince: Instant? {
        switch self {
        case .connected: nil
        case .lost(let since), .gone(let since): since
        }
    }

    var isGone: Bool { if case .gone = self { true } else { false } }
}

extension AgentState {
    /// How long an agent counts as connected after its last sign of life.
    static let connectionTimeout = TimeSpan.seconds(30)
    /// How long a lost agent stays on queue.
    static let offQueueAfter = TimeSpan.seconds(20)

    /// Whether the agent's connection is monitored.
    var isWatched: Bool {
        isConfigured && settings.managedBy == nil && connectionState == .connected && (onQueue || !slots.isEmpty)
    }

    /// Whether the agent is deleted and has not yet released its work.
    var awaitsRetirement: Bool { settings.isDeleted && (onQueue || !connectionState.isGone) }

    /// Returns when the agent's silence or lost connection next needs a decision.
    func connectionDue(_ soft: AgentSoft) -> Instant? {
        if awaitsRetirement { return .zero }
        return switch connectionState {
        case .connected: isWatched ? soft.silentFrom ?? .zero : nil
        case .lost(let since): since + (onQueue ? min(Self.offQueueAfter, settings.reconnect) : settings.reconnect)
        case .gone(let since): onQueue ? since + Self.offQueueAfter : nil
        }
    }
}

extension AgentTurn {
    /// Whether the agent is signed in with an open desktop. Off queue and without work, its connection state does not
    /// show that.
    var isAtDesk: Bool {
        state.presence != .offline && (state.settings.managedBy != nil || soft.silentFrom ?? .zero > context.now)
    }

    /// - Parameter session: nil for a heartbeat.
    mutating func here(_ session: UInt64?) {
        soft.recordSignOfLife(session, in: context)
        if state.exists, state.connectionState != .connected { log(.reachChanged(.connected)) }
    }

    mutating func left(_ session: UInt64) {
        soft.close(session)
        checkConnection()
    }

    /// Marks the connection as lost. Ringing offers are withdrawn at once, and do not count as unanswered.
    private mutating func lose() {
        log(.reachChanged(.lost(since: context.now)))
        giveBackOffers(.disconnected)
    }

    /// Applies the timeouts for a silent agent and for a lost one.
    mutating func checkConnection() {
        if state.awaitsRetirement { return retire() }
        if state.isWatched {
            // A new leader has seen no sign of life yet, so it starts the timeout now.
            guard let silentFrom = soft.silentFrom else {
                return soft.recordSignOfLife(AgentCommand.noSession, in: context)
            }
            if silentFrom <= context.now { lose() }
        }
        guard let since = state.connectionState.lostSince else { return }
        if state.onQueue, since + AgentState.offQueueAfter <= context.now {
            log(.presenceChanged(state.presence, onQueue: false))
            publishPresence()
        }
        if case .lost = state.connectionState, since + state.settings.reconnect <= context.now {
            giveUpWork(lostSince: since)
        }
    }

    /// Marks the agent as deleted. The division stays, because it restricts who sees the agent's events and statistics.
    mutating func delete(_ marker: AgentSettings) {
        var settings = marker
        settings.division = state.settings.division
        log(.configured(settings))
        retire()
    }

    /// Takes a deleted agent off queue and returns its offers and work.
    private mutating func retire() {
        if state.presence != .offline {
            log(.presenceChanged(.offline, onQueue: false))
            publishPresence()
        }
        giveBackOffers(.offQueue)
        giveUpWork(lostSince: context.now)
    }

    private func lossReport(_ work: OfferedWork) -> ConversationCommand {
        .agentLost(work.ticket, attempt: work.attempt, state.settings.isDeleted ? .requeue : work.onAgentLost)
    }

    /// Reports the loss again for work that is still connected. An accept can cross the loss, and a conversation
    /// ignores a report that arrives before the queue's `connected`.
    mutating func repeatLossReports() {
        guard state.connectionState.isGone, !context.hasInstantDelivery else { return }
        for case .connected(let work, _) in state.slots.map(\.state) {
            outgoing.append(.soft(lossReport(work), to: work.ticket.conversation.key))
        }
    }

    /// Releases the work of an agent who did not reconnect in time, and sets default codes for its after-contact work.
    private mutating func giveUpWork(lostSince: Instant) {
        log(.reachChanged(.gone(since: lostSince)))
        for slot in state.slots {
            switch slot.state {
            case .connected(let work, _):
                outgoing.append(.logged(lossReport(work), to: work.ticket.conversation.key))
            case .wrapUp(let work, _): endWrapUp(work)
            case .awarded, .reserved: break
            }
        }
    }
}
