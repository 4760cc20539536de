internal import Primitives

/// Messages that wait for their targets to be restored, in order of arrival for each target.
struct HeldMessages {
    /// A stream stops at the message that would exceed this, and its sender retries. Messages for unreadable entities
    /// have the much larger limit ``HistorySettings/heldBytes`` instead, because they wait for an operator.
    static let limit = 10_000
    /// The messages that an entity can hold even beyond ``HistorySettings/heldBytes``, so that only a flood stops a
    /// stream.
    private static let reservedPerEntity = 100

    private(set) var byTarget: [EntityID: ArraySlice<StreamMessage>] = [:]
    private(set) var count = 0
    private var bytes = 0
    /// The sum of the payloads' hashes.
    private(set) var hash: UInt64 = 0
    var messages: [StreamMessage] { byTarget.sorted { $0.key < $1.key }.flatMap(\.value) }

    func hasRoom(for entity: EntityID, within byteLimit: Int) -> Bool {
        bytes < byteLimit || byTarget[entity, default: []].count < Self.reservedPerEntity
    }

    mutating func apply(_ change: HistoryChange, stubs: StubTable) {
        switch change {
        case .hold(let message): hold(message)
        case .holdForDependents(let shard, let message, let except):
            let kind = message.target.kind
            let evicted = stubs.entities(
                matching: IndexQuery(.dependency(on: shard)), after: EntityID(kind, ""), limit: .max)
            for target in Set(byTarget.keys).union(evicted).subtracting(except) where target.kind == kind {
                hold(StreamMessage(target: target, method: message.method, payload: message.payload))
            }
        case .deliver(let entity):
            guard let message = byTarget[entity]?.popFirst() else { return }
            if byTarget[entity]?.isEmpty == true { byTarget[entity] = nil }
            hash &-= StableHash.of(message.payload)
            count -= 1
            bytes -= HistoryChange.hold(message).size
        case .evict, .restore, .delete: break
        }
    }

    private mutating func hold(_ message: StreamMessage) {
        byTarget[message.target, default: []].append(message)
        hash &+= StableHash.of(message.payload)
        count += 1
        bytes += HistoryChange.hold(message).size
    }
}

extension HeldMessages: WireValue {
    func encode(into writer: inout ByteWriter) { writer.write(messages) }

    init(from reader: inout ByteReader) throws(WireError) {
        for message in try reader.readList(StreamMessage.self) { hold(message) }
    }
}
