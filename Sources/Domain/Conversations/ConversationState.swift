public import Primitives

/// The replicated state of a conversation (docs/design/offer-protocol.md, section 2).
///
/// Invariants: ticket numbers only grow; at most one withdrawal is in flight; the next ticket is issued only after the
/// last one is withdrawn; an ended conversation stays ended, unless its customer writes again in its thread or the
/// centre reopens it. Only `apply` and decoding write the fields.
public struct ConversationState: Entity, Equatable {
    public typealias Command = ConversationCommand
    public typealias Event = ConversationEvent
    public struct Soft: Sendable, Equatable {}

    public static var kind: EntityKind { .conversation }
    public static var passivates: Bool { true }
    public static var dueCommand: ConversationCommand { .due }
    public static func recoveredCommand(_ shard: ShardID) -> ConversationCommand { .recovered(shard) }
    public static func freshSoft() -> Soft { Soft() }

    struct Leaver: Sendable, Equatable, WireValue {  // wire: since=23
        let agent: AgentID
        let since: Instant
    }

    /// A withdrawal in flight.
    struct Pending: Sendable, Equatable {
        let kind: WithdrawKind
        let destination: Destination?
    }

    /// The most segments that are stored. The oldest that never connected are dropped first.
    static let segmentLimit = 200
    private static let leaverLimit = 20

    public let id: ConversationID
    /// The creation request with all later changes. Its queue is the queue of the live ticket.
    public internal(set) var work: NewConversation? {
        _read { yield sharedWork.value }
        set {
            sharedWork = Shared(newValue)
            exists = if case .some = newValue { true } else { false }
        }
    }
    /// Whether there is ``work``. Comparing that with nil would copy it.
    private(set) var exists = false
    private var sharedWork = Shared<NewConversation?>(nil)
    public internal(set) var created = Instant.zero
    /// The start of the current or last interaction.
    var began = Instant.zero
    public internal(set) var ticketNumber: UInt32 = 0
    /// The highest ticket number issued, for the conversation itself or for a participant.
    var lastTicket: UInt32 = 0
    public internal(set) var owner: ConnectedAgent?
    /// The agents who take part beside the owner, or are invited to. Connected ones are in order of joining.
    public internal(set) var participants: [Participant] = []
    public internal(set) var ended: Instant?
    public internal(set) var endReason: EndReason?
    /// The external number to which the call was transferred.
    var transferredTo: String?
    public internal(set) var segments: [Segment] = []
    /// Interactions in a second medium, oldest first. All but the last have ended.
    public internal(set) var added: [AddedInteraction] = []
    /// Supervisors' reasons for intervening. They can contain personal data, so the audit stores only their names.
    var reasons: [Attribute] = []
    /// Nil before the first message, and after erasure.
    public internal(set) var transcript: Transcript?
    /// The queue whose entry the next reply answers.
    var queueAwaitingReply: QueueID?
    /// Oldest first.
    var firstReplies: [FirstReply] = []
    var pending: Pending?
    package internal(set) var requestedEnd: EndReason?
    /// The request that reopens the conversation, if the customer wrote after its end was requested.
    var next: NewConversation? {
        get { sharedNext?.value }
        set { sharedNext = newValue.map { Shared($0) } }
    }
    private var sharedNext: Shared<NewConversation>?
    /// The agents who recently transferred the conversation, and are briefly excluded from its offers.
    var leavers: [Leaver] = []
    /// The start of the wait. A move or the loss of a queue preserves it. A transfer resets it unless `keepsAge` is
    /// set.
    public internal(set) var waitingSince = Instant.zero

    public init(key: String) { id = ConversationID(key) }

