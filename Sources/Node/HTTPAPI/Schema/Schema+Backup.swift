package import JSONDocuments

/// The bodies of backups.
extension Schema {
    /// Holds the largest conversation in base64url, and still fits a frame when decoded.
    static let backupBytes = 5 << 20
    private static let content = Schema.text(0...backupBytes, "^[A-Za-z0-9_-]*$")
    private static let storageFormat = Schema.integer(23...Int64(UInt32.max))
    private static let recordFields: [Field] = [
        .required(
            "kind",
            .choice([
                "document", "ruleData", "customer", "journey", "conversation", "transcript", "workItem",
                "workItemHistory", "redaction", "audit", "gap",
            ])),
        .required("id", .text(1...512)),
        .optional("customer", .text(1...64), "The customer whose key encrypts the content, or whose journey it is."),
        .optional(
            "conversation", .text(1...64), "Replaces customer for a conversation without one, which has its own key."),
        .required("content", content, "The cluster's internal encoding, in base64url."),
        .optional("format", storageFormat, "The storage format of the content; 23 if absent."),
    ]

    /// A page of a backup. It names its cluster, because another cluster's keys are useless for it.
    static func backup(_ name: String, _ item: Schema, _ more: Field...) -> Schema {
        .object(
            name,
            [
                .required(
                    "cluster", .text(0...64),
                    "Changes when a cluster is founded or loses its key store. Empty before the first configuration."
                ),
                .required("format", storageFormat, "The storage format that a cluster needs to restore the items."),
                .required("items", .list(item)), .optional("nextCursor", .text(1...1_000)), .required("asOf", .time),
            ] + more)
    }

    /// Identifies one complete read of the keys.
    static let lastErasure = Schema.integer(0...Int64.max)

    package static let backupRecord = Schema.object("BackupRecord", recordFields)
    /// A record together with its keys, which a backup stores separately.
    package static let restoredRecord = Schema.object(
        "RestoredRecord",
        recordFields + [
            .optional(
                "keys", content,
                "The keys of the record's customer or conversation. A record without keys counts as erased.")
        ])
    package static let backupKeys = Schema.object(
        "BackupKeys",
        [
            .optional("customer", .text(1...64)),
            .optional("conversation", .text(1...64), "Replaces customer for a conversation without one."),
            .required("keys", content),
        ])
}
