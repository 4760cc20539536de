internal import Cluster
internal import NodeLog
internal import Primitives
internal import Routing

/// An integration that writes customers' profiles, identifiers and external events, while their conversations add
/// events to the same customers.
///
/// It has its own random generator, so that it does not change the other draws of a run.
///
/// Proof for `@unchecked Sendable`: used only through a ``SimulatedWorld``, which checks its thread at each use.
final class CustomerSource: @unchecked Sendable {
    private static let count = 4

    private let centre: SimulatedCentre
    private var dice: SeededRandom
    /// Whether a backup of the keys exists, for which erasures wait.
    private let hasBackups: Bool
    private var calls: ClientCalls { centre.calls }
    private var world: SimulatedWorld { centre.cluster.world }
    /// Each request that changes something has a key of its own.
    private var asked = 0
    /// The acknowledged visits, by customer.
    private var visits: [CustomerID: Set<String>] = [:]
    /// The first keys that were returned for each customer. They must decrypt all its visits.
    private var keys: [CustomerID: CustomerKeys] = [:]
    private var sealer: SimulatedSealer { SimulatedSealer(world: world) }
    /// The acknowledged audit notes of each customer.
    private var notes: [CustomerID: Set<String>] = [:]

    init(centre: SimulatedCentre, seed: UInt64) {
        self.centre = centre
        hasBackups = seed % 4 == 0
        dice = SeededRandom(seed: StableHash.combine(seed, StableHash.of("customers")))
    }

    /// Returns a conversation's identification, if the centre knows customers: every other one has a known customer.
    static func identification(_ number: Int) -> Identification {
        number % 2 == 0 ? .known(person(number)) : .anonymous
    }

    /// Returns the person behind a conversation, whether the centre knows them or not.
    static func person(_ number: Int) -> CustomerID { CustomerID("p\(number / 2 % count)") }

    static func thread(_ number: Int) -> ThreadID { ThreadID("t\(number % count)") }

    func open(until end: Instant) {
        world.after(.microseconds(dice.pick(50_000...1_500_000))) { [self] in
            guard world.now < end, centre.isUnruly else { return }
            act()
            open(until: end)
        }
    }

    private func act() {
        let customer = CustomerID("p\(dice.pick(0...Int64(Self.count - 1)))")
        let identifiers = (0..<dice.pick(0...3)).compactMap { _ in
            CustomerIdentifier(.handle, "@\(dice.pick(1...5))")
        }
        guard let known = CustomerIdentifier(.handle, "@\(dice.pick(1...5))") else { return }
        let profile = CustomerProfile(name: "\(dice.pick(1...99))")
        let other = CustomerID("p\(dice.pick(0...Int64(Self.count - 1)))")
        switch dice.pick(0...15) {
        case 0:
            calls.call(dice.chance(500) ? IdentifierCommand.holders : .mentions, on: known.entity, key: nil) { _ in }
        case 1: calls.call(IdentifierCommand.resolve(customer), on: known.entity, key: key()) { _ in }
        case 2: calls.call(CustomerCommand.create(profile, identifiers), on: customer.entity, key: key()) { _ in }
        case 3: change(customer, profile, identifiers)
        case 4: calls.call(CustomerCommand.merge(other), on: customer.entity, key: key()) { _ in }
        case 5: calls.call(CustomerCommand.unmerge(other), on: customer.entity, key: key()) { _ in }
        case 6: forget("f\(dice.pick(1...2))", profile, identifiers)
        case 7:
            let conversation = ConversationID("c\(dice.pick(1...Int64(centre.settings.conversations)))")
            let key = key()
            calls.call(ConversationCommand.view, on: conversation.entity, key: nil) { [self] reply in
                guard case .view(let view) = reply else { return }
                let whose = dice.chance(800) ? view.work.identification.customer : customer
                calls.call(ConversationCommand.erase(whose), on: conversation.entity, key: key) { _ in }
            }
        case 8: calls.call(ThreadCommand.current, on: Self.thread(Int(dice.pick(0...3))).entity, key: nil) { _ in }
        case 9: begin(in: Self.thread(Int(dice.pick(0...3))))
        case 10: note(customer)
        case 11:
            let number = UInt64(dice.pick(1...3))
            let commands: [ErasureCommand] = [
                .pending, .find(number), .ask([customer]), .note(number, .done, openConversations: 0), .readKeys,
                .wroteKeys(number),
            ]
            calls.call(commands[Int(dice.pick(0...(hasBackups ? 5 : 3)))], on: ErasureState.id, key: key()) { _ in }
            takePart(inErasure: number)
        case 12: copy(customer)
        default: visit(customer)
        }
    }

