public import Primitives

extension CentreState {
    public func decide(
        _ command: CentreCommand, soft: inout Soft, in context: inout DecisionContext
    ) -> Decision<CentreState> {
        switch command {
        case .put(let what, let expected): put(what, expected: expected, by: nil, in: context)
        case .attributedPut(let what, let expected, let author): put(what, expected: expected, by: author, in: context)
        case .restore(.organization(let saved), let author) where completed(by: saved) != organization.document:
            put(.organization(completed(by: saved)), expected: nil, by: author, isRestored: true, in: context)
        case .restore(let what, let author): put(what, expected: 0, by: author, isRestored: true, in: context)
        case .batch(let changes, let author): batch(changes, by: author, in: context)
        case .changes(let since): Decision(changes(since: since))
        case .reviewRuleData(let key, let stored): reviewRuleData(key, stored: stored)
        case .locate(let entity, let pins): locate(entity, pins: pins, in: context)
        case .place(let placements): place(placements, in: context)
        case .due, .recovered: Decision(.done)
        }
    }

    private func put(
        _ what: CentreChange.What, expected: UInt64?, by author: ChangeAuthor?, isRestored: Bool = false,
        in context: DecisionContext
    ) -> Decision<CentreState> {
        let now = context.now
        let current = currentVersion(of: what)
        if let expected, expected != current ?? 0 { return Decision(.versionMismatch(current: current ?? 0)) }
        let removes = what.isRemoval
        if removes && current == nil { return Decision(.unknown) }
        let broken = isRestored ? conflicts(withRestored: what) : violations(of: what)
        guard broken.isEmpty else { return Decision(.refused(Array(broken.prefix(100)))) }
        if let current, isUnchanged(what) { return Decision(.stored(version: current, created: false)) }
        let change = CentreChange(version: nextVersion(at: now), what: what)
        let reply: CentreReply = removes ? .removed : .stored(version: change.version, created: current == nil)
        var next = self
        let placed = next.place(what, version: change.version, in: context)
        let logged = events(for: what, version: change.version)
        for event in logged { next.apply(event, at: now) }
        let entries = auditEntries(of: [what], resultingIn: next, by: author)
        return Decision(
            reply, events: placed + logged, after: next, notices: entries.map { $0.notice(at: now) },
            archived: context.format >= .v24 ? entries.map { Archived(at: now, $0.encoded) } : [])
    }

    private func changes(since: UInt64) -> CentreReply {
        guard since < version else { return .changes([], upTo: version, origin: origin) }
        var page: [CentreChange] = []
        var size = 0
        for change in changes(after: since) {
            let added = change.encoded.count
            // Changes of one version stay in one page, because the cache resumes from a version.
            if size > Self.completeReplyLimit, size + added > Self.replyLimit, let last = page.last,
                last.version < change.version
            {
                return .changes(page, upTo: last.version, origin: origin)
            }
            size += added
            page.append(change)
        }
        return .changes(page, upTo: version, origin: origin)
    }

    func currentVersion(of what: CentreChange.What) -> UInt64? {
        switch what {
        case .skill(let id, _): skills[id]?.version
        case .queue(let id, _): queues[id]?.version
        case .agent(let id, _), .agentInGroups(let id, _, _): agents[id]?.version
        case .members(let id, _): members[id]?.version
        case .group(let id, _): groups[id]?.version
        case .utilization: utilization.version
        case .organization: organization.version
        case .schedule(let id, _): schedules[id]?.version
        case .serviceLine(let id, _): serviceLines[id]?.version
        case .treatment(let id, _): treatments[id]?.version
        case .eventType(let id, _): eventTypes[id]?.version
        case .wrapUpCode(let id, _): wrapUpCodes[id]?.version
        case .rules(let id, _): rules[id]?.version
        case .worktype(let id, _): worktypes[id]?.version
        case .workbin(let id, _): workbins[id]?.version
        case .placement: nil
        }
    }

    /// Whether the document is already stored as the change has it.
    public func isUnchanged(_ what: CentreChange.What) -> Bool {
        switch what {
        case .skill(let id, let document): skills[id]?.document == document
        case .queue(let id, let document): queues[id]?.document == document
        case .agent(let id, let document): agents[id]?.document == document
        case .members(let id, let list): members[id]?.document == list
        case .group(let id, let document): groups[id]?.document == document
        case .utilization(let rules): utilization.document == rules
        case .organization(let settings): organization.document == settings
        case .schedule(let id, let document): schedules[id]?.document == document
        case .serviceLine(let id, let line): serviceLines[id]?.document == line
        case .treatment(let id, let treatment): treatments[id]?.document == treatment
        case .eventType(let id, let type): eventTypes[id]?.document == type
        case .wrapUpCode(let id, let code): wrapUpCodes[id]?.document == code
        case .rules(let id, let record): rules[id]?.document == record
        case .worktype(let id, let document): worktypes[id]?.document == document
        case .workbin(let id, let document): workbins[id]?.document == document
        case .placement: false
        case .agentInGroups(let id, let document, let names):
            agents[id]?.document == document && groups(of: id) == names.sorted()
        }
    }

