internal import Primitives

/// Messages that wait for their targets to be restored, in order of arrival for each target.
struct HeldMessages {
    /// A stream stops at the message that would exceed this, and its sender retries.
    static let limit = 10_000

    private(set) var byTarget: [EntityID: [StreamMessage]] = [:]
    private(set) var count = 0

    mutating func apply(_ change: HistoryChange) {
        switch change {
        case .hold(let message):
            byTarget[message.target, default: []].append(message)
            count += 1
        case .deliver(let entity):
            guard let messages = byTarget[entity] else { return }
            byTarget[entity] = messages.count > 1 ? Array(messages.dropFirst()) : nil
            count -= 1
        case .evict, .restore, .delete: break
        }
    }
}

extension HeldMessages: WireValue {
    func encode(into writer: inout ByteWriter) { writer.write(byTarget.sorted { $0.key < $1.key }.flatMap(\.value)) }

    init(from reader: inout ByteReader) throws(WireError) {
        for message in try reader.readList(StreamMessage.self) { apply(.hold(message)) }
    }
}
