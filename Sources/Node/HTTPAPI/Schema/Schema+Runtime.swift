internal import JSONDocuments
import Routing

/// The bodies of run-time requests.
extension Schema {
    static let presence = Schema.object(
        "PresenceInput",
        [
            .required("presence", .choice(Presence.allCases.map(\.description))),
            .required("onQueue", .flag, "True only with presence available."),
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
            .required("purpose", .identifier, "As recording, or marketing.sms."), .required("granted", .flag),
            .optional("time", .time, "When the customer said so; now, if it is not said."),
            .optional("source", .text(1...200), "Where the customer said so."),
        ])

    /// A customer's profile. Each list holds all identifiers of its kind.
    static let customer = Schema.object(
        "CustomerInput",
        [
            .optional("name", .text(1...500)), .optional("segment", .identifier, "As rules name it."),
            .optional("attributes", attributes),
            .optional(
                "divisions", .list(.identifier, 0...CustomerProfile.divisionLimit, unique: ""),
                "The customer belongs to these besides the divisions of its conversations. Default: the creator's."),
            .optional(
                "consents", .list(consent, 0...Consent.limit, unique: "purpose"),
                "The last word about each purpose counts, by its time; purposes that are not named stay."),
        ]
            + CustomerIdentifier.Kind.allCases.map { kind in
                .optional(CustomerBody.list(of: kind), .list(.text(1...CustomerIdentifier.longest), 0...12, unique: ""))
            })

