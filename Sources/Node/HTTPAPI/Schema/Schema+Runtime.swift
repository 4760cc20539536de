internal import JSONDocuments
import Routing

/// The bodies of run-time requests.
extension Schema {
    static let presence = Schema.object(
        "PresenceInput",
        [
            .required("presence", .choice(Presence.allCases.map(\.description))),
            .required("onQueue", .flag, "True only with presence available."),
            .optional(
                "awayReason", .identifier,
                "Why the agent is neither available nor offline. It lasts until the next change of presence."),
        ])

    static let contact = Schema.object(
        "Contact",
        [
            .optional("email", .text(1...320)), .optional("phone", .text(1...64)), .optional("handle", .text(1...255)),
            .optional("externalId", .text(1...255)),
        ])

    private static let consent = Schema.object(
        "Consent",
        [
            .required("purpose", .identifier, "For example recording or marketing.sms."), .required("granted", .flag),
            .optional("time", .time, "When the customer gave or withdrew consent. Default: now."),
            .optional("source", .text(1...200), "Where the customer gave or withdrew consent."),
        ])

    /// A customer's profile. Each list holds all identifiers of its kind.
    static let customer = Schema.object(
        "CustomerInput",
        [
            .optional("name", .text(1...500)),
            .optional("segment", .identifier, "The segment's name, as used in rules."),
            .optional("attributes", attributes),
            .optional(
                "divisions", .list(.identifier, 0...CustomerProfile.divisionLimit, unique: ""),
                "The customer belongs to these besides the divisions of its conversations. Default: the creator's."),
            .optional(
                "consents", .list(consent, 0...Consent.limit, unique: "purpose"),
                "For each purpose, the entry with the latest time applies. Other purposes do not change."),
        ]
            + CustomerIdentifier.Kind.allCases.map { kind in
                .optional(CustomerBody.list(of: kind), .list(.text(1...CustomerIdentifier.longest), 0...12, unique: ""))
            })

    private static let event: [Schema.Field] = [
        .required(
            "type", .text(1...JourneyEvent.longestType),
            """
            For example customerStartEvent, or your own name. Erasure does not remove it, so include no \
            personal data.
            """),
        .optional("time", .time, "When the event happened. Default: now."),
        .optional("conversation", .text(1...300), "The id of the conversation in which it happened."),
        .optional("attributes", .map(.free(1...64), .text(0...200), maximum: JourneyEvent.attributeLimit)),
    ]

    static let journeyEvent = Schema.object("JourneyEventInput", event)
    static let customerEvent = Schema.object("JourneyEventLine", [.required("customer", .identifier)] + event)

    static let asked = Schema.list(
        .object(
            "SkillRequest",
            [
                .required("skill", .identifier), .optional("minimumProficiency", proficiency),
                .optional("maximumProficiency", proficiency),
                .optional("supplementary", .flag, standard: false, "A cascade may drop this skill."),
            ]), 0...50, unique: "skill")
    static let attributes = Schema.map(
        .free(1...64), .text(0...4_096), maximum: NewConversation.attributeLimit)

    private static let customerUnverified = Field.optional(
        "customerUnverified", .flag, "True if the person has only claimed the identifiers in customer, as in a form.")
    private static let customerBasis = Field.optional(
        "customerBasis", IdentityBasis.schema,
        "How the person is known. Default: callerNumber for a call or callback without an externalId, "
            + "contactedAddress if outbound, and otherwise integration.")

    static let newConversation = Schema.object(
        "ConversationInput",
        [
            .required("mediaType", mediaType),
            .optional(
                "direction", .choice(["inbound", "outbound"]), standard: "inbound",
                "outbound: an agent started it on behalf of the queue, and is connected at once."),
            .optional(
                "agent", .identifier, "The agent who started an outbound conversation. An agent's token implies it."),
            .optional(
                "automated", .flag, standard: false,
                "With the direction outbound: a program such as a dialer has contacted the customer. "
                    + "The conversation waits in its queue, and can have a lease and a threadKey."),
            .optional(
                "threadKey", .text(1...255),
                """
                The thread's id in the source system, for chat, message, email and social. A later request \
                returns the same conversation with status 200, until the queue's threadingHours after its end.
                """),
            .optional("lease", newLease, "Starts it in self-service. The queue is then only the fallback."),
            customerUnverified, customerBasis,
        ] + newInteraction)

    static let secondMedium = Schema.object(
        "InteractionInput",
        [
            .required("mediaType", .choice(MediaType.routed.filter { $0 != .workitem }.map(\.description))),
            .optional("queue", .identifier, "The queue on whose behalf it is added. Default: the conversation's."),
        ])

    static let newCallback = Schema.object(
        "CallbackInput",
        [
            CallbackRoutes.number, CallbackRoutes.scheduledAt, CallbackRoutes.timeZone,
            .optional("owner", .identifier, "The agent for whom the callback waits, even while that agent is absent."),
            .optional(
                "ownerWaitHours", .number(0...168, step: nil), standard: 168,
                "After this time, any agent of the queue can call."),
            customerUnverified, customerBasis,
        ] + newInteraction)

