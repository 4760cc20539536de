package import JSONDocuments
import Routing
import RuleDocuments

/// The bodies of responses.
extension Schema {
    static let fieldProblem = Schema.object(
        "FieldProblem", [.required("pointer", anyText), .required("detail", anyText)])

    package static let problem = Schema.object(
        "Problem",
        [
            .required("type", anyText), .required("title", anyText), .required("status", .integer(400...599)),
            .required("detail", anyText), .required("traceId", .text(32...32)),
            .optional("typeUri", anyText, "The type as an absolute URI."), .optional("errors", .list(fieldProblem)),
        ])

    package static let skillView = viewed("Skill", SkillDocument.json.input())
    private static let warnings = Field.optional(
        "warnings",
        .list(
            .object(
                "ConfigurationWarning",
                [
                    .required("code", choice(of: ConfigurationWarning.Code.self)), .required("pointer", anyText),
                    .required("detail", anyText),
                ])), "In the answer to a write: what is allowed, but cannot mean what it says.")
    package static let queueView = adding([.required("id", .identifier), warnings], to: queue, as: "Queue")
    package static let serviceLineView = adding(
        [.required("id", .identifier), warnings], to: ServiceLine.json.input(), as: "ServiceLine")

    static let inHand = Schema.object(
        "AssignedWork",
        [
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
        ], to: agent, as: "AgentSummary")

    static let routingStatus = Schema.choice(RoutingStatus.allCases.map(\.rawValue))

    package static let liveAgentView = adding(
        [
            .required("presence", anyText), .required("onQueue", .flag), .optional("idleSince", .time),
            .required("routingStatus", routingStatus),
            .required("inHand", .list(inHand)),
        ], to: agentView, as: "Agent")

    package static let memberPage = adding(
        [warnings], to: page(adding([.required("agent", .identifier)], to: membership, as: "QueueMember")),
        as: "QueueMemberPage")

    package static let offer = Schema.object(
        "Offer",
        [
            .required("offerId", anyText), .required("conversation", anyText), .required("queue", anyText),
            .required("mediaType", anyText), .required("role", choice(of: SegmentRole.self)),
            .required("alertUntil", .time), .optional("customer", offerContext),
            .optional("workItem", offeredWorkItem, "Absent if the item could not be read within two seconds."),
            .optional("agentMessage", .text(0...500), "What the customer's treatment says to the agent."),
            .optional("subscribed", .flag, "True if declining or missing the offer parks it with this agent."),
            .optional("degraded", .flag, "The customer lookup or a decision table failed, so defaults applied."),
            tableDecisions,
        ])

    static let accepted = Schema.object(
        "AcceptedOffer",
        [
            .required("offerId", anyText), .required("conversation", anyText), .required("segment", anyText),
        ])

