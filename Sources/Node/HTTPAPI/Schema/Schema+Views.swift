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
                ])), "In the response to a write: settings that are valid but cannot have their intended effect.")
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
            .required("routingStatus", routingStatus), .optional("awayReason", anyText),
            .required("inHand", .list(inHand)), .optional("pauses", .list(queuePause)),
        ], to: agentView, as: "Agent")

    static let queuePause = Schema.object(
        "QueuePause",
        [
            .required("name", .text(1...128)),
            .required(
                "queues",
                .list(.identifier, 0...QueuePause.queueLimit, unique: nil), "They offer the agent no work."),
        ])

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
            .optional("agentMessage", .text(0...500), "The treatment's message to the agent."),
            .optional("followUp", .flag, "True if the conversation returns from a snooze or was reopened."),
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
            .optional("wrapUpCodes", .list(anyText), "The allowed codes, while a code can be set."),
        ])

    static let conversationStates = [
        "new", "scheduled", "waiting", "alerting", "dialing", "connected", "held", "parked", "ended", "selfService",
        "snoozed",
    ]

    private static let wait = Schema.object(
        "WaitEstimate",
        [
            .required("seconds", anyNumber), .required("low", anyNumber, "The 10th percentile of the wait."),
            .required("high", anyNumber, "The 90th percentile of the wait."),
        ])

    package static let expectedWait = Schema.object(
        "QueueWaitEstimate",
        [
            .optional("ewt", wait, "Absent if no estimate is possible."),
            .optional(
                "accuracy",
                .object(
                    "WaitEstimateAccuracy",
                    [
                        .required("waits", count),
                        .required("insideShare", anyNumber, "The share of these waits within the estimated range."),
                        .required("meanAbsoluteErrorSeconds", anyNumber),
                    ]),
                "The accuracy of past estimates for this queue and medium. Absent until an estimated wait has ended."),
            .required("asOf", .time),
        ])

    static let statisticsRow = Schema.object(
        "StatisticsRow",
        [
            .optional("queue", anyText), .optional("media", anyText), .optional("agent", anyText),
            .optional(
                "skill", anyText, "* groups everything beyond 64 combinations of skill and medium in a half-hour."),
            .optional(
                "waiting", count, "The current count, regardless of the period. Only for whole queues."),
            .optional("wrapUpCode", anyText, "* groups the excess, as for skill."),
            .optional("serviceLine", anyText, "* groups the excess, as for skill."),
            .optional(
                "turnedAway", count, "For a service line: the contacts refused while it was closed."),
        ]
            + StatisticsBody.counts.map { .optional($0.name, count, "Absent if this grouping does not count it.") }
            + StatisticsBody.seconds.map { .optional($0.name, anyNumber) }
            + [
                .optional("abandonRate", anyNumber), .optional("serviceLevel", anyNumber),
                .optional(
                    "acceptedPromptly", count, "For an agent: offers accepted within 10 seconds."),
                .optional(
                    "promptRate", anyNumber, "For an agent: acceptedPromptly as a share of the answered offers."),
                .optional(
                    "onQueueSeconds", anyNumber,
                    "For an agent, across all queues: the time on queue or working."),
                .optional(
                    "occupancy", anyNumber, "For an agent: the share of onQueueSeconds with assigned work."),
            ])

    package static let statistics = Schema.object(
        "Statistics",
        [
            .required("asOf", .time), .required("from", .time), .required("to", .time),
            .required("items", .list(statisticsRow)), .optional("nextCursor", .identifier),
        ])

    private static let interaction: [Field] = [
        .required("state", .choice(conversationStates)),
        .optional(
            "endReason",
            .choice([
                "completed", "abandoned", "cancelled", "failed", "flowOut", "exhausted", "transferredOut", "expired",
            ])),
        .optional(
            "transferredTo", anyText, "The external number to which the telephony system must transfer the call."),
        .required("mediaType", anyText), .required("direction", anyText), .required("queue", anyText),
        .optional("waitingSince", .time), .optional("position", count),
        .optional("ewt", wait, "The estimated remaining wait."),
        .optional("consult", .choice(["alerting", "talking", "held"]), "The state of the consulted agent."),
        .optional(
            "participants",
            .list(
                .object(
                    "Participant",
                    [
                        .required("segment", anyText),
                        .optional("agent", anyText, "Absent while a queue looks for an agent."),
                        .required("role", choice(of: SegmentRole.self)),
                        .required("state", .choice(["alerting", "connected"])),
                    ])), "Connected and invited participants, other than the owner."),
        .required("priority", .integer(Int64.min...Int64.max)),
        .required("segments", .list(segment)),
    ]

    private static let callback = Schema.object(
        "Callback",
        [
            .required("number", anyText),
            .optional("scheduledAt", .time, "When the callback enters or entered the waiting list."),
            .optional("owner", anyText, "The agent for whom the callback waits."),
            .optional(
                "dialMode", choice(of: DialMode.self), "The queue's setting for who dials after an agent accepts."),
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
            .optional("contactClass", anyText),
            .optional("preferredAgents", .list(.anything), "Each `agent` and `score`, until an agent has served it."),
            .optional("excludedAgents", .list(anyText)),
            .optional("routing", .anything, "The agents `direct`, `lastAgent` and `subscriber`, if it has any."),
            .optional("routingAgeOffset", .number(-1e9...1e9, step: nil), "Seconds added to its age for ranking."),
            .optional("externalId", anyText), .optional("name", anyText, "The name of a work item."),
            .optional("callback", callback, "Present if the customer is called back instead of waiting."),
            .optional("followUp", followUp, "The latest snooze or reopening by the centre, also after its return."),
            .required("skills", .list(.anything)), .required("customer", .anything), .required("attributes", .anything),
            .optional(
                "identification", .choice(Identification.names),
                "Whether the customer is identified; degraded if the lookup did not finish in time."),
            .optional("erasedAt", .time, "Present if it was erased at version floor 3 or later."),
            .optional("customerId", anyText),
            .optional("customerUnverified", .flag, "True if the person has only claimed to be this customer."),
            .optional("customerBasis", IdentityBasis.schema, "How the person is known to be this customer."),
            .optional("customerProved", .flag, "True if the basis is a proof. Only then tell stored data."),
            .optional(
                "customerWarnings", ContactBody.warningsSchema,
                "Identifiers that were not understood, and ambiguous numbers of this request."),
            .optional("degraded", .flag, "The customer lookup or a decision table failed, so defaults applied."),
            .optional("treatment", appliedTreatment),
            .optional("lease", lease, "Present if the interaction started in self-service."),
            .optional("ticket", count, "The number of its latest entry into a queue. A transfer or move raises it."),
            .optional("redactionCount", count, "When it rises, read the messages again."),
            .optional("messageCount", count, "The number of the newest message. GET …/messages lists them."),
            .optional("partOf", anyText, "The conversation to which this was added as a second medium."),
            .optional(
                "addedInteractions", .list(anyText), "The ids of the interactions in a second medium, oldest first."),
            .required(
                "interactions", .list(.object("Interaction", [.required("id", anyText)] + interaction)),
                "The conversation's own interaction. Reading a single conversation also returns the added ones."),
        ] + interaction)

    package static let customerView = adding(
        [
            .required("id", anyText), .required("createdAt", .time), .required("facts", facts),
            .optional("lastTreatment", anyText, "The treatment last applied to an interaction of this customer."),
            .optional("merged", .list(anyText), "The records merged into this one. This document combines their data."),
            .optional("mergedInto", anyText, "The primary customer into which this one is merged."),
            .optional("customerWarnings", ContactBody.warningsSchema, "Ambiguous phone numbers."),
        ], to: customer, as: "Customer")

    private static let facts = Schema.object(
        "CustomerFacts",
        [
            .required("repeatContacts", count, "Contacts that ended in the last seven days."),
            .required("abandonedContacts", count, "The repeatContacts that the customer abandoned."),
            .required("pendingInteractions", count, "Interactions that have not ended."),
        ])

    package static let journeyEventView = Schema.object(
        "JourneyEvent",
        [
            .required("type", anyText, "For example customerStartEvent."), .required("time", .time),
            .optional("conversation", anyText), .required("attributes", .anything),
        ])

    /// The customer context of an offer.
    static let offerContext = Schema.object(
        "OfferCustomer",
        [
            .required("id", anyText), .optional("name", anyText), .optional("segment", anyText),
            .optional("facts", facts),
            .optional("journey", .list(journeyEventView), "The last ten events, newest first."),
            .optional("degraded", .flag, "True if the lookup did not finish in time."),
        ])

    package static let customerReport = Schema.object(
        "CustomerReport",
        [
            .required("customer", customerView), .required("journey", .list(journeyEventView), "Newest first."),
            .required("isWhole", .flag, "False if truncated or damaged. GET …/journey and …/messages return the rest."),
            UnreadableItems.gapsField,
            .optional("omitsUnverified", .flag, "True if unverified conversations or site visits were left out."),
            .required("conversations", .list(conversation)), .required("transcripts", .list(transcript)),
            .required("workItems", .list(workItem)),
            .required(
                "reasons",
                .list(
                    .object("InterventionReason", [.required("conversation", anyText), .required("reason", anyText)])),
                "The reasons for supervisors' interventions."),
            .required("eventTypes", .list(eventTypeView), "The purpose and retention period of each event type."),
            .required(
                "accesses", .list(auditEntry), "The last 1,000 accesses to this data, newest first."),
            .required("asOf", .time),
        ])

    package static let auditEntry = Schema.object(
        "AuditEntry",
        [
            .required("time", .time), .required("who", anyText, "The subject of the token."),
            .required("what", anyText, "For example customer.read."),
            .optional("customer", anyText, "Among merged customers, the one whose data was accessed."),
            .required("node", anyText, "The node that received the request."),
            .optional("conversation", anyText), .optional("agent", anyText), .optional("reason", anyText),
            .optional(
                "outcome", .choice(["asked", "done", "refused", "unknown"]),
                "An intervention has two entries: its request and its outcome."),
            .optional("asked", audited), .optional("before", audited), .optional("after", audited),
            .optional("address", anyText, "The IP address from which a change was requested."),
            .optional("request", anyText, "The method and path that made a change."),
            .optional("change", AuditedChangeBody.schema),
        ])

    private static let audited = Schema.object(
        "AuditedState",
        [
            .optional("state", anyText, "For an agent: onQueue, or else the presence."), .optional("queue", anyText),
            .optional("agent", anyText),
        ])

    /// One line of a batch's response.
    static func result(_ name: String, _ item: [Schema.Field] = []) -> Schema {
        .object(
            name,
            [.required("line", count, "From 1."), .required("status", .integer(200...599))] + item + [
                .optional("detail", anyText, "The cause of an error."),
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
                """
                Within these priorities, an interaction is never overtaken by one that arrived more than this \
                much later. Absent with ordering priority, which has no bound.
                """),
            .required("waiting", count),
            .required(
                "considered", count,
                "The number of interactions, from the start of the list, whose priorities were examined."),
            .required("asOf", .time),
        ])
}