    public var currentQueue: QueueID { work?.queue ?? QueueID("") }
    public var ticket: Ticket { Ticket(id, ticketNumber) }
    /// The agent who last talked with the customer.
    package var lastAgent: AgentID? {
        let talked = segments.filter(\.hasServedCustomer)
        return talked.max { ($0.ended ?? .distantFuture) < ($1.ended ?? .distantFuture) }?.agent
    }
    public var isOpen: Bool { exists && ended == nil }
    /// Whether its personal data has been erased.
    public var isErased: Bool { work?.identification == .forgotten }
    /// Whether this is a callback whose customer has not been reached. Dialling starts once an agent has accepted.
    public var isToBeCalled: Bool { work?.callback.map { !$0.isReached } ?? false }
    /// Whether an agent is dialling the customer.
    public var isDialing: Bool { owner != nil && isToBeCalled }
    /// Whether a withdrawal of the live ticket is in flight.
    public var isLeaving: Bool { pending != nil }
    public func nextDue(soft: Soft) -> Instant? { leaseExpiry ?? snoozeEnd }

    public mutating func apply(_ event: ConversationEvent, at time: Instant) {
        switch event {
        case .created(let work):
            self.work = work
            created = time
            began = time
        case .reasonGiven(let reason): reasons.append(reason)
        case .transcriptBegun(let key): transcript = Transcript(key: key)
        case .posted(let time): transcript?.note(at: time)
        case .replyAwaited(let queue): queueAwaitingReply = queue
        case .firstRepliesSet(let replies): firstReplies = replies
        case .redacted(let step): transcript?.apply(step)
        case .deliveryPending(let number): transcript?.deliveries.track(number)
        case .deliveryReported(let report): transcript?.deliveries.record(report)
        case .leaseGranted(let number, let until):
            lastTicket = number
            work?.lease?.number = number
            setLease(.active, until: until)
        case .leaseRenewed(let until): setLease(.active, until: until)
        case .leaseReleased(let outcome):
            setLease(outcome, until: time)
            waitingSince = time
        case .fallbackSet(let queue): work?.queue = queue
        case .labelSet(let label): work?.label = label
        case .agentsExcluded(let agents): work?.exclude(agents)
        case .divisionSet(let division): work?.division = division
        case .added(let id): added.append(AddedInteraction(id: id, time: time))
        case .followed(let next): self.next = next
        case .restored(let state): self = restored(from: state) ?? self
        case .reopened(var work):
            work.isProtected = self.work?.isProtected ?? false
            work.isRetained = self.work?.isRetained ?? false
            work.heldFor = self.work?.heldFor ?? []
            work.tasks = self.work?.tasks ?? []
            self.work = work
            ended = nil
            endReason = nil
            requestedEnd = nil
            next = nil
            transferredTo = nil
            began = time
            waitingSince = time
        case .ticketIssued(let number, let queue):
            if ticketNumber == 0 { waitingSince = max(time, work?.callback?.due ?? time) }
            ticketNumber = number
            lastTicket = number
            if isShelved { work?.isShelved = false }
            arrive(in: queue, at: time)
        case .shelved(let queue):
            if ticketNumber == 0 { waitingSince = created }
            work?.isShelved = true
            arrive(in: queue, at: time)
        case .followUpSet(let followUp):
            work?.followUp = followUp
            if let returned = followUp.returned { waitingSince = returned }
        case .subjectSet(let subject): work?.subject = subject
        case .connected(let ticket, let connection, let attempts):
            for attempt in attempts { finish(ticket, attempt) }
            let agent = ConnectedAgent(agent: connection.agent, attempt: connection.attempt)
            if var participant = participant(ticket) {
                participant.connection = agent
                participants.removeAll { $0.ticket == participant.ticket }
                participants.append(participant)
            } else {
                owner = agent
            }
            var segment = Segment(
                id: SegmentID(ticket, attempt: connection.attempt), queue: queue(of: ticket), agent: agent.agent,
                state: .connected, offered: connection.offered, connected: time, owesCode: connection.owesCode,
                isOwn: connection.isOwn, receipt: connection.receipt)
            segment.role = participant(ticket)?.role ?? .owner
            addSegment(segment)
        case .withdrawalAsked(let kind, let destination): pending = Pending(kind: kind, destination: destination)
        case .withdrawalFailed:
            pending = nil
            // The callback may have been rescheduled while an agent accepted it.
            waitingSince = min(waitingSince, time)
        case .endWished(let reason): requestedEnd = requestedEnd ?? reason
        case .transferredOut(let number):
            requestedEnd = .transferredOut
            transferredTo = number
        case .withdrawn(let ticket, let triedDirect, let attempts):
            for attempt in attempts { finish(ticket, attempt) }
            closeOpenSegments(of: ticket, at: time)
            guard participant(ticket) == nil else { return participants.removeAll { $0.ticket == ticket.number } }
            // Clear the agent targets that have been served or have timed out. A transfer has set its own targets.
            let isServed =
                pending?.kind != .transfer && !isToBeCalled
                && (owner != nil || attempts.contains { $0.outcome == .completed })
            if triedDirect { work?.routing.targets.direct = nil }
            if isServed, let routing = work?.routing { work?.routing = routing.served }
            owner = nil
        case .rerouted(let routing): work?.routing = routing
        case .attributesSet(let attributes): work?.attributes = attributes
        case .handled(let handling): owner?.handling = handling
        case .invited(let participant):
            lastTicket = participant.ticket
            participants.append(participant)
        case .dismissed(let number):
            for index in participants.indices where participants[index].ticket == number {
                participants[index].isLeaving = true
            }
        case .merged(let number):
            for index in participants.indices where participants[index].ticket == number {
                participants[index].role = .conference
            }
            for index in segments.indices where segments[index].id.ticket.number == number {
                segments[index].role = .conference
            }
        case .handedOver:
            guard let successor else { return }
            ticketNumber = successor.ticket
            work?.queue = successor.queue
            owner = successor.connection
            for index in segments.indices where segments[index].id.ticket == ticket { segments[index].role = .owner }
            pending = nil
            participants.removeAll { $0.ticket == successor.ticket }
        case .listened(let number, let role, let agent):
            lastTicket = number
            var segment = Segment(
                id: SegmentID(Ticket(id, number), attempt: 1), queue: currentQueue, agent: agent, state: .connected,
                offered: time, connected: time)
            segment.role = role
            addSegment(segment)
        case .stoppedListening(let segment): endListening(segment, at: time)
        case .connectionFailed:
            for index in segments.indices where segments[index].id.ticket == ticket {
                guard segments[index].state == .connected else { continue }
                segments[index].state = .withdrawn
                segments[index].ended = time
            }
            owner = nil
        case .callbackAgreed(let callback):
            work?.media = .callback
            work?.callback = callback
            if let due = callback.due { waitingSince = due }
        case .dialled(let outcome, let retryAt): dialled(outcome, retryAt, at: time)
        case .ended(let reason):
            pending = nil
            leavers = []
            if work?.snooze != nil { work?.followUp = nil }
            ended = time
            endReason = reason
            endListening(at: time)
        case .identified(let customer):
            work?.identification = .known(customer)
            work?.routing.customer = customer
        case .verificationSet(let verification): work?.verification = verification
        case .basisSet(let basis): work?.statedBasis = basis
        case .unlinked(let names): work?.unlink(dropping: names)
        case .taskAdded(let task): work?.tasks.append(task)
        case .protectionSet(let isProtected): work?.isProtected = isProtected
        case .retentionSet(let isRetained): work?.isRetained = isRetained
        case .heldForSet(let customers): work?.heldFor = customers
        case .erased: erase()
        case .erasureDated: work?.erasedAt = time
        case .wrapUpRequested(let segment):
            for index in segments.indices where segments[index].id == segment { segments[index].owesCode = true }
        case .wrapUpSet(let segment, let code, let notes, let byDefault):
            guard let index = segments.firstIndex(where: { $0.id == segment }) else { return }
            segments[index].code = code
            segments[index].notes = notes.isEmpty ? nil : notes
            segments[index].codeByDefault = byDefault
            // The message that reports the segment's end may still be in flight.
            if segments[index].state == .wrapUp { segments[index].state = .completed }
        }
    }

