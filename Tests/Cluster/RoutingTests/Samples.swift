import Primitives
import Routing

/// At least one value of every case that travels or is logged.
enum Samples {
    static let time = Instant(microseconds: 1_760_000_000_000_000)
    static let ticket = Ticket("c1")
    static let offer = OfferID(queue: sales, ticket: ticket, attempt: 3, nonce: 0x0123_4567_89AB_CDEF)
    static let rank = Rank(
        waitingSince: time, priority: 5, media: .chat, rules: RankRules(), queue: sales, sequence: 9)
    static let work = OfferedWork(
        ticket: ticket, queue: sales, attempt: 3, rank: rank, nonce: 0x0123_4567_89AB_CDEF, media: .chat,
        customer: zoe, agentMessage: "Gold", afterContactWork: .mandatoryTimed(.seconds(30)), alert: .seconds(30))
    static let bid = Bid(queue: sales, ticket: ticket, rank: rank, media: .email)
    static let snapshot = AgentSnapshot(
        agent: ann, sequence: time, isAvailable: true, room: RemainingCapacity(media: PerMedia { Int($0.rawValue) }),
        skills: [HeldSkill(skill: "english", level: 42), HeldSkill(skill: "orders")], idleSince: time)
    /// With weights and labels.
    static var weighed: AgentSnapshot {
        var agent = AgentState(key: "ann")
        agent.apply(.configured(agentSettings), at: time)
        agent.apply(.presenceChanged(.available, onQueue: true), at: time)
        var word = snapshot
        word.room = agent.room
        return word
    }
    static let enqueue = Enqueue(
        ticket: ticket, media: .chat, routing: routing, waitingSince: nil, exclusions: exclusions)
    static var asked: Enqueue {
        var entry = enqueue
        (entry.role, entry.assignment, entry.number) = (.consult, Assignment(ann, .own), "+49")
        return entry
    }
    static let routing = RoutingRequest(
        priority: 5, skills: [SkillRequest(skill: "english", minimum: 20, isSupplementary: true)],
        ageOffset: .seconds(-9), targets: targets, customer: zoe)
    static var exclusions: Exclusions {
        var exclusions = Exclusions(never: [ben])
        exclusions.exclude(ann, until: time)
        return exclusions
    }
    static let attempt = FinishedAttempt(
        attempt: 3, agent: ann, offered: time, connected: time + .microseconds(1), ended: time + .microseconds(2),
        outcome: .completed, receipt: Shared(receipt))
    static var receipt: Receipt {
        var receipt = plainReceipt
        (receipt.firstSince, receipt.ringSince) = (time + .seconds(12), time + .seconds(25))
        (receipt.beaten, receipt.dropped) = ([Rank(4, of: "help")], ["french"])
        return receipt
    }
    private static let plainReceipt = Receipt(
        .interaction, settings: queueSettings, priority: -2, waitingSince: time, key: time.milliseconds - 9,
        nextKey: time.milliseconds, position: 2, waiting: 9, stage: .own, ring: 3,
        preferred: [PreferredAgent(ben, score: 7)], groups: ["help"],
        skills: [SkillRequest(skill: "english", minimum: 20)],
        candidates: [.init(ann, merit: 30, idleSince: time), .init(ben, merit: 20, idleSince: .zero)],
        crew: .init(agents: 12, onQueue: 9, free: 4, lacking: ["english": 2], excluded: 1, inLaterRings: 3))
    private static var reason: QueueReply {
        var queue = Bench<QueueState>.queue("ann", "ben")
        queue.available("ann")
        queue.enqueue("c1", skills: [SkillRequest(skill: "english")])
        return queue.give(.whyWaiting(Ticket("c1"))).reply
    }
    static var queueSettings: QueueSettings {
        var settings = plainSettings
        settings.overflow = overflow
        settings.assumedHandle = [.voice: .seconds(240)]
        settings.callableHours = CallableHours(schedule.hours, ZoneOffsets(before: 3_600, [.init(at: 9, offset: 0)]))
        return settings
    }
    static var overflow: Overflow {
        var overflow = Overflow(action: .queue(QueueID("help")))
        (overflow.maxWaiting, overflow.maxWait, overflow.flowsOutWithoutAgents) = (500, .seconds(900), true)
        return overflow
    }
    private static let plainSettings = QueueSettings(
        version: 7, name: "Sales", division: "north", media: [.voice, .chat], rank: rankRules, routing: routingRules,
        offers: offerRules,
        wrapUpCodes: ["sold", "lost"], defaultWrapUpCode: "lost",
        serviceLevel: [ServiceLevel(media: .chat, percent: 80, seconds: 20)], members: [Membership(ann), member],
        groups: [AgentGroup("experts", [ben])])
    static var member: Membership {
        var member = Membership(ben)
        (member.ring, member.queueOrder, member.delay) = (2, -3, .seconds(4))
        return member
    }
    static let targets = TargetedAgents(
        lastAgent: ann, direct: ben, preferred: [PreferredAgent(ann), PreferredAgent(ben, score: 40)])
    static var rankRules: RankRules {
        var rules = RankRules(secondsPerPriorityPoint: 30)
        rules.ordering = .priority
        rules.basePriority = [.voice: 7, .chat: -8]
        return rules
    }
    static var offerRules: OfferRules {
        var rules = OfferRules(alert: [.voice: .seconds(20)], afterContactWork: .mandatory)
        rules.autoAnswer = true
        rules.declineAction = .notResponding
        rules.declineReturn = .front
        rules.onAgentLost = .end
        return rules
    }
    /// Every field once, with the method that has most of them.
    static var routingRules: RoutingRules {
        var rules = RoutingRules()
        rules.evaluation = .bestAvailableSkills
        rules.candidateWindow = 100
        rules.idleClock = .lastInteraction
        rules.lastAgent = .seconds(30)
        rules.direct.wait = .seconds(61)
        rules.direct.backupQueue = sales
        rules.preferred.rules = [.init(minimumScore: 90), .init(wait: .seconds(9))]
        rules.preferred.asksSkills = true
        rules.method = .bullseye([Ring(wait: .seconds(10), dropSkills: ["english"], addGroups: ["g"])])
        rules.cascade = [
            CascadeStep(after: .seconds(5), dropSupplementary: true, dropSkills: ["x"], lowerMinimumBy: 3)
        ]
        return rules
    }
    static let agentSettings = AgentSettings(
        version: 8, name: "Ann", division: "north", skills: [HeldSkill(skill: "english")],
        utilization: UtilizationRules(
            mode: .weighted, capacity: 90,
            media: [
                .email: .init(
                    maximum: 0, mayBeInterruptedBy: [.voice], weight: 5, reserveAfter: .seconds(9),
                    afterContactWorkBlocksAll: true)
            ], labels: ["vip": .init(maximum: 1, weight: 0)], countsDirectCalls: true), reconnect: .seconds(90),
        managedBy: "crm",
        queues: [sales])
    static var treated: NewConversation {
        var work = conversation
        var centre = CentreState(key: CentreState.key)
        centre.apply(CentreChange(version: 1, what: .treatment("gold", treatment)), at: time)
        centre.apply(CentreChange(version: 1, what: .eventType("order.placed", orders)), at: time)
        work.identification = .known(zoe)
        work.media = .email
        centre.treat(&work, facts)
        work.routing.isDegraded = true
        return work
    }
    static let conversation = NewConversation(
        queue: sales, division: "north", media: .voice,
        routing: RoutingRequest(priority: -4, skills: [SkillRequest(skill: "x", maximum: 50)], targets: targets),
        customer: [Attribute("name", "Zoë")], attributes: [Attribute("case", "1"), Attribute("", "")],
        externalID: "e-1", excluded: [ben], subject: "Order")
    static let callback = Callback(number: "+4930123456", due: time)
    static var callbackRules: CallbackRules {
        var rules = CallbackRules()
        (rules.isEnabled, rules.priorityBoost, rules.gap, rules.attempts) = (true, -2, .seconds(60), 5)
        (rules.dialMode, rules.prefixes, rules.schedule) = (.preview, ["+49"], "office")
        return rules
    }
    static let connection = Connection(
        agent: ann, attempt: 3, offered: time, owesCode: true, receipt: Shared(receipt))
    static let change = ConversationChange(
        priority: 1, skills: [SkillRequest(skill: "x")], ageOffset: .seconds(5), attributes: [Attribute("case", "2")],
        queue: sales, agent: ben)
    static let segment = SegmentID(ticket, attempt: 3)