    package static let segment = Schema.object(
        "Segment",
        [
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
        "new", "scheduled", "waiting", "alerting", "dialing", "connected", "held", "parked", "ended", "selfService",
    ]

    private static let wait = Schema.object(
        "WaitEstimate",
        [
            .required("seconds", anyNumber), .required("low", anyNumber, "One of ten waits less than this."),
            .required("high", anyNumber, "One of ten waits longer."),
        ])

    package static let expectedWait = Schema.object(
        "QueueWaitEstimate",
        [
            .optional("ewt", wait, "Absent where nobody can tell."),
            .optional(
                "accuracy",
                .object(
                    "WaitEstimateAccuracy",
                    [
                        .required("waits", count),
                        .required("insideShare", anyNumber, "Of these, within the range that was told."),
                        .required("meanAbsoluteErrorSeconds", anyNumber),
                    ]),
                "How good such words of this queue and medium have been; absent before the first such wait has ended."),
            .required("asOf", .time),
        ])

    static let statisticsRow = Schema.object(
        "StatisticsRow",
        [
            .optional("queue", anyText), .optional("media", anyText), .optional("agent", anyText),
            .optional("skill", anyText, "* is what comes beyond 64 skills and media in a half-hour."),
            .optional(
                "waiting", count, "Now, whatever the times asked for; only of queues as a whole."),
            .optional("wrapUpCode", anyText, "* as for skills."),
            .optional("serviceLine", anyText, "* as for skills."),
            .optional(
                "turnedAway", count, "Of a service line: the contacts refused while it was closed."),
        ]
            + StatisticsBody.counts.map { .optional($0.name, count, "Absent where it is not counted.") }
            + StatisticsBody.seconds.map { .optional($0.name, anyNumber) }
            + [
                .optional("abandonRate", anyNumber), .optional("serviceLevel", anyNumber),
                .optional(
                    "acceptedPromptly", count, "Of an agent: offers that rang for 10 seconds at most."),
                .optional(
                    "promptRate", anyNumber, "Of an agent: the share of these among the answered."),
                .optional(
                    "onQueueSeconds", anyNumber,
                    "Of an agent, whatever the queue: on queue, or at work."),
                .optional(
                    "occupancy", anyNumber, "Of an agent: the share of that time with work in hand."),
            ])

    package static let statistics = Schema.object(
        "Statistics",
        [
            .required("asOf", .time), .required("from", .time), .required("to", .time),
            .required("items", .list(statisticsRow)),
        ])

    private static let interaction: [Field] = [
        .required("state", .choice(conversationStates)),
        .optional(
            "endReason",
            .choice([
                "completed", "abandoned", "cancelled", "failed", "flowOut", "exhausted", "transferredOut", "expired",
            ])),
        .optional("transferredTo", anyText, "The number outside to which whoever carries the call is to take it."),
        .required("mediaType", anyText), .required("direction", anyText), .required("queue", anyText),
        .optional("waitingSince", .time), .optional("position", count),
        .optional("ewt", wait, "From now on."),
        .optional("consult", .choice(["alerting", "talking", "held"]), "What somebody does whom the owner asks."),
        .optional(
            "participants",
            .list(
                .object(
                    "Participant",
                    [
                        .required("segment", anyText),
                        .optional("agent", anyText, "Absent while a queue looks for one."),
                        .required("role", choice(of: SegmentRole.self)),
                        .required("state", .choice(["alerting", "connected"])),
                    ])), "Beside the owner, there or asked."),
        .required("priority", .integer(Int64.min...Int64.max)),
        .required("segments", .list(segment)),
    ]

    private static let callback = Schema.object(
        "Callback",
        [
            .required("number", anyText), .optional("scheduledAt", .time, "When it enters the line, or did."),
            .optional("owner", anyText, "Who is waited for."),
            .optional(
                "dialMode", choice(of: DialMode.self), "Who dials once an agent has accepted, as the queue has it."),
            .required(
                "attempts",
                .list(
                    .object(
                        "CallbackAttempt",
                        [.required("endedAt", .time), .required("outcome", choice(of: DialOutcome.self))]))),
        ])

    package static let conversation = Schema.object(
        "Conversation",
        [
            .required("id", anyText), .required("division", anyText), .required("createdAt", .time),
            .optional("endedAt", .time), .optional("owner", anyText), .optional("label", anyText),
            .optional("externalId", anyText), .optional("name", anyText, "The name of a work item."),
            .optional("callback", callback, "Where the customer is called instead of waiting."),
            .required("skills", .list(.anything)), .required("customer", .anything), .required("attributes", .anything),
            .optional(
                "identification", .choice(Identification.names),
                "Whether it is known whose it is; degraded where nobody could tell in time."),
            .optional("customerId", anyText),
            .optional("customerUnverified", .flag, "True if the person has only claimed to be this customer."),
            .optional(
                "customerWarnings", ContactBody.warningsSchema,
                "The members of customer that were not understood, and so identify no customer."),
            .optional("degraded", .flag, "The customer lookup or a decision table failed, so defaults applied."),
            .optional("treatment", appliedTreatment),
            .optional("lease", lease, "Present if the interaction started in self-service."),
            .optional("messageCount", count, "The number of its newest message; GET …/messages has them."),
            .optional("partOf", anyText, "The conversation to which this was added as a second medium."),
            .optional("addedInteractions", .list(anyText), "The ids of those in a second medium, the oldest first."),
            .required(
                "interactions", .list(.object("Interaction", [.required("id", anyText)] + interaction)),
                "Its own; where one conversation is read, the added ones too."),
        ] + interaction)

    package static let customerView = adding(
        [
            .required("id", anyText), .required("createdAt", .time), .required("facts", facts),
            .optional("lastTreatment", anyText, "What was applied last to an interaction of this customer."),
            .optional("merged", .list(anyText), "Who turned out to be the same: this document is of all of them."),
            .optional("mergedInto", anyText, "Who stands for this one too."),
        ], to: customer, as: "Customer")

    private static let facts = Schema.object(
        "CustomerFacts",
        [
            .required("repeatContacts", count, "That have ended in the last seven days."),
            .required("abandonedContacts", count, "Of these, those in which the customer gave up."),
            .required("pendingInteractions", count, "That have not ended."),
        ])

    package static let journeyEventView = Schema.object(
        "JourneyEvent",
        [
            .required("type", anyText, "As customerStartEvent."), .required("time", .time),
            .optional("conversation", anyText), .required("attributes", .anything),
        ])

    /// The customer context of an offer.
    static let offerContext = Schema.object(
        "OfferCustomer",
        [
            .required("id", anyText), .optional("name", anyText), .optional("segment", anyText),
            .optional("facts", facts),
            .optional("journey", .list(journeyEventView), "The last ten events, the newest first."),
            .optional("degraded", .flag, "Nobody could tell more in time."),
        ])

    package static let customerReport = Schema.object(
        "CustomerReport",
        [
            .required("customer", customerView), .required("journey", .list(journeyEventView), "The newest first."),
            .required("isWhole", .flag, "False where there is more: GET …/journey and …/messages tell the rest."),
            .optional("omitsUnverified", .flag, "True if unverified conversations or site visits were left out."),
            .required("conversations", .list(conversation)), .required("transcripts", .list(transcript)),
            .required("workItems", .list(workItem)),
            .required(
                "reasons",
                .list(
                    .object("InterventionReason", [.required("conversation", anyText), .required("reason", anyText)])),
                "Why supervisors have intervened in them."),
            .required("eventTypes", .list(eventTypeView), "Why events of these types are kept, and for how long."),
            .required(
                "accesses", .list(auditEntry), "Who has asked for any of this, the newest first: the last thousand."),
            .required("asOf", .time),
        ])

    package static let auditEntry = Schema.object(
        "AuditEntry",
        [
            .required("time", .time), .required("who", anyText, "The subject of the token."),
            .required("what", anyText, "As customer.read."),
            .optional("customer", anyText, "Of those who were merged, the one whose data it was."),
            .required("node", anyText, "The node that was asked."),
            .optional("conversation", anyText), .optional("agent", anyText), .optional("reason", anyText),
            .optional("outcome", .choice(["asked", "done", "refused", "unknown"]), "An intervention is noted twice."),
            .optional("asked", audited), .optional("before", audited), .optional("after", audited),
            .optional("address", anyText, "The IP address from which a change was requested."),
            .optional("request", anyText, "The method and path that made a change."),
            .optional("change", AuditedChangeBody.schema),
        ])

    private static let audited = Schema.object(
        "AuditedState",
        [
            .optional("state", anyText, "Of an agent: onQueue, or else its presence."), .optional("queue", anyText),
            .optional("agent", anyText),
        ])

    /// One line of a batch's response.
    static func result(_ name: String, _ item: [Schema.Field] = []) -> Schema {
        .object(
            name,
            [.required("line", count, "From 1."), .required("status", .integer(200...599))] + item + [
                .optional("detail", anyText, "What was wrong with it."),
                .optional("errors", .list(fieldProblem)),
            ])
    }

    package static let lineResult = result("LineResult")

    static let resolvedCustomer = Schema.object(
        "ResolvedCustomer",
        [
            .required("match", .choice(["one", "none", "several"])), .optional("customer", customerView),
        ])

    package static let waiting = Schema.object(
        "WaitingList",
        [
            .required("total", count), .required("asOf", .time),
            .required(
                "items",
                .list(
                    .object(
                        "WaitingConversation",
                        [
                            .required("conversation", anyText), .required("position", count),
                            .required("mediaType", anyText),
                            .required("priority", .integer(Int64.min...Int64.max)), .required("waitingSince", .time),
                            .required("waitSeconds", .number(0...Double.greatestFiniteMagnitude, step: nil)),
                        ]))),
        ])

    package static let fairness = Schema.object(
        "QueueFairness",
        [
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
}
