internal import JSONDocuments
import Primitives
import Routing

/// One agent's part in a conversation, in JSON.
struct SegmentBody {
    let id: SegmentID
    let queue: QueueID
    let agent: AgentID
    private var role = SegmentRole.owner
    private let state: String
    private var offered: Instant?
    private var connected: Instant?
    private var ended: Instant?
    private(set) var code: String?
    private var codeByDefault = false
    private var notes: String?
    /// The codes that may be given, while one may be.
    private var codes: [String]?
    /// Why it was offered to this agent; nil where that is not known.
    private(set) var receipt: Receipt?

    /// By this time segments stand in order.
    var order: Instant { offered ?? connected ?? .distantFuture }

    /// One that the conversation knows.
    init(_ segment: Segment, _ centre: CentreState) {
        id = segment.id
        queue = segment.queue
        agent = segment.agent
        role = segment.role
        state = segment.state.description
        (offered, connected, ended) = (segment.offered, segment.connected, segment.ended)
        (code, codeByDefault, notes) = (segment.code, segment.codeByDefault, segment.notes)
        receipt = segment.receipt?.value
        if segment.state == .connected || segment.state == .wrapUp {
            codes = centre.queues[segment.queue]?.document.wrapUpCodes
        }
    }

    /// One of which only the queue knows that it came to nothing.
    init(_ attempt: FinishedAttempt, of ticket: Ticket, in queue: QueueID) {
        id = SegmentID(ticket, attempt: attempt.attempt)
        self.queue = queue
        agent = attempt.agent
        state =
            switch attempt.outcome {
            case .declined: "declined"
            case .unanswered: "unanswered"
            case .withdrawn: "withdrawn"
            case .completed: "completed"
            }
        (offered, connected, ended) = (attempt.offered, attempt.connected, attempt.ended)
        receipt = attempt.receipt?.value
    }

    /// The one that rings, or of which the conversation has yet to hear; nil where nobody is asked.
    init?(_ live: QueuedTicketView, in queue: QueueID, as role: SegmentRole = .owner) {
        guard let agent = live.agent else { return nil }
        self.role = role
        id = SegmentID(live.ticket, attempt: live.attempt)
        self.queue = queue
        self.agent = agent
        receipt = live.receipt?.value
        switch live.state {
        case .alerting: (state, offered) = ("alerting", live.since)
        case .connected: (state, connected) = ("connected", live.since)
        case .waiting, .held, .scheduled: return nil
        }
    }

    /// Why it came about; nil where that is not known.
    /// - Parameter isSeen: whether the reader may know of a queue that has bid, too.
    func explanation(where isSeen: (QueueID) -> Bool) -> JSONValue? {
        guard var receipt, let offered = offered ?? connected else { return nil }
        receipt.beaten.removeAll { !isSeen($0.queue) }
        return .object(
            (JSONValue.fields([
                "segment": .text(id.text), "queue": .text(queue.key), "agent": .text(agent.key),
                "role": .text(role.rawValue), "outcome": .text(state), "offeredAt": .time(offered),
            ]).members ?? []) + ReceiptBody(receipt, at: offered).members)
    }

    var body: JSONValue {
        .fields([
            "id": .text(id.text), "queue": .text(queue.key), "agent": .text(agent.key), "role": .text(role.rawValue),
            "state": .text(state), "offeredAt": .time(offered), "connectedAt": .time(connected),
            "endedAt": .time(ended), "wrapUpCode": code.map { .text($0) },
            "wrapUpByDefault": codeByDefault ? true : nil, "notes": notes.map { .text($0) },
            "wrapUpCodes": codes.map { .list($0.map { .text($0) }) },
        ])
    }
}