    static let times = ContactTimes(talk: .seconds(80), hold: .seconds(9), afterContactWork: .seconds(11))
    static let handled = HandledWork(.chat, times, skills: ["english"], code: "sold")
    static let metrics = QueueMetrics(waiting: 3, serviceLevel: 0.5, expectedWait: [.chat: 12.5])
    static let wait = ExpectedWait(seconds: 60, low: 20, high: 110)

    static let queueCommands =
        releasedQueueCommands + scoreCommands + [.workedOutbound(handled, ticket, ann)] + replyCommands
    private static let releasedQueueCommands: [QueueCommand] = [
        .enqueue(enqueue), .enqueue(asked), .withdraw(ticket, .end), .withdraw(ticket, .move),
        .withdraw(ticket, .transfer), .withdraw(ticket, .callOff),
        .withdraw(ticket, .abandon), .worked(handled, ticket, ann), .measure(for: sales), .measured(sales, metrics),
        .expectedWait(.voice, [SkillRequest(skill: "x")]), .figures, .failed(ticket, attempt: 3),
        .failed(ticket, attempt: 3, retryAt: time), .claim(number: "+49", Samples.ticket.conversation),
        .change(ticket, routing), .change(ticket, routing, callsBack: "+49"),
        .ringing(ticket, attempt: 3, ann), .refused(ticket, attempt: 3, snapshot),
        .award(ticket, reservation: 4, media: .social, snapshot, beaten: [Rank(4, of: "help")]),
        .release(ticket, attempt: 3, ann),
        .decline(ticket, attempt: 3, ann, why: .disconnected), .available(snapshot, awards: 2),
        .available(weighed, awards: 0), .available(snapshot, awards: 0, queues: [sales, QueueID("help")]),
        .spokenFor(ann, .voice, sequence: time),
        .status(ticket, attempt: 3, ann),
        .acceptOffer(offer, ann), .declineOffer(offer, ann), .waiting(limit: 50), .openTickets, .alertingWorkItems,
        .ticket(ticket),
        .whyWaiting(ticket), .coded(handled, insteadOf: nil),
        .configure(queueSettings), .due, .recovered(ShardID(5)), .assign(ticket, to: ann, .forced),
        .interactions(after: ticket.conversation, limit: 50), .handedOver(ticket), .turnedAway(.voice, line: "main"),
        .followLines(LineStatuses(version: 9, lines: [LineStatus(id: "l", version: 7, isOpen: false, until: nil)])),
        .settings,
    ]
    static let queueEvents = releasedQueueEvents + scoreEvents + replyEvents
    private static let releasedQueueEvents: [QueueEvent] = [
        .configured(queueSettings), .enqueued(enqueue, waitingSince: time, sequence: 9),
        .held(
            ticket, ann, attempt: 3, nonce: 0x0123_4567_89AB_CDEF, answerBy: time, receipt: Shared(receipt)),
        .alerting(ticket, until: time), .returned(ticket, .declined, excludedUntil: time),
        .returned(ticket, .unanswered, excludedUntil: nil), .timePassed(ticket),
        .staged(ticket, StageProgress(.preferred, since: time)), .changed(ticket, routing),
        .connected(ticket), .closed(ticket, .transferred),
        .flowedOut(ticket), .ruleAsked(ticket, holds: true), .handled(handled), .coded(handled, insteadOf: "lost"),
        .changed(ticket, routing, callsBack: true), .postponed(ticket, until: time),
        .numberClaimed("+49", Samples.ticket.conversation), .told(ticket, shares: 2_500),
        .rankWanted(rankRules), .reranked(128), .estimated(ticket, wait), .counted(ticket, counts),
        .skillsRemoved(["french"], .chat), .turnedAway(.voice, line: "main"),
        .lineChanged(LineStatus(id: "l", version: 7, isOpen: true, until: time)),
    ]
    static let queueReplies = releasedQueueReplies + scoreReplies
    private static let releasedQueueReplies: [QueueReply] = [
        .done, .accepted(ticket), .gone, .waiting(total: 3, [ticketView]), .ticket(nil), .ticket(ticketView),
        .wait(nil, nil), .wait(wait, told), .figures(queueStates[1].state.figures, waiting: 3),
        .taken(Samples.ticket.conversation), .openTickets(4), .reason(nil), reason,
        .interactions([ticketView], next: ticket.conversation), .settings(queueSettings),
    ]
    static var counts: ContactCounts {
        var counts = ContactCounts(answeredAfter: .seconds(3), target: .seconds(20))
        counts.otherExits = -1
        return counts
    }
    static let told: WaitEstimateCalibration = {
        var told = WaitEstimateCalibration()
        told.ended(wait, after: .seconds(1))
        return told
    }()
    static let ticketView = QueuedTicketView(
        ticket: ticket, state: .alerting, media: .voice, priority: 2, waitingSince: time, position: 0, agent: ann,
        attempt: 3, since: time, finished: [attempt])

