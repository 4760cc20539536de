public import Primitives
internal import Synchronization

/// This node's view of the whole cluster's published events, with a bounded history for readers that reconnect.
///
/// Every shard that this node hosts publishes here, whether or not the node leads it. Peers send the events of the
/// other shards over the bulk link. Any node can therefore serve any topic, from any position that is still retained.
public final class EventHub: Sendable {
    /// The number of batches retained for each shard. An older position gets a reset.
    public static let historyLimit = 4_096
    /// The bytes of events retained for each shard, whatever their number. A single batch may exceed it.
    public static let historyBytes = 1 << 20
    /// The history of a shard that has published nothing for one or two periods of `quietTicks`.
    static let quietHistory = (batches: 256, bytes: 64 << 10)
    private static let quietTicks: UInt32 = 80
    /// The number of batches sent to a node that has no position in a shard, as after a restart. Sending the whole
    /// history would occupy both nodes for seconds. An older position gets a reset on that node.
    public static let firstFeed = 512
    /// The maximum number of batches waiting for one reader. A slower reader is disconnected and must resume.
    public static let readerLimit = 4_096
    /// The number of batches received after a gap before the missing ones are requested again.
    private static let resubscribeAfter = 256

    /// An item delivered to a reader.
    public enum Item: Sendable {
        case batch(EventBatch, EventPosition)
        /// The requested position is no longer retained, or its log is gone. Read the current state, then continue from
        /// this position.
        case reset(EventPosition)
    }

    /// A gap after an index. The missing batches are requested once, and again if many later batches still show the
    /// gap.
    private struct Gap {
        let after: UInt64
        var seen = 0
    }

    private struct State {
        var lines: [ShardID: ShardEvents] = [:]
        /// The subscribed peers, sorted.
        var fed: [NodeID] = []
        var gaps: [ShardID: Gap] = [:]
        var readers = EventReaders()
        var tick: UInt32 = 0

        /// Returns the histories of these shards, or of all shards, in shard order.
        func lines(of shards: Set<ShardID>?) -> [(ShardID, ShardEvents)] {
            guard let shards else { return lines.sorted { $0.key < $1.key }.map { ($0.key, $0.value) } }
            return shards.sorted().compactMap { shard in lines[shard].map { (shard, $0) } }
        }

        func position(of shards: Set<ShardID>?) -> EventPosition {
            var position = EventPosition()
            for (shard, line) in lines(of: shards) {
                position.places[shard] = .init(epoch: line.epoch, index: line.last)
            }
            return position
        }

        /// Moves the selected readers to the current position, for a reset.
        mutating func resetReaders(where isSelected: (EventReaders.Reader) -> Bool) -> [Receiver] {
            readers.all(where: isSelected).compactMap { id, reader in
                let current = position(of: reader.shards)
                return readers.beginDelivery(to: id) { $0.advance(to: current) }
            }
        }
    }

    private let node: NodeID
    private let place: Mutex<ShardMap>
    private let state = Mutex(State())

    init(node: NodeID, map: ShardMap) {
        self.node = node
        place = Mutex(map)
    }

    /// Returns the peer that sends this node the events of a shard that it does not host.
    private func feeder(of shard: ShardID) -> NodeID? {
        place.withLock { $0.hosts(node, shard) ? nil : $0.preferredLeader(of: shard) }
    }

    private func feeds(_ peer: NodeID, _ shard: ShardID) -> Bool {
        place.withLock { $0.preferredLeader(of: shard) == node && !$0.hosts(peer, shard) }
    }

    /// Publishes a committed batch of one of this node's shards.
    /// - Parameter retained: from `NoticeList.retained()`.
    func publish(_ batch: EncodedBatch, retained: [UInt8], send: (NodeID, Frame) -> Void) {
        // Do both under one lock: an earlier subscriber is sent this batch, and a later one finds it in the history.
        let (previous, fed, receivers) = state.withLock { state -> (UInt64, [NodeID], [Receiver]) in
            let previous = state.lines[batch.shard].map { $0.epoch == batch.epoch ? $0.last : 0 } ?? 0
            return (previous, state.fed, Self.take(batch, retained: retained, into: &state))
        }
        let peers = place.withLock { map in
            map.preferredLeader(of: batch.shard) == node ? fed.filter { !map.hosts($0, batch.shard) } : []
        }
        if !peers.isEmpty {
            let encoded = batch.encoded
            for peer in peers { send(peer, frame(encoded, of: batch.shard, after: previous)) }
        }
        deliver(batch, to: receivers)
    }

    /// - Parameter dropped: the index up to which the sender has dropped or omitted batches. It travels in the trace
    ///   field, which batches do not otherwise use.
    private func frame(_ batch: [UInt8], of shard: ShardID, after previous: UInt64, dropped: UInt64 = 0) -> Frame {
        Frame(
            .nodeReply, request: previous, shard: shard, trace: TraceContext(high: dropped, low: 0, span: 0),
            payload: batch)
    }