    private static let event: [Schema.Field] = [
        .required(
            "type", .text(1...JourneyEvent.longestType),
            "As customerStartEvent, or a name of your own. It outlasts an erasure: nothing personal belongs here."),
        .optional("time", .time, "When it happened; now, if it is not said."),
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
                .optional("supplementary", .flag, standard: false, "A cascade may give it up."),
            ]), 0...50, unique: "skill")
    static let attributes = Schema.map(
        .free(1...64), .text(0...4_096), maximum: NewConversation.attributeLimit)

    private static let customerUnverified = Field.optional(
        "customerUnverified", .flag, "True if the person has only claimed the identifiers in customer, as in a form.")

    static let newConversation = Schema.object(
        "ConversationInput",
        [
            .required("mediaType", mediaType),
            .optional(
                "direction", .choice(["inbound", "outbound"]), standard: "inbound",
                "Outbound: an agent has begun it, on behalf of the queue, and has it at once."),
            .optional(
                "agent", .identifier, "Who has begun an outbound conversation; an agent's own token says it too."),
            .optional(
                "automated", .flag, standard: false,
                "With the direction outbound: a program such as a dialer has contacted the customer. "
                    + "The conversation waits in its queue, and can have a lease and a threadKey."),
            .optional(
                "threadKey", .text(1...255),
                "The customer's thread, for its source: of chat, message, email or social. What is written there later "
                    + "belongs to the same conversation, for the queue's threadingHours after its end: 200."),
            .optional("lease", newLease, "Starts it in self-service. The queue is then only the fallback."),
            customerUnverified,
        ] + newInteraction)

    static let secondMedium = Schema.object(
        "InteractionInput",
        [
            .required("mediaType", .choice(MediaType.routed.filter { $0 != .workitem }.map(\.description))),
            .optional("queue", .identifier, "On whose behalf; the conversation's own, if it is not said."),
        ])

    static let newCallback = Schema.object(
        "CallbackInput",
        [
            CallbackRoutes.number, CallbackRoutes.scheduledAt, CallbackRoutes.timeZone,
            .optional("owner", .identifier, "The agent who is to call, and is waited for, there or not."),
            .optional("ownerWaitHours", .number(0...168, step: nil), standard: 168, "Then anybody of the queue calls."),
            customerUnverified,
        ] + newInteraction)

    static let newInteraction: [Field] = [
        .optional("queue", .identifier, "This, or a service line."),
        .optional(
            "serviceLine", .identifier,
            "Says the queue, and adds its skills, language and priority; refused while closed."),
        .optional(
            "menuKeys", .text(1...MenuOption.levelLimit),
            "What the caller has chosen in the service line's menu, as 21."),
        .optional("skills", asked),
        .optional("language", .identifier, "A skill of kind language that is asked for too."),
        .optional("priority", priority, standard: 0),
        .optional(
            "excludedAgents", .list(.identifier, 0...NewConversation.excludedLimit, unique: ""), "Who is never asked."),
        .optional("customer", contact),
        .optional("attributes", attributes),
        .optional(
            "externalId", .text(1...255),
            "Names the conversation for its source: a second one is answered with the first."),
        .optional(
            "preferredAgents",
            .list(
                .object(
                    "PreferredAgent",
                    [
                        .required("agent", .identifier), .optional("score", .integer(0...100), standard: 100),
                    ]), 0...TargetedAgents.preferredLimit, unique: "agent"),
            "Asked before others, as the queue's stage `preferred` says."),
        .optional(
            "routing",
            .object(
                "RoutingTargets",
                [
                    .optional("direct", .identifier, "The agent for whom it waits first; member of the queue or not."),
                    .optional(
                        "lastAgent", .identifier,
                        "Whom the customer talked with last, for the queue's stage `lastAgent`."),
                    .optional(
                        "subscriber", .identifier,
                        "A member who is asked first. If this agent declines or misses the offer, it is parked with them."
                    ),
                ])),
        .optional("label", .identifier, "Counts in utilization beside the medium."),
    ]

    static let conversationChange = Schema.object("ConversationChange", changes)
    static let callbackChange = Schema.object(
        "CallbackChange",
        [CallbackRoutes.number, CallbackRoutes.scheduledAt, CallbackRoutes.timeZone] + changes)

    private static let changes: [Field] = [
        .optional("priority", priority), .optional("skills", asked, "All of them, in place of those before."),
        .optional("queue", .identifier, "It waits there from now on, at its age."),
        .optional(
            "routingAgeOffset", .number(-2_592_000...2_592_000, step: nil),
            "Seconds by which its rank counts it older than it is. The reported wait does not change."),
        .optional("attributes", attributes, "All of them, in place of those before."),
    ]

    static let transfer = Schema.object(
        "TransferInput",
        [
            .optional("queue", .identifier, "This, or an agent."),
            .optional("agent", .identifier, "Asked for a minute before the queue's backup is; on queue."),
            .optional(
                "keepAge", .flag, standard: false, "With a queue: it stands there where it would after its whole wait."),
            .optional("priority", priority), .optional("skills", asked, "In place of those before."),
            .optional(
                "external", .text(1...64),
                "For a call: a number outside, among the queue's callback.allowedNumbers. Nothing else is said then; here it ends."
            ),
        ])

    static let assignment = Schema.object(
        "AssignmentInput",
        [
            .required("agent", .identifier, "On queue, unless it is forced."),
            .optional("force", .flag, standard: false, "Connected at once, whatever the agent has in hand."),
        ])

    static let taking = Schema.object(
        "TakeInput",
        [
            .optional("agent", .identifier, "Who takes it; an agent's own token says it too.")
        ])

    static let participation = Schema.object(
        "ParticipantInput",
        [
            .optional("agent", .identifier, "Absent: who asks, who is there at once."),
            .optional(
                "role", .choice(["conference", "monitor", "coach"]), standard: "conference",
                "Supervisors may monitor, heard by nobody, and coach, heard by the agent only."),
        ])

    static let consult = Schema.object(
        "ConsultInput",
        [
            .optional("queue", .identifier, "This, or an agent."),
            .optional("agent", .identifier, "On queue, with room for one more."),
            .optional("priority", priority), .optional("skills", asked, "In place of those of the conversation."),
        ])

    static let wrapUp = Schema.object(
        "WrapUpInput",
        [
            .required("code", .text(1...64), "One of the segment's wrapUpCodes."), .optional("notes", .text(0...4_096)),
        ])

    /// Calls that take no body also take an empty object.
    static let noFields = Schema.object("EmptyInput", [])
}
