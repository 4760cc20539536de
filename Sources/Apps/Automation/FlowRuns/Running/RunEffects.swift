import AppCore
import FlowEngine
import Flows
import Foundation
import JSONDocuments
import TandemSDK

/// A run's commands to the cluster. Each is safe to repeat.
struct RunEffects {

    /// The subject that holds the leases. Running flows and their idempotency keys depend on it, so it never changes.
    static let holder = "apps:flows"

    /// The newest view of the conversation.
    var conversation: Conversation
    /// In a phase, its ``RunPhase/number(in:)``.
    let lease: Int
    let phase: RunPhase?
    let cluster: TandemClient
    let services: Services

    /// Returns a client with which the cluster keeps a flow within its division, whatever the flow computes.
    static func client(_ services: Services, division: String?) -> TandemClient {
        services.cluster.client(
            for: Principal(
                id: holder, name: "flows", clusterRoles: [.integration], divisions: [division ?? "*"], permissions: []))
    }

    init(_ services: Services, conversation: Conversation, lease: Int, phase: RunPhase? = nil) {
        self.conversation = conversation
        self.lease = lease
        self.phase = phase
        cluster = Self.client(services, division: nil)
        self.services = services
    }

    /// Nil if the conversation was reopened since.
    var leaseState: String? { conversation.lease?.number == lease ? conversation.lease?.state : nil }

    /// Whether the run may still serve the customer.
    var isActive: Bool {
        guard let phase else { return leaseState == "active" }
        return RunPhase(of: conversation) == phase && phase.number(in: conversation) == lease
    }

    /// Returns the message with the condition on which the cluster accepts it.
    func fenced(_ given: NewMessage) -> NewMessage {
        var message = given
        if phase == nil { message.lease = lease } else { message.ticket = abs(lease) }
        if phase == .afterAgent { message.afterEnd = true }
        return message
    }

    /// Returns the flow's variables `customer` and `conversation`.
    func context() async throws -> JSONValue {
        let customer = try await linkedProfile()
        let attributes = try await attributesForFlow(services)
        let own: JSONValue = [
            "id": .text(conversation.id), "mediaType": .text(conversation.mediaType),
            "attributes": JSONValue(texts: attributes), "queue": .text(conversation.queue),
        ]
        return ["conversation": own, "customer": customer]
    }

    mutating func refresh() async throws { conversation = try await cluster.conversation(conversation.id) }

    /// Returns the message's number.
    func say(_ text: String, choices: [String], cards: [Card]? = nil, key: String) async throws -> Int {
        var message = fenced(NewMessage(text, from: phase == nil ? nil : "system"))
        message.cards = cards
        if !choices.isEmpty { message.quickReplies = choices.map { QuickReply($0, payload: $0) } }
        return try await cluster.postMessage(message, in: conversation.id, key: key).number
    }

    mutating func renew(seconds: TimeInterval) async throws {
        conversation = try await cluster.renewLease(lease, of: conversation.id, seconds: Int(seconds))
    }

    /// An ended conversation keeps its attributes.
    mutating func set(_ changed: [String: String]) async throws {
        guard phase != .afterAgent else { return }
        let attributes = conversation.attributes.merging(changed) { $1 }
        conversation =
            phase == nil
            ? try await cluster.renewLease(lease, of: conversation.id, attributes: attributes)
            : try await cluster.changeConversation(conversation.id, ConversationChange(attributes: attributes))
    }

    /// The cluster refuses this once an agent is connected.
    mutating func abandon() async throws { conversation = try await cluster.abandonConversation(conversation.id) }

    /// Takes a waiting conversation out of its queue, which counts no abandon. The cluster refuses this once an agent
    /// is connected.
    mutating func cancel(key: String) async throws {
        conversation = try await cluster.endConversation(conversation.id, lease: lease, key: key)
    }

    mutating func end() async throws { conversation = try await cluster.endConversation(conversation.id, lease: lease) }

    mutating func transfer(_ body: JSONValue, by client: TandemClient) async throws {
        conversation = try await client.transferConversation(conversation.id, lease: lease, document: body)
    }

    mutating func fallBack() async throws { try await transfer(["queue": .text(conversation.queue)], by: cluster) }

    /// Books a callback with the conversation's attributes. It gets a customer, so that an erasure reaches it.
    @discardableResult
    func callBack(_ request: JSONValue, by client: TandemClient, key: String) async throws -> Conversation {
        var body = request.setting("externalId", to: .text(key))
        body = body.setting("attributes", to: JSONValue(texts: conversation.attributes))
        if conversation.customerId == nil {
            body = body.setting("customer", to: .fields(["phone": request["number"]]))
            body = body.setting("customerUnverified", to: .flag(true))
        }
        let callback = try await client.createCallback(document: body)
        guard let customer = conversation.customerId, callback.customerId == nil else { return callback }
        return try await cluster.linkCustomer(
            customer, toConversation: callback.id, basis: conversation.customerBasis ?? .claim)
    }

    func createTask(_ request: JSONValue, by client: TandemClient, key: String) async throws -> FlowResult {
        let body = request.setting("conversation", to: .text(conversation.id))
        let item = try await client.createWorkItem(document: body, key: key).item
        return FlowResult(value: ["id": item["id"] ?? .null, "dueDate": item["dueDate"] ?? .null])
    }
}