    /// Completes the pending withdrawal, if there is one.
    private mutating func arrive(in queue: QueueID, at time: Instant) {
        if pending?.destination?.keepsAge == false { waitingSince = time }
        leavers = leavers.suffix(Self.leaverLimit - 1).filter { $0.since + Exclusions.length > time }
        if let agent = pending?.destination?.leaver { leavers.append(Leaver(agent: agent, since: time)) }
        if work?.queue != queue { work?.queue = queue }
        pending = nil
        owner = nil
        endListening(at: time)
    }

    private mutating func setLease(_ state: Lease.State, until: Instant) {
        work?.lease?.state = state
        work?.lease?.until = until
    }

    private mutating func erase() {
        work?.erase()
        work?.isProtected = false
        work?.isRetained = false
        work?.heldFor = []
        reasons = []
        transferredTo = nil
        transcript = nil
        for index in segments.indices { segments[index].notes = nil }
    }

    private mutating func dialled(_ outcome: DialOutcome, _ retryAt: Instant, at time: Instant) {
        let attempts = work?.callback?.attempts.suffix(Callback.attemptLimit - 1) ?? []
        work?.callback?.attempts = attempts + [Callback.Attempt(ended: time, outcome: outcome)]
        // Once the customer is reached, a callback is an ordinary call.
        guard outcome != .connected else {
            work?.media = .voice
            return
        }
        waitingSince = retryAt
        if let routing = work?.routing, routing.targets.direct != owner?.agent { work?.routing = routing.served }
        for index in segments.indices where segments[index].id.ticket == ticket {
            guard segments[index].state == .connected else { continue }
            segments[index].state = .completed
            segments[index].ended = time
        }
        owner = nil
    }