    /// Returns the document's references to missing documents or, for a removal, the references to it that remain.
    func brokenReferences(of what: CentreChange.What) -> [CentreReply.Reference] {
        switch what {
        case .skill(let id, let document):
            if let document { return document.isLanguage ? [] : lines(speaking: id) }
            return agents.filter { $0.value.document.skills.contains { $0.skill == id } }.map(\.key).sorted()
                .prefix(20).map { .init("", "agent \($0) holds this skill") } + lines(askingFor: id)
                + treatments("the treatment % asks for it") { $0.skills.contains { $0.skill == id } }
        case .queue(let id, let document): return document.map { missing(in: $0, id) } ?? references(to: id)
        case .agent(let id, nil): return treatments("the treatment % sends customers to it") { $0.agent == id }
        case .agent(let id, let document?):
            return agents(sharing: document.subject, with: id)
                + document.skills.enumerated().filter { skills[$0.element.skill] == nil }
                .map { .init("/skills/\($0.offset)/skill", "there is no skill \"\($0.element.skill)\"") }
        case .agentInGroups(let id, let document, let names):
            return brokenReferences(of: .agent(id, document)) + closed(to: id, among: names)
        case .wrapUpCode(let id, nil):
            return queues.filter { $0.value.document.wrapUpCodes.contains(id) }.map(\.key).sorted()
                .prefix(20).map { .init("", "queue \($0) names it") }
        case .organization(let settings): return lines(sharingAnAddressIn: settings.country)
        case .utilization, .eventType, .wrapUpCode, .worktype, .workbin: return []
        case .placement: return [.init("", "only the cluster chooses the shard of a queue or agent")]
        case .rules(let id, let record): return brokenReferences(of: id, record)
        case .schedule(let id, let document): return document == nil ? lines(openBy: id) + queues(callingBy: id) : []
        case .serviceLine(let id, let line): return line.map { missing(in: $0, id) } ?? lines(observing: id)
        case .treatment(_, let treatment): return treatment.map(missing) ?? []
        case .group(let id, let document):
            guard let document else {
                return indexes.queuesOfGroup[id].prefix(20).map { .init("", "queue \($0) may open to it") }
            }
            return document.agents.enumerated().filter { agents[$0.element] == nil }
                .map { .init("/members/\($0.offset)", "there is no agent \"\($0.element)\"") }
        case .members(let queue, let list):
            guard queues[queue] != nil else { return [.init("", "there is no queue \"\(queue)\"")] }
            guard list.count <= QueueSettings.memberLimit else {
                return [.init("", "a queue has at most \(QueueSettings.memberLimit) members")]
            }
            return list.enumerated().filter { agents[$0.element.agent] == nil }
                .map { .init("/\($0.offset)/agent", "there is no agent \"\($0.element.agent)\"") }
        }
    }

    func agents(sharing subject: String?, with id: AgentID) -> [CentreReply.Reference] {
        guard let subject else { return [] }
        return indexes.agentsOfSubject[subject].filter { $0 != id }
            .map { .init("/subject", "is already the subject of agent \($0)") }
    }

    /// Groups that an agent cannot join.
    func closed(to agent: AgentID, among names: [String]) -> [CentreReply.Reference] {
        names.enumerated().compactMap { index, name -> CentreReply.Reference? in
            guard let members = groups[name]?.document.agents else {
                return .init("/groups/\(index)", "there is no group \"\(name)\"")
            }
            if members.count < QueueSettings.memberLimit || members.contains(agent) { return nil }
            return .init("/groups/\(index)", "is full: it has \(members.count) members")
        }
    }