    /// Returns the subscription to send when a peer's link comes up. It requests all batches of the peer's shards after
    /// those that this node has.
    func subscription(to peer: NodeID) -> Frame {
        let position = state.withLock { state in
            var position = EventPosition()
            for (shard, line) in state.lines where feeder(of: shard) == peer {
                position.places[shard] = .init(epoch: line.epoch, index: line.last)
            }
            return position
        }
        return Frame(.nodeCall, payload: position.encoded)
    }

    /// Adopts a new shard map.
    /// - Returns: the peers that must now send this node the events of additional shards.
    func follow(_ map: ShardMap) -> [NodeID] {
        let before = place.withLock { place in
            defer { place = map }
            return place
        }
        var changed: Set<NodeID> = []
        for shard in map.groups where !map.hosts(node, shard) {
            guard let feeder = map.preferredLeader(of: shard) else { continue }
            if before.hosts(node, shard) || before.preferredLeader(of: shard) != feeder { changed.insert(feeder) }
        }
        return changed.sorted()
    }

    /// Drops a peer whose link is down. The frames in flight on that link are lost.
    func unsubscribe(_ peer: NodeID) {
        state.withLock { state in
            state.fed.removeAll { $0 == peer }
            state.gaps = state.gaps.filter { feeder(of: $0.key) != peer }
        }
    }

    func receive(_ frame: Frame, from peer: NodeID, send: (NodeID, Frame) -> Bool) {
        if frame.type == .nodeCall {
            guard let position = try? EventPosition(decoding: frame.payload) else { return }
            return feed(peer, after: position) { _ = send($0, $1) }
        }
        guard let batch = try? EncodedBatch(decoding: frame.payload), feeder(of: batch.shard) == peer else { return }
        let dropped = frame.trace.high
        let (isNext, receivers) = state.withLock { state -> (Bool, [Receiver]) in
            let line = state.lines[batch.shard] ?? ShardEvents()
            let isSame = line.epoch == batch.epoch
            // The first batch of a log has no predecessor.
            guard frame.request <= (isSame ? line.last : 0) else { return (false, []) }
            // If the sender has dropped batches that this node never received, its readers have missed them.
            guard dropped > (isSame ? line.last : 0) else { return (true, []) }
            return (true, Self.jump(batch.shard, epoch: batch.epoch, to: dropped, in: &state))
        }
        reset(receivers)
        // Otherwise a batch was dropped in transit. Subscribe again from the last known position.
        if isNext { return take(batch) }
        let shouldResubscribe = state.withLock { state -> Bool in
            let last = state.lines[batch.shard]?.last ?? 0
            guard var gap = state.gaps[batch.shard], gap.after == last, gap.seen < Self.resubscribeAfter else {
                state.gaps[batch.shard] = Gap(after: last)
                return true
            }
            gap.seen += 1
            state.gaps[batch.shard] = gap
            return false
        }
        if shouldResubscribe, !send(peer, subscription(to: peer)) { state.withLock { $0.gaps[batch.shard] = nil } }
    }

    private func feed(_ peer: NodeID, after position: EventPosition, send: (NodeID, Frame) -> Void) {
        let missed = state.withLock { state in
            if !state.fed.contains(peer) { state.fed.insert(peer, at: state.fed.insertionIndex(of: peer)) }
            return state.lines.filter { feeds(peer, $0.key) }.sorted { $0.key < $1.key }.map { shard, line in
                let place = position.places[shard]
                return (shard, line.epoch, line.news(after: place?.epoch == line.epoch ? place?.index : nil))
            }
        }
        for (shard, epoch, news) in missed {
            // The first frame names no predecessor, so it is accepted even after a gap. Each later frame names the
            // previous one.
            var previous: UInt64 = 0
            for kept in news.kept {
                let payload = kept.encoded(of: shard, epoch)
                send(peer, frame(payload, of: shard, after: previous, dropped: news.dropped))
                previous = kept.index
            }
        }
    }

    private typealias Receiver = EventReaders.Receiver
    private typealias Missed = (shard: ShardID, epoch: UInt64, batches: [ShardEvents.RetainedBatch])

    private func take(_ batch: EncodedBatch) {
        let retained = batch.notices.retained()
        deliver(batch, to: state.withLock { Self.take(batch, retained: retained, into: &$0) })
    }

    private func deliver(_ batch: EncodedBatch, to receivers: [Receiver]) {
        guard !receivers.isEmpty else { return }
        let decoded = batch.decoded()
        deliver(to: receivers) { .batch(decoded, $0) }
    }

    private func reset(_ receivers: [Receiver]) {
        if !receivers.isEmpty { deliver(to: receivers) { .reset($0) } }
    }

    private func deliver(to receivers: [Receiver], _ item: (EventPosition) -> Item) {
        for (id, deliver, position) in receivers where !deliver(item(position)) { stopReading(id) }
        state.withLock { for receiver in receivers { $0.readers.endDelivery(to: receiver.id) } }
    }

    private static func take(_ batch: EncodedBatch, retained: [UInt8], into state: inout State) -> [Receiver] {
        guard state.lines[batch.shard, default: ShardEvents()].keep(batch, retained: retained) else { return [] }
        let place = EventPosition.Place(epoch: batch.epoch, index: batch.index)
        return state.readers.awaiting(batch).compactMap { id in
            state.readers.beginDelivery(to: id) { $0.places[batch.shard] = place }
        }
    }

