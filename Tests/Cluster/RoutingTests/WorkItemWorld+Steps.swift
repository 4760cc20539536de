import Primitives
import Routing
import Testing

/// The language of `WorkItems/scenarios.txt`.
extension WorkItemWorld {
    mutating func perform(_ step: String) throws {
        let words = step.split(separator: " ").map(String.init)
        let (name, value) = (words[0], words.last ?? "")
        switch name {
        case "create": give(.create(try newItem(Set(words))))
        case "wait": try run(for: .seconds(Int64(value) ?? 0))
        case "on", "off": try send(AgentCommand.setPresence(.available, onQueue: name == "on"), to: value)
        case "accept", "decline": try answer(accepting: name == "accept")
        case "take", "assign", "force":
            let approach: Approach = name == "take" ? .taken : name == "force" ? .forced : .offered
            give(.give(Assignment(AgentID(value), approach), by: value, reassigning: name != "take"))
            guard case .queued(let ticket, let queue) = lastReply else { return }
            try send(QueueCommand.assign(ticket, to: AgentID(value), approach), to: queue.key)
        case "transfer": give(.conversation(.transfer(Transfer(to: .queue(QueueID(value))))))
        case "drain": give(.conversation(.change(ConversationChange(queue: QueueID(value)))))
        case "connectFailed": give(.conversation(.connectFailed(by: nil)))
        case "erase": give(.conversation(.erase(nil)))
        case "recover": give(WorkItemState.recoveredCommand(sales.entity.shard(of: 64)))
        case "restore": try restore()
        default: give(.change(change(name, value)))
        }
    }

    private func change(_ name: String, _ value: String) -> WorkItemChange {
        var change = WorkItemChange(by: "sue")
        switch name {
        case "pause", "resume": change.isPaused = name == "pause"
        case "park", "unpark": change.handling = HandlingChange(rawValue: name)
        case "status": change.status = WorkItemStatus(value, category: StatusCategory(rawValue: value) ?? .open)
        case "queue": change.place = .queue(QueueID(value))
        case "bin": (change.place, change.releasesAgent) = (.workbin(value), true)
        case "requeue": (change.place, change.releasesAgent) = (.same, true)
        case "complete": (change.end, change.holder) = (.completed, AgentID(value))
        case "cancel": change.end = .cancelled
        case "edit":
            (change.version, change.name, change.attributes) = (UInt32(value), "SECRET 2", [Attribute("a", "SECRET 3")])
        case "extend":
            change.plan = item.state.item?.plan
            change.plan?.expirationDate = nil
        default: Issue.record("unknown step \(name)")
        }
        return change
    }

    private func newItem(_ options: Set<String>) throws -> NewWorkItem {
        let escalations = [
            Escalation(.percentOfSLA(10), .addPriority(5)), Escalation(.percentOfSLA(30), .moveToWorkbin("late")),
            Escalation(.percentOfSLA(40), .alert), Escalation(.after(.seconds(25)), .moveToQueue(QueueID("support"))),
        ]
        let chosen = escalations.filter { options.contains($0.action.name) }
        var plan = try WorkPlan(at: item.now, sla: .seconds(50), escalations: chosen)
        var raises = Reprioritisation()
        raises.interval = .seconds(10)
        if options.contains("due") { plan.schedule(due: item.now + .seconds(20), dueSoon: .seconds(5), raises) }
        if options.contains("expiry") { plan.expirationDate = item.now + .seconds(30) }
        var details = WorkItemDetails(worktype: "order", closedStatus: "closed")
        (details.description, details.links) = ("SECRET", [Attribute("SECRET", "SECRET")])
        return NewWorkItem(
            work: NewConversation(queue: sales, media: .workitem, externalID: "SECRET", subject: "SECRET"),
            details: details, status: WorkItemStatus("open", category: .open),
            workbin: options.contains("pool") ? "pool" : nil, plan: plan, by: "source")
    }

    /// Where the item is, and then its bin, priority and pause.
    var summary: String {
        let (conversation, progress) = (item.state.conversation, item.state.item?.progress)
        if let reason = conversation.endReason { return "\(reason) \(progress?.status.name ?? "")" }
        var words = [tickets.isEmpty ? "shelved" : "waiting", conversation.currentQueue.key]
        if let attempt = tickets.first?.attempt { words = ["alerting", attempt.agent.key] }
        if let owner = conversation.owner { words = [owner.handling.rawValue, owner.agent.key] }
        if let workbin = progress?.workbin { words.append(workbin) }
        if let priority = conversation.work?.routing.priority, priority != 0 { words.append("\(priority)") }
        if progress?.pausedAt != nil { words.append("paused") }
        return words.joined(separator: " ")
    }

    /// The names of the events, or of an escalation's action.
    var eventNames: [String] { notices.map { $0.text("action") ?? String($0.name.dropFirst("workitem.".count)) } }

    var refusal: String {
        if case .refused(let reply) = lastReply { return "\(reply)" }
        return Mirror(reflecting: lastReply).children.first?.label ?? "\(lastReply)"
    }
}
