import Database
import Foundation
import TandemSDK

/// Erases a conversation that ``InputsInFlight`` has marked, and the customer record that it created.
///
/// The person may have returned, and a stalled request can link a new conversation to that record at any time. So the
/// record is erased without its conversations, and the marked one through a placeholder that nothing else can join.
struct LateErasure: Sendable {
    private struct Mark: Decodable {
        let erasedAt: Date
    }

    static let name = "erasure.late"
    private static let pauses: ClosedRange<TimeInterval> = 2...60
    /// ``ErasureConsumer`` has normally removed the mark by then, but that of an earlier release does not.
    private static let recheckDelay: TimeInterval = 300
    /// A customer with more conversations or journey events counts as in use.
    private static let listLimit = 200

    let services: Services

    private var cluster: TandemClient { services.erasureClient }
    private var sources: [any WaitingData] { services.personalData.compactMap { $0 as? any WaitingData } }

    var job: JobKind { JobKind(Self.name, .atLeastOnce(attempts: .max), ownSlots: 4, timeLimit: 120, run: run) }

    @Sendable private func run(_ job: Job) async throws -> JobKind.Outcome {
        guard let mark = try await mark(of: job.key),
            let conversation = try await cluster.conversationIfPresent(job.key), !conversation.isErased
        else { return try await leave(job.key) }
        guard try await !isContinued(job.key, mark) else {
            return try await leave(job.key, because: "The customer has continued it since the erasure.")
        }
        guard try await !services.complianceClient.hasLegalHold(onConversation: job.key) else {
            return try await leave(job.key, because: "It is held.")
        }
        guard let id = conversation.customerId else { return try await isolate(conversation) }
        guard let (owner, version) = try await cluster.ifPresent({ try await $0.customerRecord(id) }) else {
            return wait(for: conversation)
        }
        if owner.externalIds == [Self.placeholder(for: job.key)] {
            return conversation.endedAt == nil ? wait(for: conversation) : try await erase(id)
        }
        guard try await isRecreated(owner, by: job.key, mark) else { return try await leave(job.key) }
        guard conversation.endedAt != nil else { return wait(for: conversation) }
        guard try await ErasedIdentifiers(services).areRetained else {
            services.failures.report(
                "an erasure waits for version floor 3", Problem.conflict("The cluster cannot undo a link yet."),
                ["conversation": "\(conversation.id)"])
            return wait(for: conversation)
        }
        guard let all = try await conversations(ofUnused: owner) else { return try await isolate(conversation) }
        if let open = all.first(where: { $0.endedAt == nil }) { return wait(for: open) }
        if try await detach(owner, version: version, with: all) {
            try await InputsInFlight(services).willErase(recreated: id)
            try await services.complianceClient.eraseCustomerKeepingConversations(id)
        }
        return wait(for: conversation)
    }

    private static func placeholder(for conversation: String) -> String { "erased-\(conversation)" }

    private func mark(of conversation: String) async throws -> Mark? {
        try await services.database.query(
            """
            SELECT erased_at FROM routed_inputs JOIN erasure_digests USING (digest)
            WHERE conversation = \(conversation) AND received_at <= erased_at ORDER BY erased_at DESC LIMIT 1
            """
        ).first?.decode(Mark.self)
    }

    private func isContinued(_ conversation: String, _ mark: Mark) async throws -> Bool {
        for source in sources where try await source.hasInput(for: conversation, after: mark.erasedAt) { return true }
        return false
    }

    /// Whether the customer has the sender's address and is newer than the erasure. Otherwise it is another person.
    private func isRecreated(_ customer: Customer, by conversation: String, _ mark: Mark) async throws -> Bool {
        let own = ErasureDigests(services: services).digests(of: customer.allIdentifiers)
        // The row is read after the customer, because another job stores the id and then removes the addresses.
        let rows = try await services.database.query(
            """
            SELECT FROM routed_inputs WHERE conversation = \(conversation)
                AND (customer = \(customer.id) OR digest IN (\(sql: own)))
            """)
        return !rows.isEmpty && customer.createdAt >= mark.erasedAt
    }

