internal import NodeLog
internal import Primitives

/// The replicated state of a shard's evicted entities: their stubs, and the archives that have their states.
struct ShardHistory: WireValue {  // wire: since=24
    struct Part: WireValue {  // wire: since=24
        var lastEntry: UInt32
        /// Entries that a stub still refers to.
        var liveCount: UInt32
    }

    var stubs: StubTable = StubTable()
    var held: HeldMessages = HeldMessages()
    /// These four are ``ended``, in the layout of format 24.
    var deletedParts: UInt64 = 0
    var completed: [Part] = []  // wire: limit=100000000
    var current: Part = Part(lastEntry: 0, liveCount: 0)
    var states: [[UInt8]] = []  // wire: limit=1000000
    /// Separate, because an idle entity never expires and would keep all later files. ``ShardState`` encodes it.
    var idle: StateArchive = StateArchive()  // wire: skip
}

extension ShardHistory {
    var ended: StateArchive {
        StateArchive(deletedParts: deletedParts, completed: completed, current: current, states: states)
    }

    /// The completed parts of both series.
    var parts: [Range<UInt64>] { [ended.parts(in: .history), idle.parts(in: .idle)] }

    func hash(in format: FormatVersion) -> UInt64 {
        StableHash.combine(stubs.hash, format >= .v25 ? held.hash : StableHash.of(held.encoded))
    }

    /// The end of the oldest idle part, if most entries are unused. Evicting its entities again frees that part.
    var lastEntryToCompact: UInt32? {
        guard let last = idle.completed.first?.lastEntry else { return nil }
        return Int(idle.current.lastEntry - last) > 2 * stubs.idleCount ? last : nil
    }

    /// Applies a committed change, and returns the part that it completes, if any.
    mutating func apply(_ change: HistoryChange, partBytes: Int) -> ArchivePart? {
        switch change {
        case .hold, .holdForDependents, .deliver: held.apply(change, stubs: stubs)
        case .restore(let entity, _): removeStub(of: entity)
        case .delete(let entity):
            removeStub(of: entity)
            updateEnded { $0.dropUnusedParts() }
        case .evict(let stub, let sealedState) where stub.isIdle:
            removeStub(of: stub.entity)
            stubs.insert(stub.numbered(idle.current.lastEntry + 1))
            return idle.add(sealedState, in: .idle, partBytes: partBytes)
        case .evict(let stub, let sealedState):
            stubs.insert(stub.numbered(ended.current.lastEntry + 1))
            return updateEnded { $0.add(sealedState, in: .history, partBytes: partBytes) }
        }
        return nil
    }

    private mutating func updateEnded<Value>(_ update: (inout StateArchive) -> Value) -> Value {
        var archive = ended
        // Otherwise the update would copy them.
        (completed, states) = ([], [])
        let value = update(&archive)
        (deletedParts, current) = (archive.deletedParts, archive.current)
        (completed, states) = (archive.completed, archive.states)
        return value
    }

    private mutating func removeStub(of entity: EntityID) {
        guard let stub = stubs.remove(entity) else { return }
        guard stub.isIdle else { return updateEnded { $0.release(stub.entry) } }
        idle.release(stub.entry)
        idle.dropUnusedParts()
    }
}
