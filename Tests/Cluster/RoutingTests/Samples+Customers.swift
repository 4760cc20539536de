import Primitives
import Routing

extension Samples {
    static let zoe = CustomerID("p-zoe")
    static let contacts = [
        CustomerIdentifier(.email, "Zoe@Example.org"), CustomerIdentifier(.phone, "+49 30 123456"),
        CustomerIdentifier(.handle, "@zoe"), CustomerIdentifier(.externalID, "crm:7"),
    ].compactMap(\.self)
    static let profile = CustomerProfile(
        name: "Zoë", segment: "gold", attributes: [Attribute("tier", "1")],
        consents: [Consent("recording", isGranted: true, at: time, source: "menu")])

    static let journey = [
        JourneyEvent("customerStartEvent", at: time, of: ConversationID("c-9"), [Attribute("mediaType", "chat")]),
        JourneyEvent("order.placed", at: time + .seconds(9), until: time + .seconds(99)),
    ]
    static let steps: [ContactStep] = [
        .began(ConversationID("c-9"), treatment: "gold"),
        .ended(ConversationID("c-9"), isAbandoned: true, agent: ann), .lost(ConversationID("c-8")),
    ]

    static let linkCommands: [ConversationCommand] = [
        .claim(zoe), .unlink(zoe, dropping: ["email"]), .addTask(ConversationID("w-1"), customer: zoe),
        .link(zoe, .signIn),
    ]
    static let protectionCommands: [ConversationCommand] = [.protect(true), .retain(true), .holdFor([zoe])]
    static let checkedCommands: [ConversationCommand] = [
        .checked(.end, .owner(ann)), .checked(.abandon, .divisions(["n"])),
    ]
    static let privacyEvents: [ConversationEvent] = [
        .protectionSet(true), .retentionSet(true), .erasureDated, .heldForSet([zoe]),
    ]
    static let redactionCommands: [ConversationCommand] = [
        .redact(.begin(.file(2, index: 1))), .redact(.restore(Redaction(.record("note/7"), at: time), created: time)),
        .redact(.copy([Archived(at: time, [1, 2])], progress: nil, isLast: true)),
    ]
    static let redactionEvents: [ConversationEvent] = [
        .redacted(.added(Redaction(.span(2, start: 4, length: 3), at: time), key: [7])), .redacted(.copied(from: 2)),
        .redacted(.finished),
    ]
    static let linkEvents: [ConversationEvent] = [
        .verificationSet(.confirmed), .unlinked(dropping: ["email"]), .taskAdded(ConversationID("w-1")),
        .basisSet(.callerNumber),
    ]

    static let orders = EventType(purpose: "Help with orders", keepDays: 90)

    static var treatment: Treatment {
        var treatment = Treatment(name: "Gold")
        (treatment.order, treatment.priority, treatment.agent) = (-3, 100, ann)
        (treatment.media, treatment.queues) = ([.voice, .email], [sales])
        treatment.conditions = [
            .init(.segment, isOneOf: ["gold", "silver"]), .init(.attribute, name: "tier", isOneOf: ["1"]),
            .init(.repeatContacts, minimum: 0, maximum: 9),
        ]
        treatment.skills = [SkillRequest(skill: "vip", minimum: 20)]
        treatment.message = try? MessageTemplate("Dear {{name|customer}}")
        treatment.acknowledgement = try? MessageTemplate("<b>{{name}}</b>", .html)
        treatment.agentMessage = "Gold"
        return treatment
    }
    static var facts: CustomerFacts? {
        var bench = Bench<CustomerState>(zoe.key)
        guard case .view(let view) = bench.give(.create(profile, contacts)).reply else { return nil }
        return CustomerFacts(view, at: time)
    }

    static let customerEvents: [CustomerEvent] =
        [.met(contacts[0]), .changed(profile, contacts), .told(journey, nil)] + steps.map { .told(journey, $0) }
        + [
            .merged(zoe), .unmerged(zoe), .joined(zoe), .joined(nil), .erased, .timePassed, .restored([4]),
        ]
    static let customerCommands: [CustomerCommand] = [
        .view, .met(contacts[0]), .create(profile, contacts), .change(revision: 300, profile, []),
        .recovered(ShardID(5)), .tell(journey, nil), .tell([], steps[0]),
        .merge(zoe), .unmerge(zoe), .join(zoe), .leave(zoe), .add(journey[0]), .erase, .due, .copy,
        .restore([4]), .putAside([journey[0].archived()]), .confirm(contacts[2]),
    ]
    static var customerReplies: [CustomerReply] {
        var bench = Bench<CustomerState>(zoe.key)
        return [
            .done, bench.give(.create(profile, contacts)).reply, .unknown, .changedMeanwhile, .isMerged(zoe), .crowded,
            .copy([4]),
        ]
    }
    static var customerStates: [NamedState<CustomerState>] {
        [
            NamedState("of nobody", key: zoe.key, []),
            NamedState(
                "of a customer", key: zoe.key,
                [.met(contacts[1]), .changed(profile, contacts), .told(journey, steps[1]), .told([], steps[0])]),
            NamedState(
                "of one with something sealed", key: zoe.key,
                [.told([journey[0].sealed(with: CustomerKeys(lasting: [5]), by: NoSealer())], nil)]),
            NamedState("of two in one", key: zoe.key, [.met(contacts[1]), .merged(CustomerID("p-ben"))]),
            NamedState("of one in another", key: zoe.key, [.met(contacts[1]), .joined(CustomerID("p-ben"))]),
        ]
    }

