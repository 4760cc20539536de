internal import Cluster
internal import NodeLog
internal import Primitives
internal import Routing

/// Posts messages concurrently for customers and agents, and records the position that each message got.
///
/// Proof for `@unchecked Sendable`: used only through a ``SimulatedWorld``, which checks its thread at each use.
final class Correspondent: @unchecked Sendable {
    private let centre: SimulatedCentre
    private var dice: SeededRandom
    private var calls: ClientCalls { centre.calls }
    private var world: SimulatedWorld { centre.cluster.world }
    private var sealer: SimulatedSealer { SimulatedSealer(world: world) }
    private var written = 0
    /// The acknowledged messages.
    private var posted: [ConversationID: [PostedMessage]] = [:]
    /// Each transcript as it was first seen. Its key must decrypt everything that is ever written there.
    private var transcripts: [ConversationID: Transcript] = [:]
    /// For each conversation that was restored under another id: the entries that the copy has acknowledged.
    private var twins: [ConversationID: [Archived]] = [:]

    init(centre: SimulatedCentre, seed: UInt64) {
        self.centre = centre
        dice = SeededRandom(seed: StableHash.combine(seed, StableHash.of("messages")))
    }

    func open(until end: Instant) {
        world.after(.microseconds(dice.pick(50_000...2_000_000))) { [self] in
            guard world.now < end, centre.isUnruly else { return }
            let open = centre.customers.filter { $0.isAcknowledged && !$0.isOver }
            if !open.isEmpty { write(in: open[Int(dice.pick(0...Int64(open.count - 1)))].id) }
            if dice.chance(50) { restore() }
            self.open(until: end)
        }
    }

    private func write(in id: ConversationID) {
        look(at: id) { [self] view in
            for sender in [.customer, view.owner.map { .agent($0) } ?? .system] as [MessageContent.Sender] {
                written += 1
                let content = MessageContent(from: sender, "message \(written)")
                calls.call(ConversationCommand.post(content), on: id.entity, key: content.text) { [self] reply in
                    guard case .posted(let number, let time) = reply else { return }
                    world.note("\(content.text) is number \(number) of \(id)")
                    posted[id, default: []].append(PostedMessage(number, at: time, content))
                    if transcripts[id] == nil { look(at: id) { _ in } }
                }
            }
        }
    }

    private func look(at id: ConversationID, then go: @escaping @Sendable (ConversationView) -> Void) {
        calls.call(ConversationCommand.view, on: id.entity, key: nil) { [self] reply in
            guard case .view(let view) = reply else { return }
            transcripts[id] = transcripts[id] ?? view.transcript
            go(view)
        }
    }

    /// Restores a conversation as a backup would. It uses another id, because a cluster never overwrites an existing
    /// one.
    private func restore() {
        let over = centre.customers.first { $0.isOver && $0.customer == nil && transcripts[$0.id] != nil }
        guard let id = over?.id, let transcript = transcripts[id] else { return }
        let twin = ConversationID("twin of \(id)")
        guard twins[twin] == nil else { return }
        twins[twin] = []
        let items = (posted[id] ?? []).map { transcript.archived($0, by: sealer) }
        calls.call(ConversationCommand.copy, on: id.entity, key: nil) { [self] reply in
            guard case .copy(let state) = reply else { return }
            calls.call(ConversationCommand.restore(state), on: twin.entity, key: nil) { [self] _ in
                calls.call(ConversationCommand.putAside(items), on: twin.entity, key: "messages of \(twin)") {
                    [self] reply in if reply == .done { twins[twin] = items }
                }
            }
        }
    }

    /// Checks that each transcript has every acknowledged message once, at its assigned position, without gaps.
    var judges: [ArchiveChecker.Judge] {
        own
            + twins.sorted { $0.key < $1.key }.filter { !$0.value.isEmpty }.map { id, items in
                .init(entity: id.entity) { entries in
                    let isEqual = entries.reversed().map(\.content) == items.sorted { $0.time < $1.time }.map(\.content)
                    return isEqual ? nil : "\(entries.count) messages stand for \(items.count) restored ones"
                }
            }
    }

    private var own: [ArchiveChecker.Judge] {
        transcripts.sorted { $0.key < $1.key }.map { id, transcript in
            let (posted, sealer) = (posted[id] ?? [], sealer)
            return .init(entity: id.entity) { entries in
                let messages = entries.reversed().compactMap { transcript.message(in: $0.content, by: sealer) }
                guard messages.count == entries.count else { return "the key does not open all messages" }
                let numbers = messages.map(\.number)
                guard numbers.elementsEqual((1...).prefix(numbers.count)) else { return "the messages are \(numbers)" }
                guard Set(messages.map(\.content.text)).count == messages.count else {
                    return "a message is there twice"
                }
                return posted.first { !messages.contains($0) }.map { "\($0.content.text) is not number \($0.number)" }
            }
        }
    }
}
