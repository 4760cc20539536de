public import Primitives

/// Several changes in one commit. References are checked in the resulting state, so documents may name each other.
extension CentreState {
    /// The most changes in one commit.
    public static let batchLimit = 1_000
    /// Bounds the time for which the uniqueness checks of one commit occupy the leader.
    private static let comparisonLimit = 2_000_000

    /// Applies a change to a copy that is used for planning, without checking its references.
    /// - Returns: the reasons why it cannot be applied at all. The state is unchanged then.
    public mutating func stage(_ what: CentreChange.What, version: UInt64) -> [CentreReply.Reference] {
        // Afterwards a group that was full could no longer be recognised.
        if case .agentInGroups(let id, _, let names) = what {
            let refusals = closed(to: id, among: names)
            guard refusals.isEmpty else { return refusals }
        }
        for event in events(for: what, version: version) { apply(event, at: .zero) }
        return []
    }

    /// Returns the references that a change breaks, whether or not it has been applied to this state yet.
    public func violations(of what: CentreChange.What) -> [CentreReply.Reference] {
        brokenReferences(of: what) + brokenWorkReferences(of: what) + tooLarge(with: what)
    }

    /// Pairs a change with the version that it replaces; `nil` if the document is no longer the one in `planned`.
    public func conditional(_ what: CentreChange.What, plannedOn planned: CentreState) -> CentreChange? {
        stored(what) == planned.stored(what) ? CentreChange(version: currentVersion(of: what) ?? 0, what: what) : nil
    }

    /// Divides changes that are valid together into commits, each of which leaves a valid configuration.
    /// - Parameter limit: the most changes in a commit.
    /// - Returns: also the changes that depend on each other and do not fit into one commit.
    public func commits(
        for changes: [CentreChange.What], limit: Int, by author: ChangeAuthor
    ) -> (commits: [[CentreChange.What]], inseparable: [CentreChange.What]) {
        if changes.isEmpty { return ([], []) }
        if changes.count <= limit, changes.count == 1 || staging(changes, by: author) != nil { return ([changes], []) }
        let (ordered, circular) = inValidOrder(changes)
        var (state, rest, commits) = (self, ordered[...], [[CentreChange.What]]())
        while !rest.isEmpty {
            var commit = Self.likelyRecord(of: rest.prefix(limit))
            while commit.count > 1 {
                if let next = state.staging(commit, by: author) {
                    state = next
                    break
                }
                commit.removeLast(commit.count / 2)
            }
            if commit.count == 1 { _ = state.stage(commit[0], version: version) }
            commits.append(commit)
            rest.removeFirst(commit.count)
        }
        guard !circular.isEmpty, circular.count <= limit,
            circular.count == 1 || state.staging(circular, by: author) != nil
        else {
            return (commits, circular)
        }
        return (commits + [circular], [])
    }

    private func inValidOrder(_ changes: [CentreChange.What]) -> ([CentreChange.What], circular: [CentreChange.What]) {
        var (state, waiting, ordered) = (self, changes, [CentreChange.What]())
        while true {
            var deferred: [CentreChange.What] = []
            for what in waiting {
                if state.violations(of: what).isEmpty, state.stage(what, version: version).isEmpty {
                    ordered.append(what)
                } else {
                    deferred.append(what)
                }
            }
            if deferred.count == waiting.count { return (ordered, deferred) }
            waiting = deferred
        }
    }

    /// Returns the state after the changes, or nil if they do not fit into one commit.
    private func staging(_ changes: [CentreChange.What], by author: ChangeAuthor) -> CentreState? {
        guard Self.fitOneRecord(changes, []) else { return nil }
        var next = self
        for what in changes { _ = next.stage(what, version: version) }
        guard changes.reduce(0, { $0 + next.comparisons(for: $1) }) <= Self.comparisonLimit else { return nil }
        return Self.fitOneRecord(changes, auditEntries(of: changes, resultingIn: next, by: author)) ? next : nil
    }

    /// A service line counts twentyfold, because its addresses are parsed for each comparison.
    private func comparisons(for what: CentreChange.What) -> Int {
        if case .serviceLine = what { 20 * serviceLines.count } else { 0 }
    }

    /// All changes get the same version, so that a node's cache receives them together.
    func batch(_ changes: [CentreChange], by author: ChangeAuthor, in context: DecisionContext) -> Decision<CentreState>
    {
        for change in changes {
            let current = currentVersion(of: change.what) ?? 0
            guard current == change.version else { return Decision(.versionMismatch(current: current)) }
        }
        let (documents, newVersion) = (changes.map(\.what), nextVersion(at: context.now))
        var (next, logged, broken) = (self, [CentreChange](), [CentreReply.Reference]())
        for what in documents {
            logged += next.place(what, version: newVersion, in: context)
            logged += next.events(for: what, version: newVersion)
            broken += next.stage(what, version: newVersion)
        }
        broken += documents.flatMap { next.violations(of: $0) }
        guard broken.isEmpty else { return Decision(.refused(Array(broken.prefix(100)))) }
        let entries = auditEntries(of: documents, resultingIn: next, by: author)
        return Decision(
            .stored(version: next.version, created: false), events: logged, after: next,
            notices: entries.map { $0.notice(at: context.now) },
            archived: entries.map { Archived(at: context.now, $0.encoded) })
    }

    /// Time keeps versions growing even when a forced recovery lost the last one.
    func nextVersion(at now: Instant) -> UInt64 { max(version + 1, UInt64(max(0, now.milliseconds))) }

    /// A queue that is created again also gets an empty member list: a cache that missed its removal has the old one.
    func events(for what: CentreChange.What, version: UInt64) -> [CentreChange] {
        let change = CentreChange(version: version, what: what)
        guard case .queue(let id, _?) = what, removed[what.name] != nil else { return [change] }
        return [change, CentreChange(version: version, what: .members(id, []))]
    }
}