    /// Acts as a system that confirms erasures, once the cluster's format allows it.
    private func takePart(inErasure number: UInt64) {
        let nodes = centre.cluster.alive
        guard !nodes.isEmpty, nodes.allSatisfy({ $0.format >= .v24 }) else { return }
        let commands: [ErasureCommand] = [
            .register("crm", owner: "crm"), .confirm(number, participant: "crm", owner: "crm"), .unregister("crm"),
        ]
        for command in commands where dice.chance(600) { calls.call(command, on: ErasureState.id, key: key()) { _ in } }
    }

    private func change(_ customer: CustomerID, _ profile: CustomerProfile, _ identifiers: [CustomerIdentifier]) {
        let key = key()
        calls.call(CustomerCommand.view, on: customer.entity, key: nil) { [self] reply in
            guard case .view(let view) = reply else { return }
            let change = CustomerCommand.change(revision: view.revision, profile, Array(Set(identifiers)).sorted())
            calls.call(change, on: customer.entity, key: key) { _ in }
        }
    }

    /// Reads and restores a customer as a backup would. It uses other ids, because a cluster never overwrites existing
    /// ones.
    private func copy(_ customer: CustomerID) {
        let (twin, keys) = (CustomerID("f\(dice.pick(1...2))"), [key(), key(), key()])
        calls.call(CustomerCommand.copy, on: customer.entity, key: nil) { [self] reply in
            guard case .copy(let state) = reply else { return }
            let sealing = self.keys[customer] ?? CustomerKeys()
            calls.call(DataKeysCommand.restore(sealing), on: DataKeysState.id(of: twin), key: nil) { _ in }
            calls.call(CustomerCommand.restore(state), on: twin.entity, key: keys[0]) { [self] _ in
                let event = JourneyEvent("visit", at: world.now).archived()
                calls.call(CustomerCommand.putAside([event]), on: twin.entity, key: keys[1]) { _ in }
            }
        }
        let over = centre.customers.first { $0.isOver && $0.customer == nil }
        guard let id = over?.id else { return }
        calls.call(ConversationCommand.copy, on: id.entity, key: nil) { [self] reply in
            guard case .copy(let state) = reply else { return }
            calls.call(ConversationCommand.restore(state), on: ConversationID("restored").entity, key: keys[2]) { _ in }
        }
    }

    /// Creates a customer only to erase it.
    private func forget(_ name: String, _ profile: CustomerProfile, _ identifiers: [CustomerIdentifier]) {
        let customer = CustomerID(name)
        let command: CustomerCommand = dice.chance(500) ? .create(profile, identifiers) : .erase
        calls.call(command, on: customer.entity, key: key()) { _ in }
        let commands: [DataKeysCommand] = [.view, .due, .erase]
        calls.call(commands[Int(dice.pick(0...2))], on: DataKeysState.id(of: customer), key: nil) { _ in }
    }

    /// A request that names the thread's current conversation replaces it; any other request gets that conversation
    /// back.
    private func begin(in thread: ThreadID) {
        let new = ConversationID("c\(dice.pick(1...Int64(centre.settings.conversations)))")
        let key = key()
        calls.call(ThreadCommand.current, on: thread.entity, key: nil) { [self] reply in
            let over = dice.chance(500) ? reply?.conversation : nil
            calls.call(ThreadCommand.begin(new, instead: over), on: thread.entity, key: key) { _ in }
        }
    }

