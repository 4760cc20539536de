/// Limits that both an entity and the decoders of its messages enforce.
public enum ProtocolLimits {
    /// Slots of one agent.
    public static let slots = 1_000
    /// Queues that notify each other about a shared agent. Further queues get updates only from the agent.
    public static let sharedQueues = 64
    /// Shards that one command names.
    public static let shards = 65_536
    /// Participants of a conversation besides its owner, and separately its listeners.
    public static let participants = 20
    /// Reasons for supervisors' interventions that one conversation stores.
    public static let reasons = 100
    /// Journey events or archive items in one command.
    public static let archiveBatch = 500
}
