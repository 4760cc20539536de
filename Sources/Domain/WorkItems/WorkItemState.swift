public import Primitives

/// A work item with a worktype, as a value.
///
/// Invariant: unless a withdrawal is in flight, an open item without an agent has a ticket exactly if it is not paused,
/// and is outside every bin or claimed.
public struct WorkItemState: Entity, Equatable {
    public typealias Command = WorkItemCommand
    public typealias Event = WorkItemEvent
    public typealias Soft = ConversationState.Soft

    public static var kind: EntityKind { .workItem }
    public static var passivates: Bool { true }
    public static var hasPacedTimers: Bool { true }
    public static var dueCommand: WorkItemCommand { .due }
    public static func recoveredCommand(_ shard: ShardID) -> WorkItemCommand { .conversation(.recovered(shard)) }
    public static func freshSoft() -> Soft { ConversationState.freshSoft() }

    /// Version 2 (format 25) has the replaced values after the record, and is used while there are any.
    private static let stateVersion: UInt8 = 2

    public private(set) var conversation: ConversationState
    /// Nil until it is created.
    public private(set) var item: WorkItemRecord?
    /// Those of the newest changes of attributes, oldest first and without gaps.
    public private(set) var replaced: [ReplacedValues] = []

    public init(key: String) { conversation = ConversationState(key: key) }

    init(_ conversation: ConversationState, _ item: WorkItemRecord, replaced: [ReplacedValues] = []) {
        self.conversation = conversation
        self.item = item
        self.replaced = replaced
    }

    public var lifetime: Lifetime? { conversation.lifetime }
    public var indexTerms: [IndexTerm] {
        conversation.conversationTerms + (conversation.listing(with: item)?.terms ?? [])
    }
    public var sortValues: [Int64] { conversation.listing(with: item)?.sortValues ?? [] }
    public var listedCreation: Instant? { conversation.listedCreation }

    public var view: WorkItemView? {
        guard let item, let work = conversation.work else { return nil }
        return WorkItemView(conversation: ConversationView(conversation, work: work), item: item)
    }

    public func nextDue(soft: Soft) -> Instant? {
        // A timer would keep an ended item in memory.
        Instant.earlier(
            item?.progress.nextTimer(in: conversation), conversation.isActive ? replaced.first?.expiry : nil)
    }

    public func decide(
        _ command: WorkItemCommand, soft: inout Soft, in context: inout DecisionContext
    ) -> Decision<WorkItemState> {
        guard let item, let view else { return start(command, in: context) }
        switch command {
        case .view: return Decision(.view(view))
        case .replacedValues: return Decision(.replacedValues(replaced.filter { $0.expiry > context.now }))
        case .create: return Decision(.created(view, isNew: false))
        case .conversation(.view): return Decision(.conversation(.view(view.conversation)))
        case .conversation(.copy):
            // A backup leaves out the replaced values.
            var writer = ByteWriter()
            WorkItemState(conversation, item).encodeState(into: &writer)
            return Decision(.conversation(.copy(writer.bytes)))
        case .conversation(.putAside(let entries)):
            let isHistory = entries.allSatisfy { (try? WorkItemHistoryEntry(decoding: $0.content))?.time == $0.time }
            return isHistory ? Decision(.conversation(.done), archived: entries) : Decision(.conversation(.unknown))
        default:
            var turn = WorkItemTurn(self, item, context)
            return turn.decide(command)
        }
    }

    /// Decides a command for an item that does not exist.
    private func start(_ command: WorkItemCommand, in context: DecisionContext) -> Decision<WorkItemState> {
        switch command {
        case .create(let new) where conversation.id.isTypedWorkItem:
            var turn = WorkItemTurn(self, WorkItemRecord(new), context)
            return turn.create(new)
        case .conversation(.restore(let bytes)):
            var reader = ByteReader(bytes)
            guard let item = try? Self.readOwnParts(from: &reader).item else {
                return Decision(.conversation(.unknown))
            }
            var turn = WorkItemTurn(self, item, context)
            return turn.restore(conversation: reader.readRest())
        case .conversation(.create), .conversation(.follow): return Decision(.conversation(.unknown))
        case .conversation(let command):
            var turn = ConversationTurn(conversation, context: context)
            let reply = turn.take(command)
            return Decision(.conversation(reply), outgoing: turn.decision(reply, since: conversation).outgoing)
        default: return Decision(.refused(.unknown))
        }
    }

    public mutating func apply(_ event: WorkItemEvent, at time: Instant) {
        switch event {
        case .conversation(let event): conversation.apply(event, at: time)
        case .created(let record): item = record
        case .detailsSet(let details): item?.details = details
        case .progressed(let progress): item?.progress = progress
        case .valuesReplaced(let values): replaced.append(values)
        case .replacedValuesDropped(let count): replaced = Array(replaced.dropFirst(count))
        }
    }

    public func encodeState(into writer: inout ByteWriter) {
        writer.write(replaced.isEmpty ? 1 : Self.stateVersion)
        writer.write(item)
        if !replaced.isEmpty {
            writer.require(.v25)
            writer.write(replaced)
        }
        conversation.encodeState(into: &writer)
    }

    public init(key: String, decodingState reader: inout ByteReader) throws(WireError) {
        (item, replaced) = try Self.readOwnParts(from: &reader)
        conversation = try ConversationState(key: key, decodingState: &reader)
    }

    private static func readOwnParts(
        from reader: inout ByteReader
    ) throws(WireError) -> (item: WorkItemRecord?, replaced: [ReplacedValues]) {
        let version = try reader.readStateVersion(of: kind, newest: stateVersion)
        let item: WorkItemRecord? = try reader.readOptional()
        return (item, version >= 2 ? try reader.readList(limit: ReplacedValues.limit) : [])
    }
}

/// The logged changes of a work item.
public enum WorkItemEvent: WireValue, Equatable {  // wire: since=24
    indirect case conversation(ConversationEvent)  // wire: tag=1
    indirect case created(WorkItemRecord)  // wire: tag=2
    indirect case detailsSet(WorkItemDetails)  // wire: tag=3
    indirect case progressed(WorkItemProgress)  // wire: tag=4
    indirect case valuesReplaced(ReplacedValues)  // wire: tag=5 since=25
    /// So many of the oldest are dropped.
    case replacedValuesDropped(Int)  // wire: tag=6 since=25 0.as=varint
}