    /// Returns the queues, groups and schedules that a queue's rules name but that do not exist. A queue may name
    /// itself.
    private func missing(in settings: QueueSettings, _ id: QueueID) -> [CentreReply.Reference] {
        func queue(_ name: QueueID?, _ pointer: String) -> [CentreReply.Reference] {
            guard let name, name != id, queues[name] == nil else { return [] }
            return [.init(pointer, "there is no queue \"\(name)\"")]
        }
        func groups(_ names: [String], _ pointer: String) -> [CentreReply.Reference] {
            names.enumerated().filter { self.groups[$0.element] == nil }
                .map { .init("\(pointer)/\($0.offset)", "there is no group \"\($0.element)\"") }
        }
        var missing = queue(settings.routing.direct.backupQueue, "/routing/stages/direct/backupQueue")
        if let schedule = settings.callback.schedule, schedules[schedule] == nil {
            missing.append(.init("/callback/hours", "there is no schedule \"\(schedule)\""))
        }
        if case .queue(let name) = settings.overflow?.action { missing += queue(name, "/overflow/queue") }
        missing += overflowCycle(of: settings, id)
        if settings.routing.method.groups.count > QueueSettings.groupLimit {
            missing.append(.init("/routing", "names more than \(QueueSettings.groupLimit) groups"))
        }
        switch settings.routing.method {
        case .standard: break
        case .bullseye(let rings):
            for (index, ring) in rings.enumerated() {
                missing += groups(ring.addGroups, "/routing/rings/\(index)/addGroups")
            }
        case .conditionalGroups(let rules):
            for (index, rule) in rules.enumerated() {
                missing += groups(rule.groups, "/routing/conditionalGroups/\(index)/groups")
                missing += queue(rule.queue, "/routing/conditionalGroups/\(index)/queue")
            }
        }
        return missing
    }

    /// Reports the chain of queues through which a queue's overflow would return to it.
    func overflowCycle(of settings: QueueSettings, _ id: QueueID) -> [CentreReply.Reference] {
        guard case .queue(let first) = settings.overflow?.action else { return [] }
        var path = [first]
        while let last = path.last, last != id {
            guard case .queue(let next) = queues[last]?.document.overflow?.action, !path.contains(next) else {
                return []
            }
            path.append(next)
        }
        return [.init("/overflow/queue", "leads back here: \(path.map(\.key).joined(separator: ", then "))")]
    }

    /// Reports the queues whose effective settings, with members and groups, would be too large for one log entry.
    func tooLarge(with what: CentreChange.What) -> [CentreReply.Reference] {
        let touched: [QueueID] =
            switch what {
            case .queue(let id, _), .members(let id, _): [id]
            case .group(let name, _): indexes.queuesOfGroup[name]
            case .agentInGroups(_, _, let names):
                Array(Set(names.flatMap { indexes.queuesOfGroup[$0] })).filter(mayBeFull)
            case .skill, .agent, .utilization, .organization, .schedule, .serviceLine, .treatment, .eventType,
                .wrapUpCode, .rules, .worktype, .workbin, .placement:
                []
            }
        guard !touched.isEmpty else { return [] }
        var after = self
        if case .members(let id, let list) = what {
            // Applying the list would copy the indexes of nearly all agents.
            after.members[id] = Versioned(version: version, document: list)
        } else {
            after.apply(CentreChange(version: version, what: what), at: .zero)
        }
        return touched.sorted().filter { (after.effective($0)?.encoded.count ?? 0) > Self.settingsLimit }
            .map {
                .init(
                    "", "queue \($0), with its members and groups, would be larger than \(Self.settingsLimit >> 10) KiB"
                )
            }
    }

    /// Returns false if a queue's settings surely fit after an agent has joined its groups. It visits no member.
    private func mayBeFull(_ id: QueueID) -> Bool {
        guard var queue = effective(id) else { return false }
        var bytes = queue.members.count * Self.largestMemberBytes
        queue.members = []
        for index in queue.groups.indices {
            bytes += (queue.groups[index].agents.count + 1) * Self.largestMemberBytes
            queue.groups[index].agents = []
        }
        return bytes + queue.encoded.count > Self.settingsLimit
    }

    /// Returns the references that prevent a queue's removal.
    private func references(to id: QueueID) -> [CentreReply.Reference] {
        let others = queues.filter { $0.key != id }.sorted { $0.key < $1.key }
        return lines(leadingTo: id) + treatments("the treatment % is for it") { $0.queues.contains(id) }
            + others.compactMap { other, versioned -> CentreReply.Reference? in
                let settings = versioned.document
                if settings.routing.direct.backupQueue == id {
                    return .init("", "it is the backup queue of queue \(other)")
                }
                if settings.overflow?.action == .queue(id) { return .init("", "queue \(other) flows out into it") }
                guard case .conditionalGroups(let rules) = settings.routing.method,
                    rules.contains(where: { $0.queue == id })
                else { return nil }
                return .init("", "a rule of queue \(other) asks how it stands")
            }.prefix(20).map(\.self)
    }
}
