package import JSONDocuments

/// Response bodies of the routes that operate the cluster.
extension Schema {
    package static let cluster = Schema.object(
        "Cluster",
        [
            .required("cluster", anyText), .required("answeredBy", anyText), .required("shards", count),
            .required("mapEpoch", count, "Increases with each change in the placement of replicas."),
            .optional(
                "registryLeader", anyText,
                "The registry's last known leader. A node without a replica reports the node that it queries."
            ),
            .optional("keyStoreLeader", anyText, "The same for the key store, which holds the customers' keys."),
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
                            .optional("leader", anyText, "Absent while the shard has no leader."),
                            .optional("term", count),
                            .optional("movingTo", .list(anyText), "The target nodes, while the shard moves."),
                            .optional("groups", .list(placementGroup), "The placement groups on the shard."),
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
                                                "lag", count,
                                                "The number of the leader's log entries that this replica lacks."),
                                            .optional("snapshot", count),
                                            .optional(
                                                "bytes", count,
                                                "The size of the newest snapshot and the log records after it."),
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
                "shard", count, "With N shards, N is the meta group and N + 1 is the key store."),
            .required("from", .list(anyText)),
            .required("to", .list(anyText), "The first node is the preferred leader."),
            .required("state", .choice(["waiting", "running", "done", "cancelled", "overtaken"])),
            .optional("startedAt", .time),
            .optional("learningAt", .time, "When the new replicas started to receive the log as non-voting learners."),
            .optional("exchangingAt", .time, "When the learners had caught up and the membership change started."),
            .optional("endedAt", .time, "When the membership change was committed, or the step was abandoned."),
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
            .optional("movedAt", .time, "When a step last started, advanced or ended."),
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
            .required("customers", .list(anyText), "The customer and all records merged with it."),
            .required("openConversations", count, "The erasure waits for these conversations to end."),
            .required("createdAt", .time),
            .optional("endedAt", .time),
        ])
    package static let operations = Schema.object(
        "OperationList",
        [
            .required("items", .list(operationSummary)), .required("asOf", .time),
        ])

    private static let joinToken: [Field] = [
        .required("id", anyText), .optional("node", anyText, "The only node that may use the token."),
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

    private static let placementGroup = Schema.object(
        "PlacementGroup", [.required("division", anyText), .required("queues", count), .required("agents", count)])
}
