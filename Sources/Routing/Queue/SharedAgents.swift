internal import Primitives

/// What queues that share agents know of each other's pushes (docs/decisions/0034-spoken-for.md).
///
/// The agent who has been idle longest is the first choice of all its queues, and they hear that it is busy only two commits
/// after one of them has chosen it. So that one tells the others at once, and they take the next best where there is one.
struct SharedAgents: Sendable, Equatable {
    /// Of an agent with more queues, the others hear only from the agent itself.
    static let queueLimit = 64

    /// All queues of those who have several.
    private var queues: [AgentID: [QueueID]] = [:]
    /// By the agent's word on which another queue has pushed to it.
    private var spokenFor: [AgentID: Instant] = [:]

    func queues(of agent: AgentID) -> [QueueID] { queues[agent] ?? [] }

    mutating func note(_ known: [QueueID], of agent: AgentID) { queues[agent] = known.isEmpty ? nil : known }

    func isSpokenFor(_ agent: AgentID) -> Bool { !spokenFor.isEmpty && spokenFor[agent] != nil }

    mutating func speakFor(_ agent: AgentID, on sequence: Instant) {
        spokenFor[agent] = max(sequence, spokenFor[agent] ?? sequence)
    }

    /// Whatever has become of a push, a later word of the agent counts more; there is one every two seconds.
    mutating func hear(_ snapshot: AgentSnapshot) {
        guard !spokenFor.isEmpty, let sequence = spokenFor[snapshot.agent], sequence < snapshot.sequence else { return }
        spokenFor[snapshot.agent] = nil
    }

    mutating func forget(_ agent: AgentID) { (queues[agent], spokenFor[agent]) = (nil, nil) }
}
