package import JSONDocuments
import Routing

/// The bodies of answers.
extension Schema {
    private static let anyText = Schema.text(0...65_536)
    private static let anyNumber = Schema.number(
        -Double.greatestFiniteMagnitude...Double.greatestFiniteMagnitude, step: nil)
    private static let count = Schema.integer(0...Int64.max)

    package static let problem = Schema.object([
        .required("type", anyText), .required("title", anyText), .required("status", .integer(400...599)),
        .required("detail", anyText), .required("traceId", .text(32...32)),
        .optional("errors", .list(.object([.required("pointer", anyText), .required("detail", anyText)]))),
    ])

    /// A page of a list.
    package static func page(_ item: Schema) -> Schema {
        .object([
            .required("items", .list(item)), .optional("nextCursor", .identifier), .required("asOf", .time),
        ])
    }

    private static func adding(_ fields: [Field], to schema: Schema) -> Schema {
        guard case .object(let own) = schema else { return schema }
        return .object(own.filter { field in !fields.contains { $0.name == field.name } } + fields)
    }

    /// A document as it is told: with its id.
    static func viewed(_ document: Schema) -> Schema { adding([.required("id", .identifier)], to: document) }

    package static let skillView = viewed(skill)
    package static let groupView = viewed(group)
    package static let wrapUpCodeView = viewed(wrapUpCode)
    private static let warnings = Field.optional(
        "warnings",
        .list(
            .object([
                .required("code", choice(of: Contradiction.Code.self)), .required("pointer", anyText),
                .required("detail", anyText),
            ])), "In the answer to a write: what is allowed, but cannot mean what it says.")
    package static let queueView = adding([.required("id", .identifier), warnings], to: queue)
    package static let scheduleView = viewed(schedule)
    package static let serviceLineView = adding([.required("id", .identifier), warnings], to: serviceLine)

    private static let inHand = Schema.object([
        .required("conversation", anyText), .required("queue", anyText), .required("mediaType", anyText),
        .required("state", .choice(["alerting", "connected", "held", "parked", "wrapUp"])),
        .required("role", choice(of: SegmentRole.self)),
        .optional("segment", anyText),
        .optional("since", .time), .optional("until", .time),
    ])

    package static let agentView = adding(
        [
            .required("id", .identifier), .required("queues", .list(.identifier)),
            .optional("groups", .list(.identifier)),
        ], to: agent)

    package static let liveAgentView = adding(
        [
            .required("presence", anyText), .required("onQueue", .flag), .optional("idleSince", .time),
            .required("routingStatus", .choice(["offQueue", "idle", "interacting", "communicating", "notResponding"])),
            .required("inHand", .list(inHand)),
        ], to: agentView)

    package static let memberPage = adding(
        [warnings], to: page(adding([.required("agent", .identifier)], to: membership)))

    package static let offer = Schema.object([
        .required("offerId", anyText), .required("conversation", anyText), .required("queue", anyText),
        .required("mediaType", anyText), .required("role", choice(of: SegmentRole.self)),
        .required("alertUntil", .time), .optional("customer", offerContext),
        .optional("agentMessage", .text(0...500), "What the customer's treatment says to the agent."),
        .optional("degraded", .flag, "Its customer's data did not come in time: it was routed as anybody's."),
    ])

    static let accepted = Schema.object([
        .required("offerId", anyText), .required("conversation", anyText), .required("segment", anyText),
    ])

    package static let segment = Schema.object([
        .required("id", anyText), .required("queue", anyText), .required("agent", anyText),
        .required("role", choice(of: SegmentRole.self)),
        .required(
            "state",
            .choice(["alerting", "connected", "wrapUp", "completed", "declined", "unanswered", "withdrawn"])),
        .optional("offeredAt", .time), .optional("connectedAt", .time), .optional("endedAt", .time),
        .optional("wrapUpCode", anyText), .optional("wrapUpByDefault", .flag), .optional("notes", anyText),
        .optional("wrapUpCodes", .list(anyText), "Those that may be given, while one may be."),
    ])

    static let conversationStates = [
        "new", "scheduled", "waiting", "alerting", "dialing", "connected", "held", "parked", "ended",
    ]

    private static let wait = Schema.object([
        .required("seconds", anyNumber), .required("low", anyNumber, "One of ten waits less than this."),
        .required("high", anyNumber, "One of ten waits longer."),
    ])

