internal import Cluster
internal import Primitives
internal import Routing

/// An agent's desktop. It receives alerts, answers them at random, ends its work, and comes back after a timeout.
///
/// Proof for `@unchecked Sendable`: used only through a ``SimulatedWorld``, which checks its thread at each use.
final class Desktop: @unchecked Sendable {
    let id: AgentID
    private unowned let centre: SimulatedCentre
    private var seen: Set<OfferID> = []
    private var working: Set<Ticket> = []
    /// A passive desktop rings, and acts only on the caller's command.
    var isPassive = false
    private var ringing: OfferID?
    /// Changes whenever the desktop reconnects; nil while it is disconnected.
    private var session: UInt64? = 1
    private var lastSession: UInt64 = 1
    private(set) var accepted = 0
    /// The interactions that it has added or is adding as a second medium, and has not seen end.
    private(set) var added: Set<ConversationID> = []
    private var world: SimulatedWorld { centre.cluster.world }
    private var calls: ClientCalls { centre.calls }

    init(_ id: AgentID, centre: SimulatedCentre) {
        self.id = id
        self.centre = centre
    }

    func signOn() {
        for node in centre.cluster.alive { attach(to: node) }
        setOnQueue(true)
        look()
    }

    /// Subscribes to the agent's own session on a node. Alerts can be lost; ``look()`` finds the missed ones.
    func attach(to node: ClusterNode) {
        let shards: Set<ShardID>? = node.knownShard(of: id.entity).map { [$0] }
        _ = node.events.read(shards, about: [id.entity], after: nil) { [weak self] item in
            guard let self, case .batch(let batch, _) = item else { return true }
            for notice in batch.notices where notice.entity == id.entity && notice.name == "offer.alerting" {
                if let offer = notice.text("offerId").flatMap(OfferID.init(text:)) { rings(offer) }
            }
            return true
        }
    }

    private func setOnQueue(_ onQueue: Bool) {
        calls.call(
            AgentCommand.setPresence(onQueue ? .available : .away, onQueue: onQueue), on: id.entity, key: nil
        ) { [self] reply in
            if reply == .unknown { world.after(.milliseconds(200)) { [self] in setOnQueue(onQueue) } }
        }
    }

    /// Reads the agent's state now and then, as a reconnecting desktop does.
    private func look() {
        world.after(world.span(500_000...1_500_000)) { [self] in
            guard !calls.isClosed, let session else { return }
            if centre.isUnruly, world.chance(10) { return leave(session) }
            if centre.isUnruly, world.chance(15) { pick() }
            calls.call(AgentCommand.here(session: session), on: id.entity, key: nil) { _ in }
            calls.call(AgentCommand.view, on: id.entity, key: nil) { [self] reply in
                if case .view(let view) = reply { take(view) }
                look()
            }
        }
    }

    /// The connection is lost, and comes back.
    private func leave(_ session: UInt64) {
        self.session = nil
        world.note("\(id) loses its connection")
        // If the node that held the connection has failed too, the disconnection is not reported.
        if world.chance(700) { calls.call(AgentCommand.left(session: session), on: id.entity, key: nil) { _ in } }
        world.after(world.span(500_000...60_000_000)) { [self] in comeBack() }
    }

    private func comeBack() {
        guard session == nil else { return }
        lastSession += 1
        session = lastSession
        look()
    }

    private func take(_ view: AgentView) {
        for slot in view.slots {
            switch slot.state {
            case .reserved(let work, _): rings(work.offer)
            case .connected(let work, _): handle(work)
            case .wrapUp(let work, let until): if until == nil { wrapUp(work) }
            case .awarded: break
            }
        }
        if view.notResponding || !view.onQueue, !centre.isUnruly || world.chance(600) { setOnQueue(true) }
        if view.onQueue, centre.isUnruly, world.chance(30) { setOnQueue(false) }
    }