    /// Every other visit has an expiry time, which may pass before the customer entity receives the visit.
    private func visit(_ customer: CustomerID) {
        let name = key()
        let until = dice.chance(500) ? world.now + .milliseconds(dice.pick(100...20_000)) : nil
        let event = JourneyEvent(name, at: world.now, [Attribute("visit", name)], until: until)
        let making = DataKeysCommand.make(from: event.time, until: until)
        calls.call(making, on: DataKeysState.id(of: customer), key: nil) { [self] made in
            guard let made else { return }
            keys[customer] = keys[customer] ?? made
            let adding = CustomerCommand.add(event.sealed(with: made, by: sealer))
            calls.call(adding, on: customer.entity, key: name) { [self] reply in
                if reply == .done, until == nil { visits[customer, default: []].insert(name) }
            }
        }
    }

    private func note(_ customer: CustomerID) {
        let name = key()
        let entry = AuditEntry(name, by: "simulation", on: NodeID("n1"), at: world.now)
        calls.call(AuditCommand.note(entry), on: AuditState.id(of: customer), key: name) { [self] reply in
            if reply != nil { notes[customer, default: []].insert(name) }
        }
        let intervention = Intervention(
            entry, with: AgentID("a0").entity, division: "", reason: name, before: .init(state: "onQueue"),
            asked: .init(state: "away"))
        calls.call(AuditCommand.intervene(intervention), on: AuditState.supervision, key: key()) { _ in }
    }

    private func key() -> String {
        asked += 1
        return "customers \(asked)"
    }

    // MARK: in the end

    /// Checks that each journey has every acknowledged event, and the start and end of each conversation, exactly once.
    var judges: [ArchiveChecker.Judge] {
        (0..<Self.count).map { CustomerID("p\($0)") }.map { customer -> ArchiveChecker.Judge in
            let notes = notes[customer] ?? []
            return .init(entity: AuditState.id(of: customer)) { entries in
                let names = entries.compactMap { try? AuditEntry(decoding: $0.content).what }
                let wrong = notes.first { note in names.count { $0 == note } != 1 }
                return wrong.map { wrong in "\(wrong) is noted \(names.count { $0 == wrong }) times" }
            }
        } + journeys
    }

    private var journeys: [ArchiveChecker.Judge] {
        (0..<Self.count).map { number in
            let customer = CustomerID("p\(number)")
            let ended = centre.customers.filter { $0.endReason != nil && $0.customer == customer }
            let (visits, keys, sealer) = (visits[customer] ?? [], keys[customer] ?? CustomerKeys(), sealer)
            return .init(entity: customer.entity) { entries in
                let events = entries.compactMap {
                    try? JourneyEvent(archived: $0.content).opened(with: keys, by: sealer)
                }
                guard events.count == entries.count else { return "what is no event" }
                if let visit = events.first(where: { visits.contains($0.type) && $0.attributes.first?.value != $0.type }
                ) {
                    return "the customer's key does not open \(visit.type)"
                }
                let names = events.map(\.type)
                if let visit = visits.first(where: { visit in names.count { $0 == visit } != 1 }) {
                    return "\(visit) is there \(names.count { $0 == visit }) times"
                }
                for kind in [JourneyEvent.Kind.customerStartEvent, .customerEndEvent] {
                    let recorded = events.filter { $0.type == kind.rawValue }.compactMap(\.conversation)
                    if let one = ended.first(where: { one in recorded.count { $0 == one.id } != one.interactions }) {
                        return "the \(kind) of \(one.id) is there \(recorded.count { $0 == one.id }) times"
                    }
                }
                return ended.lazy.compactMap { Self.unpairedWait(of: $0.id, in: events) }.first
            }
        }
    }

    private static func unpairedWait(of conversation: ConversationID, in events: [JourneyEvent]) -> String? {
        let queues = [JourneyEvent.Kind.acdStartEvent, .acdEndEvent].map { kind in
            events.filter { $0.conversation == conversation && $0.type == kind.rawValue }.flatMap(\.attributes).map(
                \.value
            ).sorted()
        }
        return queues[0] == queues[1] ? nil : "waits of \(conversation) began in \(queues[0]) and ended in \(queues[1])"
    }
}