    func queue(of ticket: Ticket) -> QueueID { participant(ticket)?.queue ?? currentQueue }

    /// Ends the given listening segment, or all of them.
    private mutating func endListening(_ segment: SegmentID? = nil, at time: Instant) {
        for index in segments.indices where segments[index].role.isSilent && segments[index].state == .connected {
            if let segment, segments[index].id != segment { continue }
            segments[index].state = .completed
            segments[index].ended = time
        }
    }

    private mutating func finish(_ ticket: Ticket, _ attempt: FinishedAttempt) {
        let id = SegmentID(ticket, attempt: attempt.attempt)
        let state: Segment.State =
            switch attempt.outcome {
            case .declined: .declined
            case .unanswered: .unanswered
            case .withdrawn: .withdrawn
            case .completed: .completed
            }
        if let index = segments.firstIndex(where: { $0.id == id }) {
            // The segment's end is already recorded.
            guard segments[index].ended == nil else { return }
            segments[index].state = state == .completed && segments[index].awaitsCode ? .wrapUp : state
            segments[index].ended = attempt.ended
        } else {
            var segment = Segment(
                id: id, queue: queue(of: ticket), agent: attempt.agent, state: state, offered: attempt.offered,
                connected: attempt.connected, ended: attempt.ended, receipt: attempt.receipt)
            segment.role = participant(ticket)?.role ?? .owner
            addSegment(segment)
        }
    }

    /// Ends the connected segments whose queue can no longer report their end, as after a forced recovery.
    private mutating func closeOpenSegments(of ticket: Ticket, at time: Instant) {
        for index in segments.indices where segments[index].id.ticket == ticket && segments[index].state == .connected {
            segments[index].state = .completed
            segments[index].ended = time
        }
    }

    private mutating func addSegment(_ segment: Segment) {
        if segments.count == Self.segmentLimit {
            segments.remove(at: segments.firstIndex { $0.connected == nil } ?? 0)
        }
        segments.append(segment)
    }
}