    static let newInteraction: [Field] =
        [
            .optional("queue", .identifier, "Set this or serviceLine. The line organization-hours takes both."),
            .optional(
                "serviceLine", .identifier,
                "Selects the queue, and adds the line's skills, language and priority. Refused while it is closed."),
            .optional(
                "menuKeys", .text(1...MenuOption.levelLimit),
                "The keys that the caller pressed in the service line's menu, such as 21."),
            .optional("skills", asked),
            .optional("priority", priority, standard: 0),
            .optional("customer", contact),
            .optional("attributes", attributes),
            .optional(
                "externalId", .text(1...255),
                "The conversation's id in the source system. A repeat returns the first conversation."),
        ] + routingRequest

    private static let routingAgeOffset = Field.optional(
        "routingAgeOffset", .number(-2_592_000...2_592_000, step: nil),
        "Seconds added to its age for ranking. The reported wait does not change.")

    /// The routing that a creation and a transfer from self-service can both choose, besides skills and priority.
    static let routingRequest: [Field] = [
        .optional("language", .identifier, "An additional required skill, of kind language."),
        .optional(
            "excludedAgents", .list(.identifier, 0...NewConversation.allExcludedLimit, unique: ""),
            "Agents who never get an offer. More than 100 need version floor 3."),
        routingAgeOffset,
        .optional(
            "preferredAgents",
            .list(
                .object(
                    "PreferredAgent",
                    [
                        .required("agent", .identifier), .optional("score", .integer(0...100), standard: 100),
                    ]), 0...TargetedAgents.preferredLimit, unique: "agent"),
            "Agents who get offers first, according to the queue's `preferred` stage."),
        .optional(
            "routing",
            .object(
                "RoutingTargets",
                [
                    .optional(
                        "direct", .identifier,
                        "The agent for whom it waits first, who need not be a member of the queue."),
                    .optional(
                        "lastAgent", .identifier,
                        "The customer's previous agent, for the queue's `lastAgent` stage."),
                    .optional(
                        "subscriber", .identifier,
                        """
                        A member who gets the first offer. If this agent declines or misses it, the \
                        conversation is parked with them.
                        """
                    ),
                ])),
        .optional("label", .identifier, "A utilization label, which counts in addition to the media type."),
        .optional(
            "contactClass", .identifier,
            "The kind of request, such as refund, by which predictive routing scores agents. Needs version floor 3."),
    ]

    static let conversationChange = Schema.object("ConversationChange", changes)
    static let callbackChange = Schema.object(
        "CallbackChange",
        [CallbackRoutes.number, CallbackRoutes.scheduledAt, CallbackRoutes.timeZone] + changes)

    private static let changes: [Field] = [
        .optional("priority", priority), .optional("skills", asked, "Replaces all skills."),
        .optional("queue", .identifier, "Moves the conversation to this queue, retaining its age."),
        routingAgeOffset,
        .optional("attributes", attributes, "Replaces all attributes."),
    ]

    static let transfer = Schema.object(
        "TransferInput",
        [
            .optional("queue", .identifier, "Set this or agent."),
            .optional(
                "agent", .identifier,
                "Must be on queue. The conversation waits a minute for this agent, then goes to the queue's backup."),
            .optional(
                "keepAge", .flag, standard: false, "With queue: ranks the conversation there by its total wait."),
            .optional("priority", priority), .optional("skills", asked, "Replaces all skills."),
            .optional(
                "external", .text(1...64),
                """
                For a call: an external number within the queue's callback.allowedNumbers. Excludes the other \
                fields, and ends the conversation in the cluster.
                """
            ),
        ])

    static let assignment = Schema.object(
        "AssignmentInput",
        [
            .required("agent", .identifier, "Must be on queue, unless force is set."),
            .optional("force", .flag, standard: false, "Connects at once, regardless of the agent's other work."),
        ])

    static let taking = Schema.object(
        "TakeInput",
        [
            .optional("agent", .identifier, "The agent who takes it. An agent's token implies it.")
        ])

    static let participation = Schema.object(
        "ParticipantInput",
        [
            .optional("agent", .identifier, "Default: the caller, who joins at once."),
            .optional(
                "role", .choice(["conference", "monitor", "coach"]), standard: "conference",
                "Supervisors can monitor (no party hears them) or coach (only the agent hears them)."),
        ])

    static let consult = Schema.object(
        "ConsultInput",
        [
            .optional("queue", .identifier, "Set this or agent."),
            .optional("agent", .identifier, "Must be on queue and have remaining capacity."),
            .optional("priority", priority), .optional("skills", asked, "Used instead of the conversation's skills."),
        ])

    static let wrapUp = Schema.object(
        "WrapUpInput",
        [
            .required("code", .text(1...64), "One of the segment's wrapUpCodes."), .optional("notes", .text(0...4_096)),
        ])

    /// Calls that take no body also take an empty object.
    static let noFields = Schema.object("EmptyInput", [])
}
