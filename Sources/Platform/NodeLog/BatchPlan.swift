/// Turns items into records: checks them against their groups and gathers consecutive entries. Pure; nothing is
/// written.
struct BatchPlan {
    private(set) var drafts: [RecordDraft] = []
    /// The groups' states after the records are written.
    private(set) var tails: [(group: UInt32, tail: GroupTail)] = []
    /// Groups with a new term or vote, ascending.
    private(set) var votes: [UInt32] = []
    private(set) var hasEntries = false

    init() {}

    init(_ items: [LogItem], groups: [UInt32: GroupTail], entryLimit: Int) throws(LogError) {
        // The sort is stable: the items of a group stay in their order.
        let isSorted = items.indices.dropFirst().allSatisfy { items[$0 - 1].group <= items[$0].group }
        let items = isSorted ? items : items.sorted { $0.group < $1.group }
        var place = 0
        while place < items.count {
            let group = items[place].group
            let known = groups[group]
            if case .none = known, groups.count + tails.count >= LogLimits.groups {
                throw .tooLarge(bytes: groups.count + 1, limit: LogLimits.groups)
            }
            var one = GroupPlan(group: group, tail: known ?? GroupTail(), entryLimit: entryLimit)
            while place < items.count, items[place].group == group {
                try one.take(items[place])
                place += 1
            }
            one.finish()
            hasEntries = hasEntries || one.hasEntries
            if drafts.isEmpty { drafts = one.drafts } else { drafts += one.drafts }
            tails.append((group, one.tail))
            if one.isVote { votes.append(group) }
        }
    }

    /// Adds the state of a group as it is.
    mutating func add(state tail: GroupTail, of group: UInt32) {
        drafts.append(RecordDraft(state: tail, group: group))
        tails.append((group, tail))
    }

    /// An upper bound of the records' size.
    var bytes: Int { drafts.reduce(0) { $0 + RecordHeader.length(stored: $1.payload.count) } }

    var largest: Int { drafts.reduce(0) { max($0, RecordHeader.length(stored: $1.payload.count)) } }
}

/// The part of one group in a ``BatchPlan``.
struct GroupPlan {
    let group: UInt32
    var tail: GroupTail
    package let entryLimit: Int
    private(set) var drafts: [RecordDraft] = []
    private(set) var isVote = false
    private(set) var hasEntries = false
    private var open: RecordDraft?
    private var isStatePending = false

    init(group: UInt32, tail: GroupTail, entryLimit: Int) {
        self.group = group
        self.tail = tail
        self.entryLimit = entryLimit
    }

    mutating func take(_ item: LogItem) throws(LogError) {
        switch item {
        case .hardState(_, let state): take(state)
        case .entries(_, let entries): for entry in entries { try take(entry) }
        case .truncate(_, let index): try truncate(from: index)
        case .snapshot(_, let mark): take(mark)
        case .floor(_, let index):
            let floor = min(index, tail.state.snapshot.index)
            guard floor > tail.state.floor else { return }
            tail.state.floor = floor
            tail.terms.drop(through: floor)
            changeState()
        case .damaged:
            tail.state.condition = .mustRejoin
            tail.state.isForgotten = false
            changeState()
        case .settled:
            tail.state.condition = .intact
            changeState()
        case .forget:
            tail.state = GroupState()
            tail.state.isForgotten = true
            tail.terms = TermIndex()
            isVote = true
            changeState()
        }
    }

    /// Closes the open records. If entries or the state come last, that record carries the batch's final commit index.
    mutating func finish() {
        closeEntries()
        closeState()
        guard let last = drafts.indices.last, drafts[last].type == .entries else { return }
        EntriesPayload.setCommit(tail.state.hardState.commit, in: &drafts[last].payload)
    }

    private mutating func take(_ state: StoredHardState) {
        let old = tail.state.hardState
        let isPromise = old.term != state.term || old.vote != state.vote || tail.state.isForgotten
        // Close the entries first: a snapshot is about to replace them, and the new commit index does not apply to
        // them.
        if state.commit > tail.terms.end.index { closeEntries() }
        tail.state.hardState = state
        tail.state.isForgotten = false
        guard isPromise else { return }
        isVote = true
        changeState()
    }

    private mutating func take(_ entry: StoredEntry) throws(LogError) {
        guard entry.payload.count <= entryLimit else { throw .tooLarge(bytes: entry.payload.count, limit: entryLimit) }
        guard entry.index > tail.terms.base.index, entry.index <= tail.terms.end.index + 1 else {
            throw .misplaced(group: group, index: entry.index, end: tail.terms.end.index)
        }
        closeState()
        hasEntries = true
        let bytes = EntriesPayload.framing + entry.payload.count
        if let draft = open,
            draft.term != entry.term || draft.index + UInt64(draft.count) != entry.index
                || draft.payload.count + bytes > LogLimits.recordBytes || draft.count >= LogLimits.entriesPerRecord
        {
            closeEntries()
        }
        if case .none = open {
            open = RecordDraft(
                type: .entries, group: group, count: 0, term: entry.term, index: entry.index,
                previousTerm: tail.terms.term(at: entry.index - 1) ?? 0, payload: EntriesPayload.begin(reserving: bytes)
            )
        }
        open?.count += 1
        open?.payload.append(entry)
        tail.terms.append(first: entry.index, count: 1, term: entry.term)
    }

    private mutating func truncate(from index: UInt64) throws(LogError) {
        guard index > tail.terms.base.index, index <= tail.terms.end.index + 1 else {
            throw .misplaced(group: group, index: index, end: tail.terms.end.index)
        }
        closeState()
        closeEntries()
        tail.terms.cut(from: index)
        drafts.append(
            RecordDraft(
                type: .truncate, group: group, count: 0, term: tail.state.hardState.term, index: index,
                previousTerm: tail.terms.end.term, payload: []))
    }

    private mutating func take(_ mark: StoredMark) {
        guard mark.index > tail.state.snapshot.index else { return }
        closeEntries()
        tail.state.snapshot = mark
        if tail.terms.term(at: mark.index) != mark.term { tail.terms = TermIndex(after: mark) }
        changeState()
    }

    private mutating func changeState() {
        closeEntries()
        isStatePending = true
    }

    /// An entries record carries the commit index known when its entries arrived. A later index may refer to entries
    /// that replace them in the same batch, and a crash may leave only this record of the batch.
    private mutating func closeEntries() {
        guard var draft = open.take() else { return }
        EntriesPayload.setCommit(tail.state.hardState.commit, in: &draft.payload)
        drafts.append(draft)
    }

    private mutating func closeState() {
        guard isStatePending else { return }
        isStatePending = false
        drafts.append(RecordDraft(state: tail, group: group))
    }
}

extension RecordDraft {
    /// Creates a record of a group's whole state and of the end of its log.
    init(state tail: GroupTail, group: UInt32) {
        self.init(
            type: .state, group: group, count: 0, term: tail.state.hardState.term, index: tail.terms.end.index + 1,
            previousTerm: tail.terms.end.term, payload: tail.state.bytes)
    }
}