    package static let expectedWait = Schema.object([
        .optional("ewt", wait, "Absent where nobody can tell."),
        .optional(
            "accuracy",
            .object([
                .required("waits", count),
                .required("insideShare", anyNumber, "Of these, within the range that was told."),
                .required("meanAbsoluteErrorSeconds", anyNumber),
            ]), "How good such words of this queue and medium have been; absent before the first such wait has ended."),
        .required("asOf", .time),
    ])

    package static let statistics = Schema.object([
        .required("asOf", .time), .required("from", .time), .required("to", .time),
        .required(
            "items",
            .list(
                .object(
                    [
                        .optional("queue", anyText), .optional("media", anyText), .optional("agent", anyText),
                        .optional("skill", anyText, "* is what comes beyond 64 skills and media in a half-hour."),
                        .optional("waiting", count, "Now, whatever the times asked for; only of queues as a whole."),
                        .optional("wrapUpCode", anyText, "* as for skills."),
                    ]
                        + StatisticsBody.counts.map { .optional($0.name, count, "Absent where it is not counted.") }
                        + StatisticsBody.seconds.map { .optional($0.name, anyNumber) }
                        + [
                            .optional("abandonRate", anyNumber), .optional("serviceLevel", anyNumber),
                            .optional(
                                "acceptedPromptly", count, "Of an agent: offers that rang for 10 seconds at most."),
                            .optional("promptRate", anyNumber, "Of an agent: the share of these among the answered."),
                            .optional(
                                "onQueueSeconds", anyNumber, "Of an agent, whatever the queue: on queue, or at work."),
                            .optional("occupancy", anyNumber, "Of an agent: the share of that time with work in hand."),
                        ]))),
    ])

    private static let interaction: [Field] = [
        .required("state", .choice(conversationStates)),
        .optional(
            "endReason",
            .choice(["completed", "abandoned", "cancelled", "failed", "flowOut", "exhausted", "transferredOut"])),
        .optional("transferredTo", anyText, "The number outside to which whoever carries the call is to take it."),
        .required("mediaType", anyText), .required("direction", anyText), .required("queue", anyText),
        .optional("waitingSince", .time), .optional("position", count),
        .optional("ewt", wait, "From now on."),
        .optional("consult", .choice(["alerting", "talking", "held"]), "What somebody does whom the owner asks."),
        .optional(
            "participants",
            .list(
                .object([
                    .required("segment", anyText), .optional("agent", anyText, "Absent while a queue looks for one."),
                    .required("role", choice(of: SegmentRole.self)),
                    .required("state", .choice(["alerting", "connected"])),
                ])), "Beside the owner, there or asked."),
        .required("priority", .integer(Int64.min...Int64.max)),
        .required("segments", .list(segment)),
    ]

    private static let callback = Schema.object([
        .required("number", anyText), .optional("scheduledAt", .time, "When it enters the line, or did."),
        .optional("owner", anyText, "Who is waited for."),
        .optional("dialMode", choice(of: DialMode.self), "Who dials once an agent has accepted, as the queue has it."),
        .required(
            "attempts",
            .list(.object([.required("endedAt", .time), .required("outcome", choice(of: DialOutcome.self))]))),
    ])

    package static let conversation = Schema.object(
        [
            .required("id", anyText), .required("division", anyText), .required("createdAt", .time),
            .optional("endedAt", .time), .optional("owner", anyText), .optional("label", anyText),
            .optional("externalId", anyText),
            .optional("callback", callback, "Where the customer is called instead of waiting."),
            .required("skills", .list(.anything)), .required("customer", .anything), .required("attributes", .anything),
            .optional(
                "identification", .choice(Identification.names),
                "Whether it is known whose it is; degraded where nobody could tell in time."),
            .optional("customerId", anyText),
            .optional("degraded", .flag, "What is known of the customer came too late: it is routed as anybody's."),
            .optional("treatment", appliedTreatment),
            .optional("messageCount", count, "The number of its newest message; GET …/messages has them."),
            .optional("partOf", anyText, "The conversation to which this was added as a second medium."),
            .optional("addedInteractions", .list(anyText), "The ids of those in a second medium, the oldest first."),
            .required(
                "interactions", .list(.object([.required("id", anyText)] + interaction)),
                "Its own; where one conversation is read, the added ones too."),
        ] + interaction)

    package static let customerView = adding(
        [
            .required("id", anyText), .required("createdAt", .time), .required("facts", facts),
            .optional("lastTreatment", anyText, "What was applied last to an interaction of this customer."),
            .optional("merged", .list(anyText), "Who turned out to be the same: this document is of all of them."),
            .optional("mergedInto", anyText, "Who stands for this one too."),
        ], to: customer)

