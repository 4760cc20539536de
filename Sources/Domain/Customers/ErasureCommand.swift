public import Primitives

public enum ErasureCommand: EntityCommand, Equatable {  // wire: since=23
    /// Returns the erasures that the nodes still work on, all participants, and the released identifiers to purge.
    case pending  // wire: tag=1
    /// Returns an erasure with the participants and the released identifiers that it waits for.
    case find(UInt64)  // wire: tag=2 0.as=varint
    /// Starts an erasure, or returns the pending one for the same customers. Returns none if too many are in progress.
    case ask([CustomerID])  // wire: tag=3 0.limit=Erasure.customerLimit
    /// Records the nodes' progress.
    // wire: tag=4 0.as=varint openConversations.as=varint
    case note(UInt64, Erasure.Stage, openConversations: UInt64)
    /// Records that keys are about to leave the cluster, or have come from outside. Returns all erasures and the last
    /// number.
    case readKeys  // wire: tag=5
    /// Records that the keys read at this number have replaced all older ones. Returns no number if newer keys were
    /// written before, because the file may have lost them.
    case wroteKeys(UInt64)  // wire: tag=6 0.as=varint
    /// Adds a participant unless its id is taken. Returns the one with this id, or none if there are too many.
    case register(String, owner: String)  // wire: tag=7 since=24
    /// Removes a participant, which releases the erasures that wait for it. Returns it, if it existed.
    case unregister(String)  // wire: tag=8 since=24
    /// Records a confirmation if it comes from the participant's owner. Returns the participant and the erasure.
    case confirm(UInt64, participant: String, owner: String)  // wire: tag=9 since=24 0.as=varint
    /// Sent by an erased conversation. The list publishes it, which orders it before the erasure's `purged` event.
    case conversationErased(ConversationID, division: String)  // wire: tag=10 since=24
    /// Stores a customer's identifiers for the participants, if there are any. Returns the erasure, or none at the
    /// limit.
    // wire: tag=11 since=25 0.as=varint 2.limit=CustomerState.identifierLimit
    case retain(UInt64, CustomerID, [CustomerIdentifier])
    /// Returns all participants and a page of retained identifiers: those of these customers, or of all if none is
    /// named. It also returns their erasures.
    case retained([CustomerID], after: String)  // wire: tag=12 since=25 0.limit=RetainedIdentifiers.pageLimit
    /// Records that no disk has the identifiers that were released, or the keys that were replaced, up to this step.
    case identifiersPurged(UInt64)  // wire: tag=13 since=25 0.as=varint
    /// Records whether the cluster has all protections that the applications store.
    /// It changes nothing if it names a revision other than the current one, which it returns.
    case setProtectionsComplete(Bool, revision: UInt64?)  // wire: tag=14 since=25
    /// Like `ask`, but the customers' conversations become anonymous instead of being erased.
    case askKeepingConversations([CustomerID])  // wire: tag=15 since=25 0.limit=Erasure.customerLimit
    /// Sent by a conversation whose messages must be copied under a new key.
    case redactionBegan(ConversationID)  // wire: tag=16 since=25
    /// Sent by a conversation that has deleted its old key, which the disks must now lose too.
    case redactionCopied(ConversationID)  // wire: tag=17 since=25
    /// Records that the identifiers list the holders that they left out before format 26.
    case holdersListed  // wire: tag=18 since=26

    public typealias Reply = ErasureReply
    public static var kind: EntityKind { .erasures }
    public static var method: UInt16 { 10 }
    public var isRead: Bool {
        switch self {
        case .pending, .find, .retained: true
        default: false
        }
    }
    public var isRepeatable: Bool {
        switch self {
        case .readKeys, .register, .confirm, .retain, .identifiersPurged, .setProtectionsComplete, .holdersListed: true
        default: isRead
        }
    }
}

public enum ErasureEvent: WireValue, Equatable {  // wire: since=23
    case asked([CustomerID])  // wire: tag=1 0.limit=Erasure.customerLimit
    // wire: tag=2 0.as=varint openConversations.as=varint
    case noted(UInt64, Erasure.Stage, openConversations: UInt64)
    /// The backups' key file lacks every customer whose entities were erased by this number, and may hold any other.
    case backedUp(UInt64)  // wire: tag=3 0.as=varint
    case registered(String, owner: String)  // wire: tag=4 since=24
    case unregistered(String)  // wire: tag=5 since=24
    case confirmed(UInt64, participant: String)  // wire: tag=6 since=24 0.as=varint
    // wire: tag=7 since=25 0.as=varint 2.limit=CustomerState.identifierLimit
    case retained(UInt64, CustomerID, [CustomerIdentifier])
    case identifiersPurged(UInt64)  // wire: tag=8 since=25 0.as=varint
    case protectionsCompleteSet(Bool)  // wire: tag=9 since=25
    case conversationsKept(UInt64)  // wire: tag=10 since=25 0.as=varint
    case redactionBegan(ConversationID)  // wire: tag=11 since=25
    case redactionCopied(ConversationID)  // wire: tag=12 since=25
    case holdersListed  // wire: tag=13 since=26
}

public struct ErasureReply: EntityMessage, Equatable {  // wire: since=23
    public let erasures: [Erasure]  // wire: limit=ErasureState.limit
    /// For readers and writers of keys: the keys lack every customer whose entities were erased by this number.
    public let last: UInt64?
    public var participants: [ErasureParticipant] = []  // wire: since=24 limit=ErasureParticipant.limit
    public var retained: [RetainedIdentifiers] = []  // wire: since=25 limit=RetainedIdentifiers.limit
    /// Set only in the reply to `pending`.
    public var areProtectionsComplete: Bool = false  // wire: since=25
    /// Rises whenever a restore adds a conversation without its protection.
    public var protectionRevision: UInt64 = 0  // wire: since=25 as=varint
    /// The customers whose pending erasures all keep their conversations. Set only in the reply to `pending`.
    // wire: since=25 limit=ErasureState.pendingLimit*Erasure.customerLimit
    public var keepingConversations: [CustomerID] = []
    /// Set only in the reply to `pending`.
    public var redactions = PendingRedactions()  // wire: since=25
    /// Set only in the reply to `pending`.
    public var areHoldersListed: Bool = false  // wire: since=26

    /// Whether the applications may protect conversations that the cluster does not know to be protected.
    public var awaitsProtections: Bool {
        !areProtectionsComplete && participants.contains { $0.id == ErasureParticipant.applications }
    }

    public init(
        _ erasures: [Erasure], last: UInt64? = nil, participants: [ErasureParticipant] = [],
        retained: [RetainedIdentifiers] = []
    ) {
        self.erasures = erasures
        self.last = last
        self.participants = participants
        self.retained = retained
    }
}