    /// Handles a local shard that resumes from a snapshot. The events up to `index` are unknown here, so readers get a
    /// reset.
    func restored(_ shard: ShardID, epoch: UInt64, index: UInt64) {
        reset(
            state.withLock { state in
                let known = state.lines[shard]
                guard known?.epoch != epoch || known?.last ?? 0 < index else { return [] }
                return Self.jump(shard, epoch: epoch, to: index, in: &state)
            })
    }

    /// Skips to an index, omitting the events up to it.
    private static func jump(_ shard: ShardID, epoch: UInt64, to index: UInt64, in state: inout State) -> [Receiver] {
        state.lines[shard] = ShardEvents(epoch: epoch, last: index, dropped: index)
        // A reader that is already past the index has missed nothing.
        return state.resetReaders { $0.awaits(shard, epoch: epoch, index: index) }
    }

    /// Handles a restarted subscription to a peer. Events that are not retained may have been missed, so readers get a
    /// reset.
    func relinked(_ peer: NodeID) {
        reset(
            state.withLock { state in
                let fed = state.lines.keys.filter { feeder(of: $0) == peer }
                return state.resetReaders { fed.contains(where: $0.wants) }
            })
    }

    /// Subscribes to the events of some shards, after a position or from now on.
    /// - Parameters:
    ///   - shards: nil for all shards.
    ///   - entities: if given, a batch's events are delivered only if one of them concerns these entities.
    ///   - deliver: called in order, outside any lock of the caller. It returns false to unsubscribe.
    /// - Returns: an id for ``stopReading(_:)``.
    public func read(
        _ shards: Set<ShardID>?, about entities: Set<EntityID>? = nil, after: EventPosition?,
        deliver: @escaping @Sendable (Item) -> Bool
    ) -> UInt64 {
        var missed: [Missed] = []
        let (id, reset) = state.withLock { state -> (UInt64, Item?) in
            var position = EventPosition()
            var isReset = false
            for (shard, line) in state.lines(of: shards) {
                position.places[shard] = .init(epoch: line.epoch, index: line.last)
                guard let after else { continue }
                let place = after.places[shard]
                if place.map({ $0.epoch != line.epoch }) ?? false || place?.index ?? 0 < line.dropped { isReset = true }
                if !isReset { missed.append((shard, line.epoch, Array(line.news(after: place?.index ?? 0).kept))) }
            }
            // The reader may be ahead of a node that has only just subscribed to its peers.
            for (shard, place) in after?.places ?? [:] where shards?.contains(shard) ?? true {
                let known = state.lines[shard]
                if known == nil || known?.epoch == place.epoch && known?.last ?? 0 < place.index {
                    position.places[shard] = place
                }
            }
            let id = state.readers.add(.init(shards: shards, entities: entities, position: position, deliver: deliver))
            // Replaying more than the reader's limit would only disconnect it again.
            isReset = isReset || missed.reduce(0) { $0 + $1.batches.count } > Self.readerLimit
            return (id, isReset ? .reset(position) : nil)
        }
        // Decode outside the lock, which every commit needs.
        let items = reset.map { [$0] } ?? replay(missed, about: entities, from: after)
        for item in items where !deliver(item) {
            stopReading(id)
            break
        }
        return id
    }

    private func replay(_ missed: [Missed], about entities: Set<EntityID>?, from after: EventPosition?) -> [Item] {
        let batches = try? missed.flatMap { try $0.batches.decoded(of: $0.shard, epoch: $0.epoch, about: entities) }
        guard let batches else { preconditionFailure("retained events cannot be read") }
        var position = after ?? EventPosition()
        return batches.map { batch in
            position.advance(to: batch)
            return .batch(batch, position)
        }
    }

    /// Shortens the histories of quiet shards, which take turns. Call it at every tick, if the feed has their events.
    func shrinkQuietHistories() {
        state.withLock { state in
            state.tick = (state.tick + 1) % Self.quietTicks
            for shard in state.lines.keys.filter({ $0.number % Self.quietTicks == state.tick }) {
                state.lines[shard]?.shrinkIfQuiet()
            }
        }
    }

    public func stopReading(_ id: UInt64) {
        // Release the reader outside the lock.
        _ = state.withLock { $0.readers.remove(id) }
    }

    /// Returns the current position, for a client that reads a list and then subscribes to its changes.
    /// - Parameter shards: nil for all shards.
    public func position(of shards: Set<ShardID>?) -> EventPosition { state.withLock { $0.position(of: shards) } }

    /// Returns the position up to which a reader has received everything that concerns it. The position is empty while
    /// an item is on its way to the reader, which would otherwise skip that item.
    public func progress(of id: UInt64) -> EventPosition {
        state.withLock { state in
            guard let reader = state.readers[id], reader.deliveries == 0 else { return EventPosition() }
            return state.position(of: reader.shards)
        }
    }
}
