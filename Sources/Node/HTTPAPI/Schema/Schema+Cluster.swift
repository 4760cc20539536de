package import JSONDocuments

/// Response bodies of the routes that operate the cluster.
extension Schema {
    package static let cluster = Schema.object(
        "Cluster",
        [
            .required("cluster", anyText), .required("answeredBy", anyText), .required("shards", count),
            .required("mapEpoch", count, "Rises with each change of who keeps what."),
            .optional(
                "registryLeader", anyText,
                "Who leads the registry, as far as is known here; a node without a copy of it names the one that it asks."
            ),
            .optional("keyStoreLeader", anyText, "The same of the group that keeps the customers' keys."),
            .optional("timeZoneRelease", anyText, "The IANA time zone data of the responding node, as 2026f."),
            .required(
                "nodes",
                .list(
                    .object(
                        "ClusterNode",
                        [
                            .required("id", anyText),
                            .required("state", .choice(["alive", "suspect", "dead", "left", "unseen"])),
                            .required("linked", .flag), .required("shardsLed", count), .optional("address", anyText),
                            .optional("zone", anyText), .optional("draining", .flag), .optional("replicas", count),
                            .optional("version", anyText), .optional("incarnation", anyText),
                            .optional("load", .number(0...1, step: nil)), .optional("since", .time),
                            .optional("uptimeSeconds", .number(0...Double.greatestFiniteMagnitude, step: nil)),
                        ]))),
        ])

    package static let shards = Schema.object(
        "ShardList",
        [
            .required("answeredBy", anyText), .required("asOf", .time), .required("nodesAnswered", .list(anyText)),
            .required(
                "items",
                .list(
                    .object(
                        "Shard",
                        [
                            .required("shard", count),
                            .optional("leader", anyText, "None: nobody leads it at the moment."),
                            .optional("term", count),
                            .optional("movingTo", .list(anyText), "The nodes that are to keep it, while it moves."),
                            .required(
                                "replicas",
                                .list(
                                    .object(
                                        "ShardReplica",
                                        [
                                            .required("node", anyText),
                                            .optional("role", .choice(["follower", "learner", "candidate", "leader"])),
                                            .required(
                                                "condition",
                                                .choice(["intact", "tailUncertain", "repairing", "unknown"])),
                                            .optional("committed", count), .optional("applied", count),
                                            .optional("last", count),
                                            .optional(
                                                "lag", count, "Entries of the leader's log that it does not hold."),
                                            .optional("snapshot", count),
                                            .optional(
                                                "bytes", count, "Of its newest snapshot and the records behind it."),
                                            .optional("needsSnapshot", .flag),
                                        ]))),
                        ]))),
        ])

    package static let shardLeader = Schema.object(
        "ShardLeader", [.required("shard", count), .required("leader", anyText)])

    private static let placementStep = Schema.object(
        "PlacementStep",
        [
            .required(
                "shard", count, "The number of shards itself stands for the meta group, the next for the key store."),
            .required("from", .list(anyText)), .required("to", .list(anyText), "The first should lead."),
            .required("state", .choice(["waiting", "running", "done", "cancelled", "overtaken"])),
            .optional("startedAt", .time),
            .optional("learningAt", .time, "New replicas began to be given the log; they have no vote yet."),
            .optional("exchangingAt", .time, "They had it, and the members began to be exchanged."),
            .optional("endedAt", .time, "The exchange was committed, or the step was given up."),
        ])

    package static let placementPlan = Schema.object(
        "PlacementPlan",
        [
            .required("asOf", .time), .required("moves", count), .required("steps", .list(placementStep)),
        ])

    private static let operationSummary = Schema.object(
        "OperationSummary",
        [
            .required("id", anyText), .required("kind", .choice(["move", "rebalance", "drain", "replace"])),
            .required("state", .choice(["running", "done", "cancelled"])), .optional("node", anyText),
            .required("createdAt", .time),
            .optional("movedAt", .time, "When one of its steps began, got on or ended last."),
            .optional("endedAt", .time), .required("maxConcurrentMoves", count),
            .required("moves", count), .required("done", count), .required("running", count),
            .required("waiting", count),
            .required("cancelled", count), .required("overtaken", count),
        ])

    package static let operation = adding(
        [.required("steps", .list(placementStep))], to: operationSummary, as: "Operation")
    package static let erasure = Schema.object(
        "Erasure",
        [
            .required("id", anyText), .required("kind", .choice(["erasure"])),
            .required(
                "state", .choice(["erasing", "purging", "awaitingApplications", "awaitingBackup", "done"]),
                "In order: entities, disks, registered participants, and the backups' key file if there is one."),
            .optional(
                "awaiting", .list(anyText),
                "The participants that have yet to confirm. Empty while the nodes purge the identifiers that they retained for them."
            ),
            .required("customers", .list(anyText), "All who were merged."),
            .required("openConversations", count, "Those are waited for."), .required("createdAt", .time),
            .optional("endedAt", .time),
        ])
    package static let operations = Schema.object(
        "OperationList",
        [
            .required("items", .list(operationSummary)), .required("asOf", .time),
        ])

    private static let joinToken: [Field] = [
        .required("id", anyText), .optional("node", anyText, "The only node that it is for."),
        .required("expiresAt", .time),
    ]

    static let newJoinToken = Schema.object("CreatedJoinToken", joinToken + [.required("token", anyText)])
    static let joinTokens = Schema.object(
        "JoinTokenList", [.required("items", .list(.object("JoinToken", joinToken))), .required("asOf", .time)])

    static let versionFloor = Schema.object(
        "VersionFloor",
        [
            .required("floor", count), .required("highestPossible", count),
            .required(
                "nodes",
                .list(
                    .object(
                        "NodeFormatRange",
                        [.required("id", anyText), .required("oldest", count), .required("newest", count)]))),
        ])

    static let health = Schema.object("Health", [.required("status", anyText)])
}
