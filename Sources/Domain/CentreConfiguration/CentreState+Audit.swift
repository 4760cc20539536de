internal import Primitives

/// The audit entries and events of a change.
extension CentreState {
    /// The most groups and member lists that one change reports besides its own document.
    private static let sideEffectLimit = 500
    /// The bytes that a change may log with its entries and events, below the limit for one request.
    private static let auditedBytesLimit = 704 << 10
    /// The bytes that the shard adds for each entry and its event.
    private static let bytesPerEntry = 320

    /// Returns an entry for each changed document, then one for each document that changes with them.
    func auditEntries(
        of changes: [CentreChange.What], resultingIn next: CentreState, by author: ChangeAuthor?
    ) -> [ConfigurationAuditEntry] {
        var names = Set(changes.map(\.name))
        let others = changes.flatMap { sideEffects(of: $0).prefix(Self.sideEffectLimit) }
        let documents = changes + others.filter { names.insert($0.name).inserted }
        var entries = documents.map { what in
            let (old, new) = (stored(what), next.stored(what))
            let (before, after) = Self.withoutCommonMembers(old, new)
            let (from, to) = (division(of: what), next.division(of: what))
            return ConfigurationAuditEntry(
                author: author, kind: what.subject.kind, id: what.subject.id,
                action: old == nil ? .created : new == nil ? .deleted : .updated, version: next.version,
                division: to ?? from ?? "", previousDivision: to == nil || to == from ? nil : from,
                before: before, after: after)
        }
        // The audit must not make a valid change too large to log.
        if !Self.fitOneRecord(changes, entries) {
            for index in entries.indices {
                entries[index].before = nil
                entries[index].after = nil
            }
        }
        return entries
    }

    static func fitOneRecord(_ changes: [CentreChange.What], _ entries: [ConfigurationAuditEntry]) -> Bool {
        let events: Int = changes.reduce(0) {
            $0 + CentreChange(version: 0, what: $1).encoded.count + $1.placementBytes
        }
        return entries.reduce(events) { $0 + $1.encoded.count + bytesPerEntry } <= auditedBytesLimit
    }

    /// Returns the first changes, at least one, that fit into a record even if their entries hold two more documents
    /// of the same size.
    static func likelyRecord(of changes: ArraySlice<CentreChange.What>) -> [CentreChange.What] {
        var bytes = 0
        let fitting = changes.prefix { what in
            bytes += 3 * what.encoded.count + 2 * what.placementBytes + bytesPerEntry
            return bytes <= auditedBytesLimit
        }
        return Array(changes.prefix(max(1, fitting.count)))
    }

    /// Names the other documents that applying a change rewrites.
    private func sideEffects(of what: CentreChange.What) -> [CentreChange.What] {
        switch what {
        case .queue(let id, nil): members[id] == nil ? [] : [.members(id, [])]
        case .agent(let id, nil): queues(of: id).map { .members($0, []) } + groups(of: id).map { .group($0, nil) }
        case .agentInGroups(let id, _, let names):
            Set(names).symmetricDifference(groups(of: id)).sorted().map { .group($0, nil) }
        default: []
        }
    }

    /// Returns the stored document of the same kind and id. Every queue has a list of members, which starts empty.
    /// A schema or table comes with only its latest version, since the earlier ones never change.
    func stored(_ what: CentreChange.What) -> CentreChange.What? {
        switch what {
        case .skill(let id, _): skills[id].map { .skill(id, $0.document) }
        case .queue(let id, _): queues[id].map { .queue(id, $0.document) }
        case .agent(let id, _), .agentInGroups(let id, _, _): agents[id].map { .agent(id, $0.document) }
        case .members(let id, _): queues[id] == nil ? nil : .members(id, members[id]?.document ?? [])
        case .group(let id, _): groups[id].map { .group(id, $0.document) }
        case .utilization: .utilization(utilization.document)
        case .organization: .organization(organization.document)
        case .schedule(let id, _): schedules[id].map { .schedule(id, $0.document) }
        case .serviceLine(let id, _): serviceLines[id].map { .serviceLine(id, $0.document) }
        case .treatment(let id, _): treatments[id].map { .treatment(id, $0.document) }
        case .eventType(let id, _): eventTypes[id].map { .eventType(id, $0.document) }
        case .wrapUpCode(let id, _): wrapUpCodes[id].map { .wrapUpCode(id, $0.document) }
        case .rules(let id, _): rules[id].map { .rules(id, $0.document.withoutHistory) }
        case .worktype(let id, _): worktypes[id].map { .worktype(id, $0.document) }
        case .workbin(let id, _): workbins[id].map { .workbin(id, $0.document) }
        case .placement: nil
        }
    }

    func division(of what: CentreChange.What) -> String? {
        switch what {
        case .queue(let id, _), .members(let id, _): queues[id]?.document.division
        case .agent(let id, _), .agentInGroups(let id, _, _): agents[id]?.document.division
        case .serviceLine(let id, _): serviceLines[id]?.document.division
        case .rules(let id, _): rules[id]?.document.division
        case .worktype(let id, _): worktypes[id]?.document.division
        case .workbin(let id, _): workbins[id]?.document.division
        case .skill, .group, .utilization, .organization, .schedule, .treatment, .eventType, .wrapUpCode, .placement:
            nil
        }
    }

    /// Adding one member to thousands should archive one member.
    private static func withoutCommonMembers(
        _ old: CentreChange.What?, _ new: CentreChange.What?
    ) -> (CentreChange.What?, CentreChange.What?) {
        switch (old, new) {
        case (.members(let id, let before), .members(_, let after)):
            return (.members(id, before.without(after)), .members(id, after.without(before)))
        case (.group(let id, var before?), .group(_, var after?)):
            (before.agents, after.agents) = (before.agents.without(after.agents), after.agents.without(before.agents))
            return (.group(id, before), .group(id, after))
        default: return (old, new)
        }
    }
}

extension Array where Element: Hashable {
    fileprivate func without(_ others: [Element]) -> [Element] {
        let excluded = Set(others)
        return filter { !excluded.contains($0) }
    }
}
