internal import Cluster
internal import Primitives

/// Counts, from the committed events, the offers that an agent has answered without answering an entry of the queue.
struct AnswerTally {
    /// The tickets that are no new entry, and whether an agent has accepted each.
    private var passedOn: [String: Bool] = [:]
    private var leftWithoutReply: Set<String> = []
    private var directHandOvers = 0

    init(of cluster: SimulatedCluster) throws(WireError) {
        for shard in cluster.founding.groups {
            for record in cluster.ledger.records(of: shard) {
                for notice in try LoggedEntities.notices(inRecord: record) { add(notice) }
            }
        }
    }

    var ofAgentsOnly: UInt64 { UInt64(passedOn.values.count { $0 } + leftWithoutReply.count + directHandOvers) }

    private mutating func add(_ notice: Notice) {
        func field(_ name: String) -> Notice.Field? { notice.fields.first { $0.name == name }?.value }
        guard case .text(let conversation) = field("conversation"), case .number(let number) = field("ticket") else {
            return
        }
        let ticket = "\(conversation) \(number)"
        switch notice.name {
        case "queue.waiting": passedOn[ticket] = field("role") == .text("transfer") ? false : nil
        case "queue.connected": passedOn[ticket]? = true
        case "queue.returned", "queue.scheduled": passedOn[ticket]? = false
        case "queue.notReplied": leftWithoutReply.insert(ticket)
        case "queue.replyCorrected" where field("outcome") == .text("replied"): leftWithoutReply.remove(ticket)
        case "queue.replyCorrected": leftWithoutReply.insert(ticket)
        case "queue.handedOver": directHandOvers += field("direct") == .flag(true) ? 1 : 0
        default: break
        }
    }
}
