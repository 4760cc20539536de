internal import Primitives

/// Messages that wait for their targets to be restored, in order of arrival for each target.
struct HeldMessages {
    /// A stream stops at the message that would exceed this, and its sender retries. Messages for unreadable entities
    /// do not count: they would take the same memory in the sender's outbox, together with all that follow them.
    static let limit = 10_000
    /// The messages of each command that an entity keeps even beyond ``HistorySettings/heldBytes``. A flood thus
    /// displaces neither another entity's messages nor a rare command, such as one that an erasure waits for.
    private static let reservedPerCommand = 100

    private(set) var byTarget: [EntityID: ArraySlice<StreamMessage>] = [:]
    private(set) var count = 0
    private var bytes = 0
    /// The sum of the payloads' hashes.
    private(set) var hash: UInt64 = 0
    var messages: [StreamMessage] { byTarget.sorted { $0.key < $1.key }.flatMap(\.value) }

    func hasRoom(for message: StreamMessage, within byteLimit: Int) -> Bool {
        if bytes < byteLimit { return true }
        var alike = 0
        for held in byTarget[message.target, default: []]
        where held.method == message.method && held.payload.first == message.payload.first {
            alike += 1
            if alike == Self.reservedPerCommand { return false }
        }
        return true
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
