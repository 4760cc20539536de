internal import JSONDocuments

/// The types of published events, for the OpenAPI document. A test compares them with the source and with
/// docs/integrator/event-types.md.
enum EventCatalogue {
    private static let routingFields = """
        skills? role? targetSeconds? priority? skillTerms? contactClass? label? directAgent? ownerWaitSeconds? \
        lastAgent? subscriber? preferredTerms? excludedAgents? keptAgeSeconds? routingAgeOffset? opensInSeconds? \
        closesInSeconds?
        """

    /// The fields of `data` are separated by spaces, and optional ones end in `?`.
    private static let types: [(name: String, fields: String, meaning: String)] = [
        (
            "configuration.changed", "kind id action version previousDivision?",
            "A document was created, updated or deleted."
        ),
        ("cluster.changed", "epoch", "The nodes or the placement of shards changed."),
        ("customer.created", "", "A customer was created, first seen in a conversation, or restored."),
        ("customer.updated", "changed", "The name, segment, attributes, consents or identifiers changed."),
        ("customer.merged", "primary", "The customer was merged into the primary customer."),
        ("customer.unmerged", "primary", "The customer was separated from the primary customer."),
        ("customer.erased", "", "The customer was erased."),
        (
            "agent.status", "presence onQueue awayReason? routingStatus busy",
            "The presence, its reason, the routing status or `busy` changed."
        ),
        ("agent.presence", "presence onQueue awayReason?", "The agent changed presence, or went on or off queue."),
        (
            "offer.alerting",
            "offerId conversation queue mediaType alertUntil role? customer? agentMessage? degraded? subscribed? workItem?",
            "An offer rings."
        ),
        ("offer.ended", "offerId outcome", "The offer was accepted, declined, unanswered or withdrawn."),
        (
            "queue.waiting",
            "conversation ticket? mediaType \(routingFields)",
            "An interaction started to wait."
        ),
        ("queue.scheduled", "conversation ticket?", "A callback waits for its time."),
        (
            "queue.changed",
            "conversation ticket? mediaType? \(routingFields)",
            "The routing of a waiting interaction changed."
        ),
        ("queue.offered", "conversation ticket? agent attempt", "The queue chose an agent."),
        (
            "queue.alerting", "conversation ticket? agent attempt arm? soughtFor? scoreVersion? scoreClass? score?",
            "The offer rings at the agent."
        ),
        (
            "queue.returned", "conversation ticket? agent? attempt? outcome",
            "The offer was declined, unanswered or withdrawn."
        ),
        ("queue.refusedOften", "conversation ticket?", "Five offers were declined or unanswered."),
        (
            "queue.connected",
            "conversation ticket? agent attempt approach? arm? soughtFor? scoreVersion? scoreClass? score?",
            "An agent took the interaction."
        ),
        ("queue.replyAwaited", "conversation ticket?", "The accepted interaction is not answered before a reply."),
        ("queue.replied", "conversation ticket?", "An agent sent the first reply, which answers the interaction."),
        ("queue.notReplied", "conversation ticket?", "The accepted interaction ended or moved on without a reply."),
        (
            "queue.replyCorrected", "conversation ticket? outcome waitSeconds?",
            "After a failed reply, the interaction counts as `waiting`, `notReplied` or `replied` instead."
        ),
        ("queue.handedOver", "conversation ticket? agent direct?", "A consulted or invited agent became the owner."),
        ("queue.flowedOut", "conversation ticket?", "The interaction overflowed."),
        ("queue.closed", "conversation ticket? outcome?", "The interaction left the queue, served or not."),
        (
            "queue.handled",
            "conversation ticket? agent mediaType skills? code? talkSeconds holdSeconds afterContactWorkSeconds",
            "The agent finished, including after-contact work."
        ),
        (
            "queue.outboundHandled",
            "conversation ticket? agent mediaType skills? code? talkSeconds holdSeconds afterContactWorkSeconds",
            "The agent finished work that they had started, including after-contact work."
        ),
        (
            "queue.coded", "mediaType code? insteadOf? talkSeconds holdSeconds afterContactWorkSeconds",
            "A wrap-up code was given later, or replaced."
        ),
        ("queue.scoresPublished", "version", "The queue got a new score table for predictive routing."),
        ("queue.scoresRemoved", "", "The queue's score table was removed."),
        (
            "conversation.leased", "lease queue mediaType direction? serviceLine? channel?",
            "Self-service started, with this fallback queue."
        ),
        ("conversation.leaseReleased", "lease outcome", "Self-service is over: transferred, expired or ended."),
        (
            "conversation.waiting", "queue ticket? mediaType? direction? serviceLine? channel? followUp?",
            "The conversation entered a queue."
        ),
        (
            "conversation.classificationDegraded", "",
            "The customer lookup or a decision table failed, so defaults applied."
        ),
        ("conversation.customerAmbiguous", "", "Several customers match."),
        (
            "conversation.identified", "customerId unverified?",
            "It was linked to a customer, the link was confirmed, or its division changed."
        ),
        ("conversation.unlinked", "customerId", "Its link to this customer was undone."),
        ("conversation.assigned", "agent", "The conversation was directed to an agent."),
        ("conversation.connected", "queue agent segment", "An agent became the owner."),
        ("conversation.connectFailed", "agent", "The accepted call could not be connected."),
        ("conversation.agentLost", "agent", "The owner was deleted or did not reconnect in time."),
        ("conversation.held", "agent", "The customer was put on hold."),
        ("conversation.parked", "agent", "The conversation was parked."),
        ("conversation.resumed", "agent", "The hold or parking ended."),
        ("conversation.transferred", "queue? agent? external?", "The conversation was transferred."),
        ("conversation.consulting", "queue agent segment", "An agent accepted a consult."),
        ("conversation.consultEnded", "", "The consult ended."),
        ("conversation.joined", "agent queue? segment?", "An agent joined the conference."),
        ("conversation.left", "", "A participant left the conference."),
        ("conversation.monitorBegan", "agent", "A supervisor started to monitor."),
        ("conversation.monitorEnded", "agent", "The supervisor stopped monitoring."),
        ("conversation.coachBegan", "agent", "A supervisor started to coach."),
        ("conversation.coachEnded", "agent", "The supervisor stopped coaching."),
        ("conversation.messagePosted", "number from agent? forward?", "A message was stored."),
        (
            "conversation.deliveryChanged", "firstNumber number state",
            "Delivery states changed in this range of messages."
        ),
        ("conversation.replyCorrected", "ticket outcome", "Like `queue.replyCorrected`."),
        ("conversation.redacted", "number? file? only? record?", "A message, a file or a record was redacted."),
        ("conversation.messageAsked", "queue", "The customer is to be asked to leave a message."),
        ("conversation.interactionAdded", "interaction agent", "A second medium was added."),
        ("conversation.callbackAgreed", "", "Waiting became a callback."),
        ("conversation.dialing", "queue agent segment", "An agent is calling the customer back."),
        ("conversation.notReached", "agent outcome", "The callback attempt failed."),
        ("conversation.wrappedUp", "segment code ticket? attempt?", "A segment got its wrap-up code."),
        ("conversation.ended", "endReason", "The conversation ended."),
        ("conversation.reopened", "cause? agent?", "The customer wrote again, or with a cause the centre reopened it."),
        ("conversation.snoozed", "until agent?", "It was snoozed, or the time or agent of its snooze changed."),
        ("conversation.snoozeEnded", "cause agent?", "The agent's snooze is over."),
        ("conversation.erased", "erasedCustomer?", "The conversation's personal data was erased."),
        ("conversation.deleted", "", "Its retention period is over. The event has no division."),
        ("workitem.created", "", "The item was created."),
        ("workitem.changed", "fields attributes", "The named fields and attributes changed."),
        ("workitem.statusChanged", "from", "The status changed from the given one."),
        ("workitem.reprioritised", "from", "A rule raised the priority from the given one."),
        ("workitem.escalated", "action step", "An escalation or the overflow fired."),
        ("workitem.atRisk", "", "80% of the SLA has passed and no agent has the item."),
        ("workitem.breached", "", "No agent had the item at its SLA deadline."),
        ("workitem.dueSoon", "", "The due date is as near as the worktype specifies."),
        ("workitem.due", "", "The due date passed."),
        ("workitem.expired", "terminal", "The expiration date passed."),
        ("workitem.completed", "", "The item was completed."),
        ("workitem.cancelled", "endReason", "The item ended without being completed or expiring."),
        ("erasure.conversationErased", "conversation", "An erasure covered this conversation."),
        ("erasure.purged", "erasure customers", "The cluster has removed the customers from its disks."),
    ]

