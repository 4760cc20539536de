package import JSONDocuments
import Routing

/// Receipts, and why something waits (routing-semantics 12).
extension Schema {
    private static let counts = Schema.map(.free(0...64), count, maximum: 1_000)
    private static let stage = Schema.choice(StageProgress.Stage.names)

    private static let candidate = Schema.object(
        "Candidate",
        [
            .required("agent", anyText), .required("idleSince", .time),
            .optional("score", count, "As a preferred agent."),
            .optional("proficiency", anyNumber, "The average over the skills asked."),
            .optional("assigned", count, "The interactions that the agent had, if any and if the queue spreads work."),
            .optional("load", anyNumber, "The share of capacity in use."),
        ])

    private static let crew = Schema.object(
        "CandidateCounts",
        [
            .required("total", count), .required("onQueue", count), .required("free", count, "With room for more."),
            .required("lacking", counts, "Of the free ones, by skill."),
            .required("excluded", count, "Free ones whom the interaction does not ask."),
            .required("inLaterRings", count, "Members of rings that were not open yet."),
        ])

    private static let beaten = Schema.object(
        "CompetingQueue",
        [
            .required("queue", anyText), .required("rank", anyNumber), .required("ordering", choice(of: Ordering.self)),
            .required("queueOrder", .integer(Int64.min...Int64.max), "Of that queue among the agent's."),
        ])

    /// The changes that a ticket has gone through while waiting.
    private static let course: [Field] = [
        .optional("firstSince", .time, "Since when it stands first in its line."),
        .optional("ringSince", .time, "When the ring opened."),
        .optional("droppedSkills", .list(anyText), "It came with them, and they are not asked any more."),
    ]

    private static let receipt = Schema.object(
        "Explanation",
        [
            .required("segment", anyText), .required("queue", anyText), .required("agent", anyText),
            .required("role", choice(of: SegmentRole.self)), .required("outcome", anyText, "The state of the segment."),
            .required("offeredAt", .time),
            .required(
                "soughtFor", choice(of: Receipt.Cause.self),
                "An agent was sought for the interaction, or work for an agent; an assignment was meant for this agent alone; taken: the agent picked it; forced: somebody gave it."
            ),
            .required("waitingSince", .time), .required("priority", .integer(Int64.min...Int64.max)),
            .optional(
                "rank", anyNumber, "Seconds waited with what priority adds; the priority where the queue orders by it."),
            .optional("nextRank", anyNumber, "Of the next in line, which it went before."),
            .optional(
                "beaten", .list(beaten),
                "The best that other queues had for this agent, who chose this one; of those that the reader sees."),
            .optional("position", count, "Those before it could not be given to this agent."),
            .optional("waiting", count), .required("stage", stage), .optional("ring", count),
            .optional(
                "preferredAgents",
                .list(.object("ScoredAgent", [.required("agent", anyText), .required("score", count)])),
                "Those it had aimed at by then, free or not."),
            .required("groups", .list(anyText), "Opened by rings and rules."),
            .required("skills", .list(.anything), "Asked at that moment."),
            .required("evaluation", choice(of: Evaluation.self)),
            .required("candidates", .list(candidate), "The chosen agent, then a few others who could have been."),
            .optional("agents", crew, "Whom the queue knew of, where it chose."),
            .required("queueVersion", count, "Of the queue's settings."), tableDecisions,
        ] + course)

    package static let explanations = Schema.object(
        "ExplanationList", [.required("items", .list(receipt)), .required("asOf", .time)])

    package static let explanation = Schema.object(
        "WaitExplanation",
        [
            .required("conversation", anyText), .required("state", .choice(conversationStates)),
            .required("queue", anyText), .required("asOf", .time), .optional("waitingSince", .time),
            .optional("position", count), .optional("waiting", count, "How many wait in the line."),
            .optional("stage", stage), .optional("stageSince", .time), .optional("ring", count),
            .optional("groups", .list(anyText)), .optional("skills", .list(.anything), "Asked now."),
            .optional(
                "agents", counts,
                "How many cannot take it, by reason, each counted once: \(WhyWaiting.Obstacle.allCases.map(\.rawValue).joined(separator: ", "))."
            ),
            .optional("lacking", counts, "Of the unskilled, by skill."),
            .optional("nextChangeAt", .time),
            .optional("nextChange", .list(choice(of: WhyWaiting.Change.self)), "What then becomes different."),
        ] + course)
}
