import AppCore
import Database
import Foundation
import TandemSDK

/// The tasks and callbacks that visitors' flows have created, and their erasure with the visitor.
///
/// The cluster erases only by customer, and the visitor has merely claimed to be one. So each is moved to a placeholder,
/// which is then erased.
struct VisitorWork: Sendable {
    private static let jobName = "engagement.erase-work"
    private static let stepPause: TimeInterval = 1
    private static let longPause: TimeInterval = 60
    /// A customer record this close in age to the callback was created for its number.
    private static let creationGap: TimeInterval = 10

    private let services: Services
    private let records: VisitorRecords

    init(_ services: Services) {
        self.services = services
        records = VisitorRecords(services)
    }

    private var cluster: TandemClient { records.officer }

    /// Erases the work instead if its visitor was erased while the flow created it.
    func add(_ conversation: String, of visitor: String) async throws {
        try await services.database.transaction { transaction in
            let present = try await transaction.query("SELECT FROM web_visitors WHERE id = \(visitor) FOR KEY SHARE")
            guard !present.isEmpty else { return try await scheduleErasure(of: [conversation], in: transaction) }
            try await transaction.query(
                "INSERT INTO web_flow_work VALUES (\(conversation), \(visitor)) ON CONFLICT DO NOTHING")
        }
    }

    func remove(of visitors: [String], erasing: Bool, in transaction: Transaction) async throws {
        let ids: [String] = try await transaction.query(
            "DELETE FROM web_flow_work WHERE visitor = ANY(\(visitors)) RETURNING conversation"
        ).map { try $0.get("conversation") }
        if erasing, !ids.isEmpty { try await scheduleErasure(of: ids, in: transaction) }
    }

    private func scheduleErasure(of conversations: [String], in transaction: Transaction) async throws {
        try await services.jobs.schedule(Self.jobName, keys: conversations, at: services.now, in: transaction)
    }

    /// Each run takes one step, so that a crash loses none.
    var eraseJob: JobKind {
        JobKind(Self.jobName, .atLeastOnce(attempts: 1_000), ownSlots: 4) { job in
            guard let work = try await cluster.conversationIfPresent(job.key), !work.isErased else { return .done }
            return try await step(work).map { .again(at: services.now + $0) } ?? .done
        }
    }

    /// Returns the pause before the next step; nil after the last.
    private func step(_ work: Conversation) async throws -> TimeInterval? {
        let placeholder = "erased-\(work.id)"
        var owner: Customer?
        if let id = work.customerId {
            owner = try await cluster.ifPresent { try await $0.customerRecord(id).customer }
            // The customer is being erased.
            guard let owner else { return Self.longPause }
            // Once an agent has confirmed the link, the work is the customer's.
            guard owner.externalIds == [placeholder] || work.customerUnverified == true else { return nil }
        }
        if try await cluster.hasLegalHold(onConversation: work.id) { return 86_400 }
        if let owner, owner.externalIds == [placeholder] {
            guard try await records.hasRoomForErasure() else { return Self.longPause }
            try await records.count(cluster.eraseCustomer(owner.id, includesMerged: false))
            return nil
        }
        guard work.endedAt != nil else { return try await cancel(work) }
        if let owner, try await isOnlyFor(work, owner) {
            guard try await records.hasRoomForErasure() else { return Self.longPause }
            try await records.count(cluster.eraseCustomerKeepingConversations(owner.id))
        } else if owner != nil {
            _ = try await cluster.unlinkCustomer(fromConversation: work.id)
        } else {
            var fields = CustomerFields(name: "Erased visitor")
            fields.externalIds = [placeholder]
            let id = try await cluster.createCustomer(fields, key: placeholder).id
            try await cluster.linkCustomer(id, toConversation: work.id)
        }
        return Self.stepPause
    }

    /// Work that an agent has is left to end by itself.
    private func cancel(_ work: Conversation) async throws -> TimeInterval {
        guard work.owner == nil else { return Self.longPause }
        if work.callback != nil {
            try await cluster.cancelCallback(work.id)
        } else {
            _ = try await cluster.perform(.cancel, onWorkItem: work.id)
        }
        return Self.stepPause
    }

    /// Whether the cluster has created the record for the callback's number, and nothing else has used it since.
    private func isOnlyFor(_ work: Conversation, _ customer: Customer) async throws -> Bool {
        let lists = [customer.merged, customer.emails, customer.handles, customer.externalIds]
        guard work.callback != nil, abs(customer.createdAt.timeIntervalSince(work.createdAt)) < Self.creationGap,
            customer.name == nil, customer.segment == nil, customer.mergedInto == nil,
            (customer.attributes ?? [:]).isEmpty, (customer.consents ?? []).isEmpty,
            lists.allSatisfy({ ($0 ?? []).isEmpty })
        else { return false }
        let page = try await cluster.conversations(customer: customer.id, limit: 2)
        return page.nextCursor == nil && page.items.allSatisfy { $0.id == work.id }
    }
}
