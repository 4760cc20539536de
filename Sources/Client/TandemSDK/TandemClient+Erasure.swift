public import Foundation

/// A system outside the cluster whose confirmation every erasure waits for.
public struct ErasureParticipant: Decodable, Sendable {
    public let id: String
    /// The erasures that the cluster has finished and this participant has not confirmed.
    public let unconfirmed: [String]
}

/// A customer whose erasure not all participants have confirmed.
public struct ErasedCustomer: Decodable, Sendable {
    public let id: String
    /// The email addresses, phone numbers, handles and external ids that the customer had, also in their other spellings.
    public let identifiers: [String]
    public let requestedAt: Date
}

/// An erasure that waits for a participant's confirmation.
public struct AwaitedErasure: Decodable, Sendable {
    public let id: String
    public let customers: [String]
    public let createdAt: Date
}

extension TandemClient {
    /// Starts to erase a customer. Follow its progress with ``operation(_:)``.
    /// - Parameter includesMerged: if false, it is refused with 409 when other records are merged with this one.
    @discardableResult
    public func eraseCustomer(_ id: String, includesMerged: Bool = true) async throws -> ClusterOperation {
        let target = Self.target(["customers", id], query: ["merged": includesMerged ? nil : "false"])
        return try Self.decode(try await send("DELETE", target))
    }

    /// Starts to erase an unmerged customer's profile and journey, and unlinks its conversations. Needs version floor 3.
    @discardableResult
    public func eraseCustomerKeepingConversations(_ id: String) async throws -> ClusterOperation {
        let target = Self.target(["customers", id], query: ["merged": "false", "conversations": "keep"])
        return try Self.decode(try await send("DELETE", target))
    }

    public func legalHold(onCustomer id: String) async throws -> LegalHold {
        try await get(["customers", id, "legal-hold"])
    }

    /// Whether a legal hold covers a conversation or work item. Protection does not count.
    public func hasLegalHold(onConversation id: String) async throws -> Bool {
        let hold: LegalHold = try await get(["conversations", id, "legal-hold"])
        return hold.active
    }

    public func erasureParticipants() async throws -> [ErasureParticipant] { try await items(["erasure-participants"]) }

    /// Registers a participant, or returns the existing registration.
    @discardableResult
    public func registerErasureParticipant(_ id: String) async throws -> ErasureParticipant {
        try await put(["erasure-participants", id], Empty())
    }

    /// Returns the customers of an erasure, or none if it no longer waits for the participant.
    public func customers(ofErasure erasure: String, awaiting participant: String) async throws -> [String] {
        try await self.erasure(erasure, awaiting: participant)?.customers ?? []
    }

    /// Returns nil if the erasure does not wait for the participant.
    public func erasure(_ id: String, awaiting participant: String) async throws -> AwaitedErasure? {
        try await ifPresent { try await $0.get(["erasure-participants", participant, "erasures", id]) }
    }

    /// Returns a page of the erased customers whose identifiers the cluster retains. Needs version floor 3.
    /// - Parameter ids: at most ``CustomerRecord/batchLimit`` customers, or nil for all.
    public func erasedCustomers(
        among ids: [String]? = nil, after cursor: String? = nil, as participant: String
    ) async throws -> Page<ErasedCustomer> {
        try await get(
            ["erasure-participants", participant, "customers"],
            query: ["ids": ids?.joined(separator: ","), "cursor": cursor])
    }

    /// Reports that a participant has erased its data. Safe to repeat.
    public func confirmErasure(_ erasure: String, as participant: String) async throws {
        try await post(["erasure-participants", participant, "confirm"], ["erasure": erasure], as: Empty.self)
    }

    public func removeErasureParticipant(_ id: String) async throws {
        try await delete(["erasure-participants", id], as: Empty.self)
    }

    @discardableResult
    public func placeLegalHold(onCustomer id: String, reason: String) async throws -> LegalHold {
        try await put(["customers", id, "legal-hold"], ["reason": reason])
    }

    public func releaseLegalHold(onCustomer id: String) async throws {
        try await delete(["customers", id, "legal-hold"], as: Empty.self)
    }
}
