public import Primitives

/// The replicated state of a queue. Only the queue decides the outcome of an offer (offer-protocol section 2, "Queue").
///
/// Invariants:
/// - A conversation has at most one owner's ticket here.
/// - `line` holds exactly the waiting tickets, by rank, except those assigned to one agent.
/// - A ticket never reuses an attempt number.
/// - A ticket in `held` or `alerting` has a timer.
public struct QueueState: Entity, Equatable {
    public typealias Command = QueueCommand
    public typealias Event = QueueEvent
    public typealias Soft = QueueView

    public static var kind: EntityKind { .queue }
    public static var dueCommand: QueueCommand { .due }
    public static func recoveredCommand(_ shard: ShardID) -> QueueCommand { .recovered(shard) }
    /// A queue repeats by its own timer, which any decision of a new leader starts.
    public static func repeatCommand(_ shards: [ShardID]) -> QueueCommand? { shards.isEmpty ? .due : nil }
    public static func freshSoft() -> QueueView { QueueView() }

    /// How long the queue waits for an agent's reply to `reserve` or `granted` (offer-protocol section 4).
    public static let answerTime = TimeSpan.seconds(2)
    /// A ticket that is offered within this time did not really wait, and is left out of the estimates' calibration.
    private static let negligibleWait = TimeSpan.seconds(1)
    /// The most timers that one decision handles. Further decisions handle the rest at once.
    static let timersPerDecision = 64
    /// The most waiting tickets that one decision retries when bid windows end. Later tickets are matched when an agent
    /// next announces itself.
    static let retriesPerDecision = 256

    public let id: QueueID
    private var shared = Shared(QueueSettings())
    /// The settings in force. During a reranking they still have the old rank rules.
    public var settings: QueueSettings { _read { yield shared.value } }
    @Boxed public internal(set) var figures = QueueFigures()
    public private(set) var tickets = TicketTable()
    private(set) var numbers = NumberClaims()
    private(set) var line = WaitingLine()
    /// The first ticket in the waiting list.
    private var first: TicketKey?
    /// When that ticket became the first.
    private(set) var firstSince = Instant.zero
    private var sharedRoster = Shared(Roster())
    var roster: Roster { _read { yield sharedRoster.value } }
    private var timers = TimerTable<TicketKey>()
    private(set) var lastSequence: UInt64 = 0
    private(set) var reranking: Shared<Reranking>?
    /// Nil unless the queue routes predictively.
    private(set) var scores: Shared<PublishedScores>?
    /// At most one for each open conversation that an agent has accepted.
    private(set) var awaitedReplies: [ConversationID: AwaitedReply] = [:]
    package var hasAwaitedReplies: Bool { !awaitedReplies.isEmpty }
    package var scoreTable: ScoreTable? { scores?.value.table }

    public init(key: String) { id = QueueID(key) }

    /// Restores a queue from its tickets. The rebuilt waiting list and timers equal those that applying the events
    /// produced, because a ticket's timer follows from its state alone.
    init(
        key: String, settings: QueueSettings, tickets: TicketTable, lastSequence: UInt64,
        firstSince: Instant, figures: QueueFigures, numbers: NumberClaims, reranking: Reranking?,
        scores: PublishedScores?, awaitedReplies: [AwaitedReply]
    ) {
        for awaited in awaitedReplies { self.awaitedReplies[awaited.ticket.conversation] = awaited }
        self.scores = scores.map { Shared($0) }
        self.reranking = reranking.map { Shared($0) }
        _figures = Boxed(wrappedValue: figures)
        self.numbers = numbers
        id = QueueID(key)
        shared = Shared(settings)
        self.tickets = tickets
        self.lastSequence = lastSequence
        sharedRoster = Shared(Roster(settings))
        for queued in tickets.lazyValues {
            if queued.isInLine { line.enter(queued) }
            if let due = queued.timer { timers.set(queued.key, due: due) }
        }
        first = line.all.first?.value
        self.firstSince = firstSince
    }

    public func nextDue(soft: QueueView) -> Instant? {
        Instant.earlier(
            Instant.earlier(timers.earliest, soft.retryAt),
            Instant.earlier(Instant.earlier(soft.askAt, soft.reviewAt), reranking?.value.due))
    }

    /// Returns a conversation's tickets, oldest first: its own, and those of further participants.
    public func tickets(of conversation: ConversationID) -> [QueuedTicket] {
        var found: [QueuedTicket] = []
        tickets.forEach(of: conversation) { queued in
            found.append(queued)
            return true
        }
        return found
    }

    func isHere(_ conversation: ConversationID) -> Bool {
        !tickets(of: conversation).isEmpty
    }

    /// Returns the tickets whose timer has expired.
    func expired(at now: Instant) -> [Ticket] {
        timers.due(at: now, limit: Self.timersPerDecision).compactMap { tickets[$0]?.ticket }
    }

    /// The tickets that are held for an agent or alerting, if the offer ends by `time`.
    func offered(endingBy time: Instant = .distantFuture) -> [QueuedTicket] {
        timers.due(at: time, limit: .max).compactMap { key in tickets[key].flatMap { $0.offered == nil ? nil : $0 } }
    }