    static let agentCommands: [AgentCommand] = [
        .reserve(work), .granted(work, reservation: 4), .gone(reservation: 4, queue: sales, next: bid),
        .gone(reservation: 4, queue: sales, next: nil), .connected(ticket, attempt: 3),
        .free(ticket, attempt: 3, .rona), .free(ticket, attempt: 3, .failed),
        .free(ticket, attempt: 3, .notReached), .here(session: 7), .left(session: 7),
        .heartbeat, .snoozed(ticket, attempt: 3),
        .over(ticket), .wrappedUp(ticket, attempt: 3, code: "sold"), .handled(ticket, attempt: 3, .parked),
        .bids([bid]),
        .bids([bid, bid]), .announce(sales),
        .statusAnswer(ticket, attempt: 3, .current), .statusAnswer(ticket, attempt: 3, .connected),
        .statusAnswer(ticket, attempt: 3, .free(.declined)), .setPresence(.meal, onQueue: false), .view, .figures,
        .configure(agentSettings), .due, .recovered(ShardID(5)), .prospect(sales, nil), .directCall(true),
        .wrapUpRequested(ticket, attempt: 3), .unknownConversation(ticket),
        .prospect(sales, Prospect(bid, waitingSince: time)), .tentativeBids(sales, [bid]),
        .tookOver(sales, .voice, alerted: .seconds(3)), .repeatTo([ShardID(5)]), .reportOccupancy(sales),
        .pause(QueuePause("desk", queues: [sales])),
    ]
    static var agentEvents: [AgentEvent] {
        var events: [AgentEvent] = [
            .configured(agentSettings), .presenceChanged(.available, onQueue: true), .awarded(bid, reservation: 4),
            .awardDropped(reservation: 4), .reserved(work, replacing: nil), .reserved(work, replacing: 4),
            .connected(ticket, attempt: 3), .freed(ticket, attempt: 3, .end, wrapUp: nil),
            .wrapUpEnded(ticket, attempt: 3), .wrapUpWaived(ticket, attempt: 3), .handled(ticket, .held),
            .reachChanged(.connected), .reachChanged(.lost(since: time)), .reachChanged(.gone(since: time)),
            .wrapUpRequested(ticket, attempt: 3), .directCall(true), .counted(sales, .voice, counts),
            .paused(QueuePause("desk", queues: [sales])),
        ]
        var agent = Bench.agent()
        agent.connected(agent.work(after: .mandatoryTimed(.seconds(9))))
        events += agent.give(.free(Ticket("c1"), attempt: 1, .end)).events
        return events
    }
    static var agentReplies: [AgentReply] {
        var agent = Bench.agent()
        agent.connected(agent.work("a", media: .chat, after: .mandatory))
        agent.give(.free(Ticket("a"), attempt: 1, .end))
        agent.connected(agent.work("b", media: .chat))
        agent.reserved(agent.work("c", media: .chat))
        agent.give(.bids([agent.bid("d", media: .chat)]))
        agent.passTime()
        return [
            .done, .unknown, .presenceNotAvailable, agent.give(.view).reply, agent.give(.figures).reply, .tooManyPauses,
        ]
    }