    private static let workItemSummary = """
        worktype version queue workbin? status statusCategory priority assignee? createdAt dueDate? slaDeadline? \
        breachedAt? escalations paused businessValue? category? segment? source? by?
        """

    /// The description and the JSON Schema of `data`, by CloudEvents type.
    static var openAPI: JSONValue {
        .object(
            types.map { name, fields, meaning in
                let all = name.hasPrefix("workitem.") ? "\(workItemSummary) \(fields)" : fields
                let names = all.split(separator: " ").map(String.init)
                let properties = names.map { $0.filter(\.isLetter) }.map {
                    JSONValue.Member($0, schema(of: $0, in: name).openAPI)
                }
                let required = names.filter { !$0.hasSuffix("?") }.map(JSONValue.text)
                let data: JSONValue = [
                    "type": "object", "properties": .object(properties), "required": .list(required),
                ]
                return .init("com.tandem.\(name).v1", ["description": .text(meaning), "data": data])
            })
    }

    private static func schema(of field: String, in event: String) -> Schema {
        switch field {
        case "version", "epoch", "attempt", "number", "firstNumber", "file", "lease", "ticket", "escalations", "step":
            .count
        case "talkSeconds", "holdSeconds", "afterContactWorkSeconds", "targetSeconds", "businessValue": .anyNumber
        case "onQueue", "degraded", "subscribed", "external", "busy", "paused", "terminal", "unverified": .flag
        case "direct", "forward": .flag
        case "ownerWaitSeconds", "keptAgeSeconds", "routingAgeOffset", "opensInSeconds", "closesInSeconds": .anyNumber
        case "waitSeconds": .anyNumber
        case "preferredTerms", "excludedAgents": .list(.anyText)
        case "priority": .priority
        case "scoreVersion": .count
        case "score": .predictedScore
        case "changed", "skills", "skillTerms", "customers", "fields", "attributes": .list(.anyText)
        case "alertUntil", "until", "createdAt", "dueDate", "slaDeadline", "breachedAt": .time
        case "customer": .anything
        case "workItem": .offeredWorkItem
        case "routingStatus": .routingStatus
        case "kind": .choice(AuditedChangeBody.configurationKinds)
        case "from" where event == "workitem.reprioritised": .priority
        case "action" where event == "configuration.changed": .choice(["created", "updated", "deleted"])
        default: .anyText
        }
    }
}