    /// Returns the record's conversations, or nil if it has any data besides that of late input.
    private func conversations(ofUnused customer: Customer) async throws -> [Conversation]? {
        guard customer.name == nil, customer.segment == nil, (customer.attributes ?? [:]).isEmpty,
            (customer.consents ?? []).isEmpty, (customer.merged ?? []).count <= 1
        else { return nil }
        let page = try await cluster.conversations(customer: customer.id, limit: Self.listLimit)
        let journey = try await cluster.journey(ofCustomer: customer.id, limit: Self.listLimit)
        guard page.nextCursor == nil, journey.nextCursor == nil,
            journey.items.allSatisfy({ $0.conversation != nil || $0.type == "contactUpdateEvent" })
        else { return nil }
        let own = page.items.filter { $0.customerId == customer.id }
        for conversation in own {
            guard let mark = try await mark(of: conversation.id), try await !isContinued(conversation.id, mark) else {
                return nil
            }
        }
        for source in sources {
            guard let linked = source.customers(after: String(customer.id.dropLast()), limit: Self.listLimit) else {
                continue
            }
            let rows = try await services.database.query(
                "SELECT FROM (\(sql: linked)) AS linked WHERE customer = \(customer.id)")
            guard rows.isEmpty else { return nil }
        }
        return own
    }

    /// Takes the record's addresses and its merge away. Returns false, with the addresses back, if it came into use.
    private func detach(_ customer: Customer, version: String?, with late: [Conversation]) async throws -> Bool {
        let id = customer.id
        try await assign(late.map(\.id), to: id)
        _ = try await cluster.changeCustomer(id, Self.identifiers(of: nil), ifMatch: version)
        let current = try await cluster.customerRecord(id).customer
        guard try await conversations(ofUnused: current)?.allSatisfy({ $0.endedAt != nil }) == true else {
            if !customer.allIdentifiers.isEmpty {
                _ = try await cluster.changeCustomer(id, Self.identifiers(of: customer))
            }
            return false
        }
        if let primary = current.mergedInto { _ = try await cluster.unmergeCustomer(id, from: primary) }
        if let other = current.merged?.first { _ = try await cluster.unmergeCustomer(other, from: id) }
        return true
    }

    private static func identifiers(of customer: Customer?) -> CustomerFields {
        var fields = CustomerFields(emails: customer?.emails ?? [])
        fields.phones = customer?.phones ?? []
        fields.handles = customer?.handles ?? []
        fields.externalIds = customer?.externalIds ?? []
        return fields
    }

    /// Moves an ended conversation to a placeholder, which keeps its thread from reopening it. The next run erases that.
    private func isolate(_ conversation: Conversation) async throws -> JobKind.Outcome {
        guard conversation.endedAt != nil else { return wait(for: conversation) }
        if conversation.customerId != nil { _ = try await cluster.unlinkCustomer(fromConversation: conversation.id) }
        var fields = CustomerFields(name: "Erased customer")
        fields.externalIds = [Self.placeholder(for: conversation.id)]
        let placeholder = try await cluster.createCustomer(fields, key: Self.placeholder(for: conversation.id))
        try await assign([conversation.id], to: placeholder.id)
        _ = try await cluster.linkCustomer(placeholder.id, toConversation: conversation.id)
        return .again(at: services.now)
    }

    private func assign(_ conversations: [String], to customer: String) async throws {
        try await services.database.query(
            "UPDATE routed_inputs SET customer = \(customer) WHERE conversation = ANY(\(conversations))")
    }

    private func erase(_ customer: String) async throws -> JobKind.Outcome {
        for data in services.personalData { await data.willErase(customer: customer) }
        try await services.complianceClient.eraseCustomer(customer, includesMerged: false)
        return .again(at: services.now + Self.recheckDelay)
    }

    private func wait(for conversation: Conversation) -> JobKind.Outcome {
        let pause = services.now.timeIntervalSince(conversation.createdAt) / 100
        return .again(at: services.now + min(max(pause, Self.pauses.lowerBound), Self.pauses.upperBound))
    }

    private func leave(_ conversation: String, because reason: String? = nil) async throws -> JobKind.Outcome {
        if let reason {
            services.failures.logger.warning(
                "a conversation keeps input from before an erasure",
                metadata: ["conversation": "\(conversation)", "reason": "\(reason)"])
        }
        try await InputsInFlight(services).remove([conversation], in: services.database)
        return .done
    }
}

extension Customer {
    fileprivate var allIdentifiers: [String] { [emails, phones, handles, externalIds].flatMap { $0 ?? [] } }
}