    /// Picks a ticket from a waiting list, or gets one by a forced assignment.
    private func pick() {
        let queue = QueueID("q\(world.random { $0.pick(1...Int64(centre.settings.queues)) })")
        let approach: Approach = world.chance(700) ? .taken : .forced
        calls.call(QueueCommand.waiting(limit: 5), on: queue.entity, key: nil) { [self] reply in
            guard case .waiting(_, let line) = reply, let ticket = line.last?.ticket else { return }
            let key = "pick \(id) \(ticket) \(world.random { $0.next() })"
            calls.call(QueueCommand.assign(ticket, to: id, approach), on: queue.entity, key: key) { [self] reply in
                world.note("\(id) picks \(ticket), \(approach): \(reply.map { "\($0)" } ?? "refused")")
            }
        }
    }

    private func rings(_ offer: OfferID) {
        ringing = offer
        if isPassive { return }
        guard session != nil, seen.insert(offer).inserted else { return }
        let choice = world.random { $0.pick(0...99) }
        let isIgnored = centre.isUnruly && choice >= 88
        let isDeclined = centre.isUnruly && choice >= 78
        if isIgnored { return }
        world.after(world.span(1_000...900_000)) { [self] in
            isDeclined ? decline(offer) : accept(offer)
        }
    }

    /// Answers the latest offer, whether it still rings or not.
    func answerNow(accepting: Bool) {
        guard let ringing else { return }
        accepting ? accept(ringing) : decline(ringing)
    }

    private func accept(_ offer: OfferID) {
        calls.call(QueueCommand.acceptOffer(offer, id), on: offer.queue.entity, key: "accept \(id) \(offer.text)") {
            [self] reply in
            guard case .accepted = reply else { return }
            accepted += 1
            world.note("\(id) accepts \(offer.ticket) attempt \(offer.attempt)")
            if centre.isUnruly, world.chance(40) { ask(.connectFailed(by: id), offer.ticket) }
        }
    }

    private func decline(_ offer: OfferID) {
        calls.call(QueueCommand.declineOffer(offer, id), on: offer.queue.entity, key: "decline \(id) \(offer.text)") {
            [self] _ in world.note("\(id) declines \(offer.ticket)")
        }
    }

    /// Connected work ends after a while, by this agent.
    private func handle(_ work: OfferedWork) {
        guard working.insert(work.ticket).inserted else { return }
        if centre.isUnruly, world.chance(100) { consult(work.ticket) }
        if centre.isUnruly, world.chance(80) { bringIn(SegmentID(work.ticket, attempt: work.attempt)) }
        if centre.isUnruly, work.media == .chat, world.chance(100) { addCall(to: work.ticket) }
        if work.media == .callback || work.media == .voice { dial(work.ticket) }
        // In a calm centre, no agent ends a call before it is known whether the customer answers.
        let shortest: Int64 = centre.isUnruly ? 200_000 : 2_000_000
        world.after(world.span(shortest...6_000_000)) { [self] in end(work) }
    }

    /// Calls the customer of a chat.
    private func addCall(to ticket: Ticket) {
        let call = ConversationID("s\(world.random { $0.next() })")
        let queue = QueueID("q\(world.random { $0.pick(1...Int64(centre.settings.queues)) })")
        let command = ConversationCommand.add(call, .voice, queue, after: nil, by: id)
        added.insert(call)
        calls.call(command, on: ticket.conversation.entity, key: "add \(call)") { [self] reply in
            world.note("\(id) adds \(call) to \(ticket): \(reply.map { "\($0)" } ?? "refused")")
            guard reply == .done else {
                added.remove(call)
                return
            }
            ask(.refer(call), ticket)
            ask(.giveReason(Attribute(call.key, "a call is faster")), ticket)
            watch(call)
        }
    }

