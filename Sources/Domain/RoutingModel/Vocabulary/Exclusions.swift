public import Primitives

/// The agents to whom an interaction is not offered, and until when (routing-semantics 5). Exclusions stay with the
/// interaction when it changes queues.
public struct Exclusions: Sendable, Equatable, WireValue {
    /// The end of each agent's exclusion; `distantFuture` if it is permanent.
    public private(set) var agents: [AgentID: Instant] = [:]
    /// The number of offers that were declined or not answered.
    public private(set) var refusals: UInt32 = 0
    /// After many refusals, no agent is offered the interaction before this time.
    public private(set) var retryAt: Instant?

    /// How long an agent is excluded after declining or transferring the interaction.
    public static let length = TimeSpan.seconds(30)
    /// The number of refusals at which supervisors are alerted. From then on, each one doubles the gap between offers.
    package static let refusalLimit: UInt32 = 5
    private static let longestGap = TimeSpan.seconds(300)
    private static let agentLimit = 10_000

    public init(never agents: [AgentID] = []) {
        for agent in agents { self.agents[agent] = .distantFuture }
    }

    public mutating func exclude(_ agent: AgentID, until time: Instant) {
        agents[agent] = max(time, agents[agent] ?? time)
    }

    /// Records an offer that was declined or not answered.
    package mutating func refused(at time: Instant) {
        refusals += 1
        guard refusals >= Self.refusalLimit else { return }
        let doublings = min(refusals - Self.refusalLimit + 1, 8)
        retryAt = time + min(Self.longestGap, Self.length * (1 << Int64(doublings)))
    }

    package func excludes(_ agent: AgentID, at now: Instant) -> Bool {
        isResting(at: now) || agents[agent].map { $0 > now } ?? false
    }

    /// Returns whether all offers are paused after repeated refusals.
    package func isResting(at now: Instant) -> Bool { retryAt.map { $0 > now } ?? false }

    package var isEmpty: Bool { agents.isEmpty && retryAt == nil }

    /// When the next exclusion or pause ends.
    package var nextEnd: Instant? {
        Instant.earlier(agents.values.lazy.filter { $0 < .distantFuture }.min(), retryAt)
    }

    /// Removes the expired exclusions.
    package mutating func end(at now: Instant) {
        agents = agents.filter { $0.value > now }
        if !isResting(at: now) { retryAt = nil }
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeCount(agents.count)
        for (agent, until) in agents.sorted(by: { $0.key < $1.key }) {
            writer.write(agent)
            writer.write(until)
        }
        writer.writeVariable(UInt64(refusals))
        writer.write(retryAt)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        for _ in 0..<(try reader.readCount(each: 9, limit: Self.agentLimit)) {
            let agent = try reader.read(AgentID.self)
            agents[agent] = try reader.readInstant()
        }
        refusals = try reader.readVariable32()
        retryAt = try reader.readOptional()
    }
}