    static let participant = Participant(3, in: sales, .consult, ben)
    static var inThread: NewConversation {
        var work = conversation
        work.thread = ThreadID("t-1")
        work.partOf = ConversationID("c0")
        return work
    }
    static let conversationCommands =
        releasedConversationCommands + channelCommands + linkCommands + protectionCommands + checkedCommands
        + followUpCommands + redactionCommands + conditionalPosts + countedReplies
    private static let releasedConversationCommands: [ConversationCommand] = [
        .follow(inThread, within: .seconds(9)),
        .connected(ticket, connection, attempts: []),
        .withdrawn(ticket, wasConnected: true, triedDirect: false, attempts: [attempt]), .tooLate(ticket),
        .leaveQueue(ticket, .queue(sales)), .leaveQueue(ticket, .callback(boost: -2)),
        .leaveQueue(ticket, .message), .leaveQueue(ticket, .end), .leaveQueue(ticket, .noCall), .locate,
        .requestWrapUp(segment, by: ann), .codeAwaited(ticket, by: ann),
        .wrapUpTimedOut(ticket, attempt: 3, code: "lost"), .create(conversation), .claimKey, .identify(zoe),
        .erase(zoe),
        .add(ConversationID("c3"), .voice, sales, after: ConversationID("c2"), by: ann), .refer(ConversationID("c2")),
        .giveReason(Attribute("r-1", "stuck")), .transferOut("+4930123456", by: ann),
        .end(by: ann),
        .end(by: nil), .finish(.completed, by: ann), .abandon,
        .change(change), .change(ConversationChange()), .transfer(Transfer(to: .queue(sales), by: ann, keepsAge: true)),
        .transfer(Transfer(to: .agent(ben, isOnQueue: true), priority: 2, skills: [])),
        .handle(.park, by: ann), .agentLost(ticket, attempt: 3, .end), .connectFailed(by: ann),
        .consult(Transfer(to: .agent(ben, isOnQueue: true), by: ann)), .changeConsult(.swap, by: ann),
        .wrapUp(segment, code: "sold", notes: "n", by: nil), .view, .due, .recovered(ShardID(5)),
        .callBack(callback, boost: -1), .dialled(.noAnswer, callbackRules, by: ann),
        .change(ConversationChange(number: "+49", due: time)),
        .create(NewConversation(queue: sales, media: .callback, callback: callback)), .create(treated),
        .join(Participation(ben, as: .conference, isOwn: true), by: ann), .leave(segment, by: nil), .copy,
        .restore([4]), .post(MessageContent(from: .customer, "hello")), .post(MessageContent(from: .system, "")),
        .post(MessageContent(from: .agent(ann), "a", attachments: [.init(name: "n", contentType: "t", url: "u")])),
        .putAside([Archived(at: time, [4])]),
    ]
    static let conversationEvents: [ConversationEvent] =
        releasedConversationEvents + channelEvents + [.shelved(sales), .subjectSet("s")] + linkEvents + privacyEvents
        + choiceEvents + [.replyAwaited(by: QueueID("sales")), .firstRepliesSet([])]
        + followUpEvents + redactionEvents
    private static let releasedConversationEvents: [ConversationEvent] = [
        .reopened(inThread), .followed(inThread), .restored([4]), .added(ConversationID("c2")),
        .reasonGiven(Attribute("r-1", "stuck")), .transferredOut("+4930123456"),
        .created(conversation), .ticketIssued(2, sales),
        .connected(ticket, connection, attempts: []),
        .withdrawalAsked(.move, Destination(sales, keepsAge: false, leaver: ben)), .withdrawalAsked(.end, nil),
        .withdrawalFailed, .endWished(.abandoned), .endWished(.flowOut),
        .withdrawn(ticket, triedDirect: true, attempts: [attempt]), .ended(.cancelled),
        .wrapUpSet(segment, code: "sold", notes: "n", byDefault: false),
        .wrapUpSet(segment, code: nil, notes: "", byDefault: true), .rerouted(routing),
        .attributesSet([Attribute("case", "2")]), .handled(.parked), .invited(participant),
        .dismissed(3), .handedOver, .merged(3), .listened(4, .coach, ben), .stoppedListening(segment),
        .wrapUpRequested(segment), .identified(zoe), .erased,
        .connectionFailed, .callbackAgreed(callback), .dialled(.busy, retryAt: time), .ended(.exhausted),
        .transcriptBegun(key: [7]), .posted(at: time),
    ]
    static var conversationReplies: [ConversationReply] {
        var bench = Bench.conversation()
        bench.connected(owesCode: true)
        bench.give(.end(by: ann))
        bench.withdrawn(wasConnected: true, attempts: [attempt, bench.attempt(1, .completed)])
        bench.give(.wrapUp(SegmentID(ticket, attempt: 1), code: "sold", notes: "n", by: ann))
        var replies: [ConversationReply] = [
            .done, .unknown, .alreadyConnected, .alreadyEnded, .notOwner, .unknownSegment, .segmentOpen,
            .notConnected, .leaving, .agentOffQueue, .handledOtherwise(.held), .consulting, .notConsulting, .isCallback,
            .dialing, .notDialing, .crowded, .located(ticket, sales), .copy([4]), .mediumOpen, .referred(nil),
            .referred(ConversationID("c2")), .posted(2, at: time), .notWritten, .leased, .leaseLost(.expired),
            .delivery(.read), .undecided(awaitsOwner: true), .ending(ticket: 1, at: time), .followUpRefused(.notYours),
        ]
        if let view = bench.view {
            replies += [.created(view, isNew: true), .created(view, isNew: false), .view(view)]
        }
        return replies
    }