    /// Returns the first `limit` tickets of the waiting list.
    func firstWaiting(_ limit: Int) -> [QueuedTicket] { line.all.prefix(limit).compactMap { tickets[$0.value] } }

    /// The number of waiting tickets.
    public var waitingCount: Int { line.all.count }

    /// Returns the ticket's position in the waiting list, from 1, or nil if it is not waiting.
    public func position(of ticket: Ticket) -> Int? {
        guard let queued = tickets[ticket], queued.isInLine else { return nil }
        return line.all.place(of: queued.lineKey) + 1
    }

    public mutating func apply(_ event: QueueEvent, at time: Instant) {
        count(event, at: time)
        follow(event, at: time)
        followReplies(event)
        let now = line.all.first?.value
        if now != first {
            first = now
            firstSince = time
        }
    }

    private mutating func follow(_ event: QueueEvent, at time: Instant) {
        switch event {
        case .configured(let settings): configure(settings)
        case .lineChanged(let status): follow(status, at: time)
        case .scoresPublished(let table): scores = Shared(PublishedScores(table, at: time))
        case .scoresRemoved: scores = nil
        case .rankWanted(let rules):
            if reranking == nil { reranking = Shared(Reranking(to: rules, at: time)) }
            changeReranking { $0.turn(to: rules) }
        case .reranked(let count): rerank(Int(count), at: time)
        case .enqueued(let entry, let waitingSince, let sequence):
            lastSequence = sequence
            let queued = QueuedTicket(
                entry, waitingSince: waitingSince, sequence: sequence, in: id, at: time, settings, roster)
            tickets.set(queued)
            changeReranking { $0.follow(queued.key, queued) }
            if let number = entry.number { claim(number, for: entry.ticket.conversation, at: time) }
            if queued.isInLine { line.enter(queued) }
            if let due = queued.timer { timers.set(queued.key, due: due) }
        case .held(let ticket, let agent, let number, let nonce, let answerBy, let receipt, let approach):
            change(ticket) { queued in
                queued.lastAttempt = number
                // An agent was about to become free, so the estimate is not used for calibration.
                if time - queued.entered < Self.negligibleWait { queued.waitEstimate = nil }
                let attempt = QueuedTicket.Attempt(
                    number: number, agent: agent, nonce: nonce, offered: time, approach: approach, receipt: receipt)
                queued.state = .held(attempt, answerBy: answerBy)
            }
        case .alerting(let ticket, let until):
            change(ticket) { queued in
                guard case .held(let attempt, _) = queued.state else { return }
                queued.state = .alerting(attempt, until: until)
            }
        case .returned(let ticket, let outcome, let excludedUntil):
            let (settings, roster) = (settings, roster)
            change(ticket) { queued in
                queued.comeBack(outcome, excludedUntil: excludedUntil, at: time, settings)
                queued.pass(to: time + .microseconds(-1), settings, roster)
            }
        case .flowedOut(let ticket):
            let (settings, roster) = (settings, roster)
            change(ticket) { $0.enter(StageProgress(leaving: $0.progress, at: time), at: time, settings, roster) }
        case .ruleAsked(let ticket, let holds):
            guard case .conditionalGroups(let rules) = settings.routing.method else { return }
            let (settings, roster) = (settings, roster)
            change(ticket) { $0.ask(rules, holds: holds, settings, roster) }
        case .handled, .coded, .counted, .skillsRemoved, .turnedAway, .replyAwaited, .replySettled, .replyCorrected:
            break
        case .estimated(let ticket, let wait): change(ticket) { $0.waitEstimate = wait }
        case .told(let ticket, let shares):
            guard let queued = tickets[ticket], let position = position(of: ticket) else { return }
            let wait = expectedWait(queued.media, position: Double(position), shares: Int(shares), at: time)
            change(ticket) { $0.waitEstimate = wait }
        case .timePassed(let ticket):
            let (settings, roster) = (settings, roster)
            change(ticket) { queued in
                if queued.state == .scheduled { return queued.comeIn(at: time, settings, roster) }
                guard queued.state == .waiting else { return }
                queued.exclusions.end(at: time)
                queued.pass(to: time, settings, roster)
            }
        case .staged(let ticket, let progress):
            let (settings, roster) = (settings, roster)
            change(ticket) { queued in
                guard queued.state == .waiting else { return }
                queued.enter(progress, at: time, settings, roster)
            }
        case .changed(let ticket, let routing, let callsBack):
            let (settings, roster) = (settings, roster)
            change(ticket) { queued in
                if callsBack {
                    queued.callBack()
                    queued.waitEstimate = nil
                    // Check whether the callable hours allow the call now.
                    queued.pass(to: time + .microseconds(-1), settings, roster)
                }
                // A leaving ticket stays as a callback, unless its conversation moves it.
                if callsBack, queued.progress.stage == .leaving {
                    queued.beginStages(at: time, settings)
                }
                queued.ask(routing, at: time, settings, roster)
            }
        case .connected(let ticket):
            change(ticket) { queued in
                guard var attempt = queued.offered else { return }
                queued.waitEstimate = nil
                // The conversation stores the receipts from now on.
                attempt.receipt = nil
                for place in queued.finished.indices { queued.finished[place].receipt = nil }
                queued.state = .connected(attempt, since: time)
            }
        case .postponed(let ticket, let until):
            let (settings, roster) = (settings, roster)
            change(ticket) { queued in
                queued.postpone(until: until, at: time)
                queued.follow(settings, roster)
            }
        case .numberClaimed(let number, let conversation):
            claim(number, for: conversation, at: time)
        case .closed(let ticket, _):
            guard let queued = tickets[ticket] else { return }
            tickets.remove(queued)
            changeReranking { $0.follow(queued.key, nil) }
            line.leave(queued)
            timers.clear(queued.key)
            if !isHere(ticket.conversation) { numbers.release(ticket.conversation) }
        }
    }

