internal import Primitives

/// Turns a decision into a part of the open record, and into outputs.
extension ShardCore {
    func process(_ entity: EntityID, _ cell: EntityCell, _ input: CommandInput, _ record: consuming ShardRecord) {
        var context = context(at: record.time)
        do {
            settings.work.count(.decisions)
            let decision = try cell.decide(input, leadingIn: term ?? 0, isFinal: true, in: &context)
            random = context.random
            finish(entity, cell, decision, record, reply: nil)
        } catch {
            // A message that cannot be decoded changes nothing, but the stream still advances past it.
            if record.consumesMessage { append(record, releases: []) }
        }
    }

    func finish(
        _ entity: EntityID, _ cell: EntityCell, _ decision: CellDecision, _ record: consuming ShardRecord,
        reply: Release?
    ) {
        var releases: [Release] = reply.map { [$0] } ?? []
        var confirmed: [Release] = []
        let time = record.time
        collect(decision, of: entity, into: &record, &releases, &confirmed)
        if !decision.events.isEmpty {
            record.changes.append(.init(entity: entity, time: record.time, events: decision.events))
        }
        let hasChanges =
            !record.changes.isEmpty || !record.notices.isEmpty || !record.archived.isEmpty
            || decision.outgoing.contains { $0.delivery == .logged }
        if hasChanges || record.consumesMessage || !record.kept.isEmpty {
            releases.join(confirmed)
            append(record, releases: releases, within: cell.kind.batchDelay)
            if !decision.outgoing.isEmpty { hurry() }
        } else {
            for item in releases { if case .reply = item { answer(item) } else { release(item) } }
            for item in confirmed { answer(item) }
        }
        settle(entity, cell)
        if local.hasNewMessages { deliverLocalMessages(at: time) }
    }

    /// Runs after every decision: sets the entity's timer, or drops the entity.
    func settle(_ entity: EntityID, _ cell: EntityCell) {
        // Drop an entity without any event, so that a query for an unknown id leaves nothing behind.
        if cell.kind.isLogged, !cell.hasHistory {
            forget(entity)
        } else {
            arm(entity, cell)
        }
    }

    func forget(_ entity: EntityID) {
        guard let kind = cells.removeValue(forKey: entity)?.kind else { return }
        timers.set(entity, due: nil, isPaced: kind.hasPacedTimers)
    }

    func collect(
        _ decision: CellDecision, of entity: EntityID, into record: inout ShardRecord, _ releases: inout [Release],
        _ confirmed: inout [Release]
    ) {
        // Any other record is sealed at once, so it cannot take the receivers' decisions.
        let mayDeliver = deliversLocally && record.cause == .work
        for message in decision.outgoing {
            if mayDeliver, knownShard(of: message.target) == settings.id {
                local.add(message)
                continue
            }
            switch message.delivery {
            case .logged: record.outgoing.append(routed(message))
            case .soft: releases.append(.soft(message))
            case .confirmed: confirmed.append(.soft(message))
            case .afterLocalMessages: break
            }
        }
        if !decision.notices.isEmpty {
            settings.work.count(.eventEncodings, decision.notices.count)
            record.notices.append(NoticeList(decision.notices))
        }
        for content in decision.archived { record.archived.append(.init(entity: entity, content: content)) }
        if decision.erasesCachedReplies { eraseCachedReplies(of: entity, in: &record) }
    }
}
