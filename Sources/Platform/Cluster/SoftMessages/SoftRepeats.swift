internal import Primitives

/// Decides when a leader's entities repeat their soft messages, and to which shards. Each leadership has its own.
struct SoftRepeats {
    /// A shard repeats at most once in this many ticks. Shards take turns, so that the repeats come in small batches.
    private static let period = 8
    /// By this tick a deposed leader of another shard, which would accept messages in vain, has stepped down.
    private static let settledTick = 16
    /// The entities that repeat before the loop serves others. A placement group has over a thousand.
    static let slice = 64

    /// The shards that may have missed a message.
    var lost: Set<ShardID> = []
    /// The rest of the round in progress.
    var waiting: ArraySlice<(EntityID, any EntityCommand)> = []
    private var ticks = 0

    /// Returns the shards to repeat to, or nil if nothing is due. The first tick only wakes the entities, so that they
    /// start to rebuild their soft state.
    mutating func tick(of shard: ShardID, among count: UInt32) -> [ShardID]? {
        ticks += 1
        if ticks == 1 { return [] }
        // The former leader's last messages may be lost.
        if ticks == Self.settledTick { lost = Set((0..<count).map { ShardID($0) }) }
        guard !lost.isEmpty, (ticks + Int(shard.number)) % Self.period == 0 else { return nil }
        return exchange(&lost, with: []).sorted()
    }
}

extension ShardCore {
    func repeatSoftMessages(at clock: Instant) {
        guard isLeading, overlay.format >= .v25, !areTimersPaused, softRepeats.waiting.isEmpty,
            let shards = softRepeats.tick(of: settings.id, among: settings.map.shardCount)
        else { return }
        let commands = cells.compactMap { id, resident in resident.kind.repeatCommand(shards).map { (id, $0) } }
        softRepeats.waiting = commands.sorted { $0.0 < $1.0 }[...]
        continueRepeats(at: clock)
    }

    func continueRepeats(at clock: Instant) {
        guard isLeading else { return }
        for _ in 0..<SoftRepeats.slice {
            guard let (id, command) = softRepeats.waiting.popFirst() else { break }
            if let cell = active(id) { process(id, cell, .typed(command), ShardRecord(time: now(clock))) }
        }
        if softRepeats.waiting.isEmpty { softRepeats.waiting = [] } else { effects.append(.continueRepeats) }
    }
}