    private mutating func followReplies(_ event: QueueEvent) {
        switch event {
        case .replyAwaited(let ticket):
            change(ticket) { $0.awaitsReply = true }
            awaitReplyIfAccepted(ticket)
        case .connected(let ticket): awaitReplyIfAccepted(ticket)
        case .returned(let ticket, _, _):
            if awaitedReplies[ticket.conversation]?.ticket == ticket { awaitedReplies[ticket.conversation] = nil }
        case .replySettled(let conversation, _):
            guard let awaited = awaitedReplies.removeValue(forKey: conversation) else { return }
            change(awaited.ticket) { $0.awaitsReply = false }
        case .replyCorrected(let entry, let old, let new):
            if old == nil || new == nil { awaitedReplies[entry.ticket.conversation] = new == nil ? entry : nil }
        default: break
        }
    }

    private mutating func awaitReplyIfAccepted(_ ticket: Ticket) {
        guard let queued = tickets[ticket], queued.awaitsReply, queued.isConnected else { return }
        awaitedReplies[ticket.conversation] = AwaitedReply(
            ticket, media: queued.rankedMedia, skills: queued.routing.skills.map(\.skill), entered: queued.entered)
    }

    private mutating func follow(_ status: LineStatus, at time: Instant) {
        let (settings, roster) = (settings, roster)
        for queued in tickets.fromServiceLines where queued.routing.line?.id == status.id {
            let hasJustMoved = queued.ticket.number > 1 && time - queued.entered < LineStatus.clockTolerance
            change(queued.ticket) {
                $0.routing.follow(status, at: time, mayClose: !hasJustMoved)
                $0.follow(settings, roster)
            }
        }
    }

    /// Claims a number unless another conversation holds it.
    private mutating func claim(_ number: String, for conversation: ConversationID, at time: Instant) {
        let before = self
        let holder = numbers.holder(of: number, at: time) { before.isHere($0) }
        if let holder, holder != conversation { return }
        numbers.claim(number, for: conversation, at: time) { before.isHere($0) }
    }

    /// Changes a ticket, and updates its entry in the waiting list and its timer.
    private mutating func change(_ ticket: Ticket, _ body: (inout QueuedTicket) -> Void) {
        guard let before = tickets[ticket] else { return }
        var after = before
        body(&after)
        tickets.set(after)
        changeReranking { $0.follow(after.key, after) }
        line.replace(before, by: after)
        if let due = after.timer {
            timers.set(after.key, due: due)
        } else {
            timers.clear(after.key)
        }
    }

    /// Changes the reranking, if one is in progress.
    private mutating func changeReranking(_ body: (inout Reranking) -> Void) {
        guard var changed = reranking?.value else { return }
        // Drop the second reference, so that changing the trees does not copy them.
        reranking = nil
        body(&changed)
        if !changed.isOver(under: settings.rank) { reranking = Shared(changed) }
    }

    /// Runs one slice. The last slice replaces the tickets, the waiting list and the rank rules together.
    private mutating func rerank(_ count: Int, at time: Instant) {
        guard var changed = reranking?.value else { return }
        reranking = nil
        if let whole = changed.advance(by: count, beside: Reranking.Ranked(tickets: tickets, line: line), at: time) {
            var settings = settings
            settings.rank = changed.rules
            shared = Shared(settings)
            tickets = whole.tickets
            line = whole.line
        }
        if !changed.isOver(under: settings.rank) { reranking = Shared(changed) }
    }

    private mutating func configure(_ settings: QueueSettings) {
        let (before, known) = (self.settings, roster)
        shared = Shared(settings)
        sharedRoster = Shared(Roster(settings))
        if settings.rank != before.rank { changeReranking { $0.turn(to: settings.rank) } }
        let isForAll =
            settings.rank != before.rank || settings.routing != before.routing || settings.overflow != before.overflow
            || settings.callableHours != before.callableHours
            || roster.delays != known.delays
        guard isForAll || roster != known else { return }
        let roster = roster
        // Tickets in the queue's own stage read the roster only during matching, so a change of members skips them.
        for ticket in isForAll ? tickets.keys : tickets.aimed.map(\.ticket) {
            change(ticket) { $0.follow(settings, roster) }
        }
    }
}