    static let erasureEvents: [ErasureEvent] = [
        .asked([zoe]), .noted(1, .purging, openConversations: 0), .backedUp(1), .registered("a", owner: "b"),
        .unregistered("a"), .confirmed(1, participant: "a"), .retained(1, zoe, [contacts[2]]), .identifiersPurged(2),
        .protectionsCompleteSet(true), .conversationsKept(1), .redactionBegan(ConversationID("c")),
        .redactionCopied(ConversationID("c")), .holdersListed,
    ]
    static let erasureCommands: [ErasureCommand] = [
        .pending, .find(1), .ask([zoe]), .note(300, .erasing, openConversations: 2), .readKeys, .wroteKeys(2),
        .register("a", owner: "b"), .unregister("a"), .confirm(1, participant: "a", owner: "b"),
        .conversationErased(ConversationID("c"), division: "d"), .retain(1, zoe, [contacts[2]]),
        .retained([zoe], after: "p"), .identifiersPurged(2), .setProtectionsComplete(true, revision: nil),
        .askKeepingConversations([zoe]), .redactionBegan(ConversationID("c")), .redactionCopied(ConversationID("c")),
        .holdersListed,
    ]
    static let erasureStates: [NamedState<ErasureState>] = [
        NamedState("nothing to forget", key: "all", []),
        NamedState(
            "of two to be forgotten", key: "all",
            [.asked([zoe]), .asked([CustomerID("p-ben")])] + erasureEvents.prefix(3)),
        NamedState("with an erasure participant", key: "all", [.registered("a", owner: "b")]),
        NamedState(
            "with redactions", key: "all",
            [.redactionCopied(ConversationID("b")), .redactionBegan(ConversationID("c"))]),
        NamedState("with all holders listed", key: "all", [.holdersListed]),
    ]

    static let keysEvents: [DataKeysEvent] = [
        .made(CustomerKeys(lasting: [1, 2])), .termBegun([3, 4], until: time + .seconds(86_400)), .timePassed, .erased,
    ]
    static let keysCommands: [DataKeysCommand] = [
        .view, .make(from: time, until: time + .seconds(60)), .restore(CustomerKeys(lasting: [5])), .due, .erase,
    ]
    static let keysStates: [NamedState<DataKeysState>] = [
        NamedState("of a customer's keys", key: zoe.key, Array(keysEvents.prefix(2)))
    ]

    static let threadEvents: [ThreadEvent] = [.begun(ConversationID("c-9")), .letGo]
    static let threadCommands: [ThreadCommand] = [
        .current, .begin(ConversationID("c-9"), instead: ConversationID("c-8")), .letGo(ConversationID("c-9")),
        .recovered(ShardID(5)),
    ]
    static let threadStates: [NamedState<ThreadState>] = [
        NamedState("of a thread", key: "t-1", [.begun(ConversationID("c-9"))])
    ]

    static let auditCommands: [AuditCommand] = [
        .note(AuditEntry("customer.read", by: "ann", on: NodeID("n1"), at: time)), .due,
        .intervene(
            Intervention(
                AuditEntry("conversation.assign", by: "ann", on: NodeID("n1"), at: time),
                with: ConversationID("c1").entity, division: "north", reason: "urgent",
                before: .init(state: "waiting", queue: "sales"), asked: .init(state: nil, agent: "zoe"))),
        .restore([Archived(at: time, [1, 2])]),
    ]
    static let auditStates: [NamedState<AuditState>] = [NamedState("of an audit", key: "p-zoe", [])]

    static let identifierEvents: [IdentifierEvent] = [
        .held(zoe), .letGo(zoe), .mentioned(ConversationID("c-9"), stands: true), .reserved(zoe),
        .reservationEnded(zoe),
    ]
    static let identifierCommands: [IdentifierCommand] = [
        .holders, .resolve(zoe), .hold(zoe), .letGo(zoe), .recovered(ShardID(5)), .mentions,
        .mention(ConversationID("c-9"), stands: false), .reserve(zoe, isExclusive: true), .cancel(zoe), .due,
    ]
    static let identifierStates: [NamedState<IdentifierState>] = [
        NamedState("free", key: contacts[0].description, []),
        NamedState("mentioned", key: contacts[0].description, Array(identifierEvents.prefix(3))),
        NamedState("reserved", key: contacts[0].description, [.held(CustomerID("p-ben")), .reserved(zoe)]),
        NamedState("held", key: contacts[0].description, [.held(zoe), .held(CustomerID("p-ben"))]),
    ]
}