    /// Waits for an acknowledged interaction to appear and end, unless a wiped node had it.
    private func watch(_ call: ConversationID) {
        world.after(world.span(400_000...900_000)) { [self] in
            guard !calls.isClosed else { return }
            calls.call(ConversationCommand.view, on: call.entity, key: nil) { [self] reply in
                switch reply {
                case .view(let view) where view.ended != nil: added.remove(call)
                case .unknown where centre.cluster.wipes > 0: added.remove(call)
                default: watch(call)
                }
            }
        }
    }

    /// Consults another agent, and does not always wait for the answer.
    private func consult(_ ticket: Ticket) {
        let other = AgentID("a\(world.random { $0.pick(1...Int64(centre.settings.agents)) })")
        let queue = QueueID("q\(world.random { $0.pick(1...Int64(centre.settings.queues)) })")
        ask(.consult(Transfer(to: world.chance(600) ? .agent(other, isOnQueue: true) : .queue(queue), by: id)), ticket)
        for _ in 0..<2 {
            let change = ConsultChange.allCases[Int(world.random { $0.pick(0...2) })]
            world.after(world.span(100_000...4_000_000)) { [self] in ask(.changeConsult(change, by: id), ticket) }
        }
    }

    /// Adds another agent or a listener, and may leave the customer to them.
    private func bringIn(_ own: SegmentID) {
        for _ in 0...world.random({ $0.pick(0...1) }) {
            let other = AgentID("a\(world.random { $0.pick(1...Int64(centre.settings.agents)) })")
            let role: SegmentRole = world.chance(800) ? .conference : .monitor
            ask(.join(Participation(other, as: role), by: id), own.ticket)
        }
        guard world.chance(600) else { return }
        world.after(world.span(100_000...4_000_000)) { [self] in ask(.leave(own, by: id), own.ticket) }
    }

    /// Reports the outcome of the call to a customer. If there is no such call, this is refused.
    private func dial(_ ticket: Ticket) {
        let isReached = !centre.isUnruly || world.chance(600)
        var rules = CallbackRules()
        rules.gap = world.span(500_000...6_000_000)
        let command = ConversationCommand.dialled(isReached ? .connected : .busy, rules, by: id)
        world.after(world.span(50_000...1_500_000)) { [self] in ask(command, ticket) }
    }

    private func ask(_ command: ConversationCommand, _ ticket: Ticket) {
        let key = "ask \(id) \(ticket) \(world.random { $0.next() })"
        calls.call(command, on: ticket.conversation.entity, key: key) { [self] reply in
            world.note("\(id) asks \(command) of \(ticket): \(reply.map { "\($0)" } ?? "refused")")
        }
    }

    private func end(_ work: OfferedWork) {
        guard session != nil else {
            working.remove(work.ticket)
            return
        }
        let key = "end \(id) \(work.ticket) \(world.random { $0.next() })"
        let segment = SegmentID(work.ticket, attempt: work.attempt)
        // A participant may have become the owner, who ends the conversation.
        let leaves = work.role == .conference && world.chance(500)
        let isChecked = StableHash.of(key) % 2 == 0 && centre.cluster.alive.contains { $0.format >= .v25 }
        end(work, with: leaves ? .leave(segment, by: id) : isChecked ? .checked(.end, .owner(id)) : .end(by: id), key)
    }

    private func end(_ work: OfferedWork, with command: ConversationCommand, _ key: String) {
        calls.call(command, on: work.ticket.conversation.entity, key: key) { [self] reply in
            if case .undecided = reply { return end(work, with: .end(by: id), key + " unchecked") }
            working.remove(work.ticket)
            world.note("\(id) ends \(work.ticket): \(reply.map { "\($0)" } ?? "refused")")
        }
    }

    private func wrapUp(_ work: OfferedWork) {
        let command = ConversationCommand.wrapUp(
            SegmentID(work.ticket, attempt: work.attempt), code: "done", notes: "", by: id)
        let key = "wrap \(id) \(work.ticket) \(work.attempt) \(world.random { $0.next() })"
        calls.call(command, on: work.ticket.conversation.entity, key: key) { _ in }
    }

    func settle() {
        comeBack()
        setOnQueue(true)
    }
}
