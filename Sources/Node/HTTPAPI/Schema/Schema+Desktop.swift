package import JSONDocuments

/// Response bodies of the routes that an agent desktop reads.
extension Schema {
    private static let waitingNow = Field.required("waiting", count, "Conversations that wait in the queue now.")
    private static let namesByID = Schema.map(.free(1...64), anyText, maximum: 10_000)

    package static let agentQueues = Schema.object(
        "AgentQueueList",
        [
            .required(
                "items",
                .list(
                    .object(
                        "AgentQueue",
                        [
                            .required("id", .identifier), .required("name", anyText),
                            .required("mediaTypes", .list(anyText)), waitingNow,
                        ])))
        ])

    package static let transferTargets = Schema.object(
        "TransferTargets",
        [
            .required(
                "queues",
                .list(
                    .object(
                        "TransferQueue",
                        [
                            .required("id", .identifier), .required("name", anyText), waitingNow,
                            .optional(
                                "agentsOnQueue", .count,
                                "Members on queue who could take it, without the owner. Absent if too many to count."
                            ),
                        ])),
                "The queues that take the conversation's media type, by name."),
            .required(
                "agents",
                .list(
                    .object(
                        "TransferAgent",
                        [
                            .required("id", .identifier), .required("name", anyText), .required("presence", anyText),
                            .required("onQueue", .flag, "A transfer needs an agent who is on queue."),
                            .required("routingStatus", routingStatus),
                            .required(
                                "canConsult", .flag, "The agent is on queue and has capacity for this conversation."),
                        ])), "Agents on queue first, then by name; never the caller or the conversation's owner."),
            .required("more", .flag, "More targets match than were returned: narrow the search."),
        ])

    package static let wrapUpChoices = Schema.object(
        "WrapUpChoices",
        [
            .required("items", .list(.object("WrapUpChoice", [.required("id", anyText), .required("name", anyText)]))),
            .optional("default", anyText, "The code that is set when after-contact work times out."),
        ])

    package static let customerMatches = Schema.object(
        "CustomerMatchList",
        [
            .required(
                "items",
                .list(
                    .object(
                        "CustomerMatch",
                        [
                            .required("id", anyText), .optional("name", anyText), .optional("segment", anyText),
                            .optional("emails", .list(anyText)), .optional("phones", .list(anyText)),
                        ])))
        ])

    package static let conversationNames = Schema.object(
        "ConversationNames", ["agents", "queues", "skills", "wrapUpCodes"].map { .required($0, namesByID) })

    package static let conversationJourney = adding(
        [.required("names", conversationNames, "The names of the agents, queues and codes in this page's attributes.")],
        to: archivePage(journeyEventView), as: "ConversationJourney")
}