    private static let facts = Schema.object([
        .required("repeatContacts", count, "That have ended in the last seven days."),
        .required("abandonedContacts", count, "Of these, those in which the customer gave up."),
        .required("pendingInteractions", count, "That have not ended."),
    ])

    package static let journeyEventView = Schema.object([
        .required("type", anyText, "As customerStartEvent."), .required("time", .time),
        .optional("conversation", anyText), .required("attributes", .anything),
    ])

    /// What goes with an offer.
    static let offerContext = Schema.object([
        .required("id", anyText), .optional("name", anyText), .optional("segment", anyText), .optional("facts", facts),
        .optional("journey", .list(journeyEventView), "The last ten events, the newest first."),
        .optional("degraded", .flag, "Nobody could tell more in time."),
    ])

    package static let customerReport = Schema.object([
        .required("customer", customerView), .required("journey", .list(journeyEventView), "The newest first."),
        .required("isWhole", .flag, "False where there is more: GET …/journey and …/messages tell the rest."),
        .required("conversations", .list(conversation)), .required("transcripts", .list(transcript)),
        .required(
            "reasons", .list(.object([.required("conversation", anyText), .required("reason", anyText)])),
            "Why supervisors have intervened in them."),
        .required("eventTypes", .list(eventTypeView), "Why events of these types are kept, and for how long."),
        .required("accesses", .list(auditEntry), "Who has asked for any of this, the newest first: the last thousand."),
        .required("asOf", .time),
    ])

    package static let auditEntry = Schema.object([
        .required("time", .time), .required("who", anyText, "The subject of the token."),
        .required("what", anyText, "As customer.read."),
        .optional("customer", anyText, "Of those who were merged, the one whose data it was."),
        .required("node", anyText, "The node that was asked."),
        .optional("conversation", anyText), .optional("agent", anyText), .optional("reason", anyText),
        .optional("outcome", .choice(["asked", "done", "refused", "unknown"]), "An intervention is noted twice."),
        .optional("asked", audited), .optional("before", audited), .optional("after", audited),
    ])

    private static let audited = Schema.object([
        .optional("state", anyText, "Of an agent: onQueue, or else its presence."), .optional("queue", anyText),
        .optional("agent", anyText),
    ])

    /// One line of a batch's answer.
    private static func result(_ item: [Schema.Field] = []) -> Schema {
        .object(
            [.required("line", count, "From 1."), .required("status", .integer(200...599))] + item + [
                .optional("detail", anyText, "What was wrong with it."),
                .optional("errors", .list(.object([.required("pointer", anyText), .required("detail", anyText)]))),
            ])
    }

    package static let lineResult = result()

    static let resolvedCustomer = Schema.object([
        .required("match", .choice(["one", "none", "several"])), .optional("customer", customerView),
    ])

    package static let workItem = Schema.object([
        .required("id", anyText), .required("name", anyText), .required("division", anyText),
        .required("createdAt", .time), .optional("endedAt", .time), .optional("endReason", anyText),
        .required("routingState", .choice(WorkItemBody.states)), .optional("assignee", anyText, "Who has it."),
        .required("queue", anyText), .required("priority", .integer(Int64.min...Int64.max)),
        .required("skills", .list(.anything)), .required("attributes", .anything), .optional("externalTag", anyText),
        .required("segments", .list(segment)),
    ])

    package static let batchResult = result([.optional("item", workItem)])

    package static let waiting = Schema.object([
        .required("total", count), .required("asOf", .time),
        .required(
            "items",
            .list(
                .object([
                    .required("conversation", anyText), .required("position", count), .required("mediaType", anyText),
                    .required("priority", .integer(Int64.min...Int64.max)), .required("waitingSince", .time),
                    .required("waitSeconds", .number(0...Double.greatestFiniteMagnitude, step: nil)),
                ]))),
    ])

    package static let fairness = Schema.object([
        .required("ordering", choice(of: Ordering.self)), .required("secondsPerPriorityPoint", count),
        .required("lowestPriority", .integer(Int64.min...Int64.max)),
        .required("highestPriority", .integer(Int64.min...Int64.max)),
        .optional(
            "boundSeconds", count,
            "Between these priorities nothing is passed by what came more than so much later. Absent with ordering "
                + "priority, which has no bound."),
        .required("waiting", count),
        .required("considered", count, "The first of the line, whose priorities were looked at."),
        .required("asOf", .time),
    ])