    static let changes: [CentreChange.What] = [
        .skill("english", SkillDocument(name: "English", isLanguage: true)), .skill("english", nil),
        .queue(sales, queueSettings), .queue(sales, nil), .agent(ann, agentSettings), .agent(ann, nil),
        .members(sales, [Membership(ann), member]), .utilization(agentSettings.utilization),
        .group("g", GroupDocument(name: "G", agents: [ann])), .group("g", nil),
        .schedule("office", schedule), .schedule("office", nil), .serviceLine("help", line), .serviceLine("help", nil),
        .treatment("gold", treatment), .treatment("gold", nil), .eventType("order.placed", orders),
        .eventType("order.placed", nil), .eventType("visit", EventType(purpose: "Advice")),
        .wrapUpCode("sold", WrapUpCode(name: "Sold")), .wrapUpCode("sold", nil),
        .agentInGroups(ann, agentSettings, ["g"]),
    ]
    static let schedule = ScheduleDocument(
        name: "Office", hours: OpeningHours(zone: "Europe/Zurich", openings: [opening, once]))
    private static let once = OpeningHours.Opening(start: CivilTime(day: 20_000), end: CivilTime(day: 20_001))
    private static let opening = OpeningHours.Opening(
        start: CivilTime(day: 20_000, second: 28_800), end: CivilTime(day: 20_000, second: 64_800),
        recurrence: try? Recurrence(text: "FREQ=WEEKLY;BYDAY=MO,TU"))
    static var line: ServiceLine {
        var line = ServiceLine(name: "Help", queue: sales)
        (line.division, line.addresses, line.schedule, line.language) = ("north", ["+49"], "office", "english")
        line.specialDays = [
            .init(name: "Day", span: once, action: .message("Closed")),
            .init(name: "N", span: once, action: .number("+41")),
        ]
        line.emergency = .init(isActive: true, action: .queue(sales))
        (line.closedAction, line.skills, line.priority) = (.callback, [SkillRequest(skill: "x")], -3)
        let final = MenuOption(9, "New", queue: sales, skills: [SkillRequest(skill: "x")], priority: -4)
        line.menu = [MenuOption(1, "Old"), MenuOption(2, "Sales", options: [final])]
        return line
    }
    static let placements: [CentreChange.What] = [.placement(ann.entity, .init(shard: ShardID(5), group: "n"))]
    static let centreEvents: [CentreChange] =
        (changes + [organization, .rules(table, ruleRecord)] + workChanges + placements).map {
            CentreChange(version: 7, what: $0)
        }
    static let centreCommands: [CentreCommand] =
        changes.map { .put($0, expected: 7) } + [.put(changes[0], expected: nil), .changes(since: 3), .due]
        + [.recovered(ShardID(5)), .attributedPut(.skill("s", nil), expected: nil, .init(subject: "a", node: "n"))]
        + [
            CentreCommand.batch([CentreChange(version: 3, what: .skill("s", nil))], .init(subject: "a", node: "n")),
            CentreCommand.reviewRuleData("k", stored: time), CentreCommand.locate(ann.entity, pins: true),
            CentreCommand.place(placements), CentreCommand.restore(.skill("s", nil), .init(subject: "a", node: "n")),
        ]
    static let centreReplies: [CentreReply] = [
        .done, .stored(version: 7, created: true), .removed, .unknown, .versionMismatch(current: 7),
        .refused([.init("/skills/0", "there is no skill")]),
        .changes(Array(centreEvents.prefix(changes.count)), upTo: 7, origin: 2), .located(ShardID(5)),
    ]
}
