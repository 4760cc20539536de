/// A customer under a legal hold, or a record that such a hold covers.
public struct HeldCustomer: Decodable, Sendable {
    public let id: String
    /// Email addresses, phone numbers, handles and external ids.
    public let identifiers: [String]
}

/// One kind of the cluster's data, in the replicas of the node that responded.
public struct StoredData: Decodable, Sendable {
    /// `conversations`, `journeys`, `feed`, `customers` or `held`.
    public let kind: String
    public let count: Int?
    /// The conversations that the previewed period would delete now.
    public let dueCount: Int?
    /// An estimate, before compression.
    public let bytes: Int?
    /// Nil if the data does not expire.
    public let retentionDays: Int?
    /// The node's setting for the period.
    public let setting: String?
}

/// These calls need a token for all divisions. The lists of holds are complete, or the call throws.
extension TandemClient {
    private struct HeldConversation: Decodable {
        let id: String
    }

    private struct ProtectionTransfer: Decodable {
        let revision: Int
    }

    public func heldCustomers() async throws -> [HeldCustomer] { try await allPages(["legal-holds"]) }

    /// Returns the ids of the conversations and work items that are protected or held, and of their tasks.
    public func heldConversations() async throws -> [String] {
        let held: [HeldConversation] = try await allPages(["legal-holds", "conversations"])
        return held.map(\.id)
    }

    /// Exempts a conversation from retention, or ends that. Needs version floor 3.
    public func setProtection(_ isProtected: Bool, ofConversation id: String) async throws {
        let target = Self.target(["conversations", id, "protection"])
        let _: Empty = try Self.decode(try await send(isProtected ? "PUT" : "DELETE", target))
    }

    /// Keeps a conversation past its period for a policy, or ends that. Needs version floor 4.
    public func setRetention(_ isRetained: Bool, ofConversation id: String) async throws {
        let target = Self.target(["conversations", id, "retention"])
        let _: Empty = try Self.decode(try await send(isRetained ? "PUT" : "DELETE", target))
    }

    /// Returns the number to read before sending all protections, for ``confirmProtections(revision:)``.
    public func protectionRevision() async throws -> Int {
        let transfer: ProtectionTransfer = try await get(["legal-holds", "protections"])
        return transfer.revision
    }

    /// Lets retention begin in a cluster that waits for the applications' protections. Needs version floor 3.
    /// It is refused with 409 if a restore has added conversations since the revision.
    public func confirmProtections(revision: Int) async throws {
        let target = Self.target(["legal-holds", "confirm-protections"], query: ["revision": "\(revision)"])
        let _: Empty = try Self.decode(try await send("POST", target))
    }

    public func storage(previewingDays days: Int? = nil) async throws -> [StoredData] {
        try await items(["storage"], query: ["days": days.map { "\($0)" }])
    }

    private func allPages<Item: Decodable & Sendable>(_ path: [String]) async throws -> [Item] {
        var items: [Item] = []
        var cursor: String?
        repeat {
            let page: Page<Item> = try await get(path, query: ["cursor": cursor])
            items += page.items
            cursor = page.nextCursor
        } while cursor != nil
        return items
    }
}