    package static let cluster = Schema.object([
        .required("cluster", anyText), .required("answeredBy", anyText), .required("shards", count),
        .required("mapEpoch", count, "Rises with each change of who keeps what."),
        .optional(
            "registryLeader", anyText,
            "Who leads the registry, as far as is known here; a node without a copy of it names the one that it asks."),
        .optional("keyStoreLeader", anyText, "The same of the group that keeps the customers' keys."),
        .required(
            "nodes",
            .list(
                .object([
                    .required("id", anyText),
                    .required("state", .choice(["alive", "suspect", "dead", "left", "unseen"])),
                    .required("linked", .flag), .required("shardsLed", count), .optional("address", anyText),
                    .optional("zone", anyText), .optional("draining", .flag), .optional("replicas", count),
                    .optional("version", anyText), .optional("incarnation", anyText),
                    .optional("load", .number(0...1, step: nil)), .optional("since", .time),
                    .optional("uptimeSeconds", .number(0...Double.greatestFiniteMagnitude, step: nil)),
                ]))),
    ])

    package static let shards = Schema.object([
        .required("answeredBy", anyText), .required("asOf", .time), .required("nodesAnswered", .list(anyText)),
        .required(
            "items",
            .list(
                .object([
                    .required("shard", count), .optional("leader", anyText, "None: nobody leads it at the moment."),
                    .optional("term", count),
                    .optional("movingTo", .list(anyText), "The nodes that are to keep it, while it moves."),
                    .required(
                        "replicas",
                        .list(
                            .object([
                                .required("node", anyText),
                                .optional("role", .choice(["follower", "learner", "candidate", "leader"])),
                                .required("condition", .choice(["intact", "tailUncertain", "repairing", "unknown"])),
                                .optional("committed", count), .optional("applied", count), .optional("last", count),
                                .optional("lag", count, "Entries of the leader's log that it does not hold."),
                                .optional("snapshot", count),
                                .optional("bytes", count, "Of its newest snapshot and the records behind it."),
                                .optional("needsSnapshot", .flag),
                            ]))),
                ]))),
    ])

    package static let shardLeader = Schema.object([.required("shard", count), .required("leader", anyText)])

    private static let placementStep = Schema.object([
        .required("shard", count, "The number of shards itself stands for the meta group, the next for the key store."),
        .required("from", .list(anyText)), .required("to", .list(anyText), "The first should lead."),
        .required("state", .choice(["waiting", "running", "done", "cancelled", "overtaken"])),
        .optional("startedAt", .time),
        .optional("learningAt", .time, "New replicas began to be given the log; they have no vote yet."),
        .optional("exchangingAt", .time, "They had it, and the members began to be exchanged."),
        .optional("endedAt", .time, "The exchange was committed, or the step was given up."),
    ])

    package static let placementPlan = Schema.object([
        .required("asOf", .time), .required("moves", count), .required("steps", .list(placementStep)),
    ])

    private static let operationSummary = Schema.object([
        .required("id", anyText), .required("kind", .choice(["move", "rebalance", "drain", "replace"])),
        .required("state", .choice(["running", "done", "cancelled"])), .optional("node", anyText),
        .required("createdAt", .time),
        .optional("movedAt", .time, "When one of its steps began, got on or ended last."),
        .optional("endedAt", .time), .required("maxConcurrentMoves", count),
        .required("moves", count), .required("done", count), .required("running", count), .required("waiting", count),
        .required("cancelled", count), .required("overtaken", count),
    ])

    package static let operation = adding([.required("steps", .list(placementStep))], to: operationSummary)
    package static let erasure = Schema.object([
        .required("id", anyText), .required("kind", .choice(["erasure"])),
        .required(
            "state", .choice(["erasing", "purging", "awaitingBackup", "done"]),
            "Entities forget; then disks do; then the file of keys that goes with the backups, where there is one."),
        .required("customers", .list(anyText), "All who were merged."),
        .required("openConversations", count, "Those are waited for."), .required("createdAt", .time),
        .optional("endedAt", .time),
    ])
    package static let operations = Schema.object([
        .required("items", .list(operationSummary)), .required("asOf", .time),
    ])

    private static let joinToken: [Field] = [
        .required("id", anyText), .optional("node", anyText, "The only node that it is for."),
        .required("expiresAt", .time),
    ]

    static let newJoinToken = Schema.object(joinToken + [.required("token", anyText)])
    static let joinTokens = Schema.object([.required("items", .list(.object(joinToken))), .required("asOf", .time)])

    static let versionFloor = Schema.object([
        .required("floor", count), .required("highestPossible", count),
        .required(
            "nodes",
            .list(.object([.required("id", anyText), .required("oldest", count), .required("newest", count)]))),
    ])

    static let health = Schema.object([.required("status", anyText)])
}
