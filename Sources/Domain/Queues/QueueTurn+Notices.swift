internal import Primitives

/// Publishes a queue's events. Its statistics can be recomputed from these alone (routing-semantics 10).
extension QueueTurn {
    mutating func publish(
        _ name: String, _ ticket: Ticket, agent: AgentID? = nil, attempt: UInt32? = nil, approach: Approach = .offered,
        _ more: @autoclosure () -> [Notice.Pair] = []
    ) {
        guard context.publishesEvents else { return }
        var fields: [Notice.Pair] = [
            .init("conversation", .text(ticket.conversation.key)), .init("ticket", .number(Double(ticket.number))),
        ]
        if let agent { fields.append(.init("agent", .text(agent.key))) }
        if let attempt { fields.append(.init("attempt", .number(Double(attempt)))) }
        // Guarantee 3: an event that may take an agent over capacity is flagged.
        if approach != .offered { fields.append(.init("approach", .text(approach.rawValue))) }
        fields += more()
        publish(name, fields)
    }

    mutating func publish(_ name: String, _ fields: [Notice.Pair]) {
        notices.append(Notice(name, of: state.id.entity, division: state.settings.division, at: context.now, fields))
    }

    mutating func publishWaiting(_ ticket: Ticket) { publishRouting("queue.waiting", ticket) }

    mutating func publishRouting(_ name: String, _ ticket: Ticket) {
        guard context.publishesEvents, let queued = state.tickets[ticket] else { return }
        var fields = Self.fields(queued.rankedMedia, queued.routing.skills.map(\.skill))
        if queued.isPassedOn {
            fields.append(.init("role", .text("transfer")))
        } else if !queued.isCounted {
            let direct = queued.isFollowUp ? "followUp" : ticket.conversation.isTypedWorkItem ? "pulled" : "outbound"
            fields.append(.init("role", .text(queued.role == .owner ? direct : queued.role.rawValue)))
        }
        if let target = state.settings.answerTime(of: queued.rankedMedia) {
            fields.append(.init("targetSeconds", .number(target.seconds)))
        }
        let (priority, skills) = (queued.routing.priority, queued.routing.skills)
        if priority != 0 { fields.append(.init("priority", .number(Double(priority)))) }
        if skills.contains(where: { $0.minimum != nil || $0.maximum != nil || $0.isSupplementary }) {
            fields.append(.init("skillTerms", .list(skills.map(Self.term))))
        }
        if let named = queued.routing.contactClass { fields.append(.init("contactClass", .text(named))) }
        if context.format >= .v25 { fields += targets(of: queued) + times(of: queued) }
        publish(name, ticket, fields)
    }

    private func targets(of queued: QueuedTicket) -> [Notice.Pair] {
        let targets = queued.routing.targets
        var fields: [Notice.Pair] = []
        if let label = queued.label { fields.append(.init("label", .text(label))) }
        if let agent = targets.direct { fields.append(.init("directAgent", .text(agent.key))) }
        if let wait = targets.patience { fields.append(.init("ownerWaitSeconds", .number(wait.seconds))) }
        if let agent = targets.lastAgent { fields.append(.init("lastAgent", .text(agent.key))) }
        if let agent = targets.subscriber { fields.append(.init("subscriber", .text(agent.key))) }
        if !targets.preferred.isEmpty {
            fields.append(.init("preferredTerms", .list(targets.preferred.map { "\($0.agent.key):\($0.score)" })))
        }
        guard !queued.exclusions.agents.isEmpty else { return fields }
        let excluded = queued.exclusions.agents.filter { $0.value == .distantFuture }.keys.map(\.key)
        if (1...NewConversation.excludedLimit).contains(excluded.count) {
            fields.append(.init("excludedAgents", .list(excluded.sorted())))
        }
        return fields
    }

    private func times(of queued: QueuedTicket) -> [Notice.Pair] {
        var fields: [Notice.Pair] = []
        let kept = queued.entered - queued.waitingSince
        if kept >= .seconds(1) { fields.append(.init("keptAgeSeconds", .number(kept.seconds))) }
        let offset = queued.routing.ageOffset
        if offset != .zero { fields.append(.init("routingAgeOffset", .number(offset.seconds))) }
        let latest = context.now + Self.longestNotice
        if let time = queued.routing.opening, time > context.now {
            fields.append(.init("opensInSeconds", .number((min(time, latest) - context.now).seconds)))
        }
        if let time = queued.routing.closing, time < latest {
            fields.append(.init("closesInSeconds", .number(max(.zero, time - context.now).seconds)))
        }
        return fields
    }

    /// How far ahead events state the opening or closing of a service line.
    private static let longestNotice = TimeSpan.seconds(31 * 86_400)

    /// Writes a skill with its range of proficiency, such as `sales:2.5:5.0`.
    private static func term(_ request: SkillRequest) -> String {
        let (low, high) = (Double(request.minimum ?? 0) / 10, Double(request.maximum ?? 50) / 10)
        return "\(request.skill):\(low):\(high)\(request.isSupplementary ? ":supplementary" : "")"
    }

    mutating func publishClosed(_ queued: QueuedTicket, _ closing: QueueEvent.Closing) {
        var outcome: String?
        if queued.isConnected {
            if closing == .transferred { outcome = "transferred" }
        } else if queued.progress.stage == .leaving {
            outcome = "flowOut"
        } else {
            outcome = closing == .abandoned ? "abandoned" : "removed"
        }
        publish("queue.closed", queued.ticket, outcome.map { [.init("outcome", .text($0))] } ?? [])
    }

    mutating func publishReturned(
        _ ticket: Ticket, _ attempt: QueuedTicket.Attempt?, _ outcome: FinishedAttempt.Outcome
    ) {
        let name = outcome == .declined ? "declined" : outcome == .unanswered ? "unanswered" : "withdrawn"
        publish(
            "queue.returned", ticket, agent: attempt?.agent, attempt: attempt?.number, [.init("outcome", .text(name))])
    }

    /// Records that an agent finished an interaction, including after-contact work.
    mutating func worked(_ work: HandledWork, _ ticket: Ticket, _ agent: AgentID) {
        log(.handled(work))
        publish("queue.handled", ticket, agent: agent, Self.fields(of: work))
    }

    mutating func workedOutbound(_ work: HandledWork, _ ticket: Ticket, _ agent: AgentID) {
        publish("queue.outboundHandled", ticket, agent: agent, Self.fields(of: work))
    }

    /// Records a wrap-up code that came late or replaces another.
    mutating func coded(_ work: HandledWork, insteadOf before: String?) {
        log(.coded(work, insteadOf: before))
        publish("queue.coded", Self.fields(of: work) + (before.map { [.init("insteadOf", .text($0))] } ?? []))
    }

    private static func fields(_ media: MediaType, _ skills: [String]) -> [Notice.Pair] {
        let medium = Notice.Pair("mediaType", .text(media.description))
        return skills.isEmpty ? [medium] : [medium, .init("skills", .list(skills))]
    }

    private static func fields(of work: HandledWork) -> [Notice.Pair] {
        var fields = fields(work.media, work.skills)
        if let code = work.code { fields.append(.init("code", .text(code))) }
        return fields + [
            .init("talkSeconds", .number(work.times.talk.seconds)),
            .init("holdSeconds", .number(work.times.hold.seconds)),
            .init("afterContactWorkSeconds", .number(work.times.afterContactWork.seconds)),
        ]
    }
}
