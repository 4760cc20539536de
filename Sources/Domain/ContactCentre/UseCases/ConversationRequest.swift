public import Cluster
internal import Primitives
public import Routing

/// The parts of a request that decide which conversation it creates or finds.
public struct ConversationRequest: Sendable {
    /// The client's own name for the conversation.
    public var externalID: String?
    public var thread: ThreadID?
    /// Set for requests that can only create a callback or only a work item. Each has its own idempotency keys.
    public var medium: MediaType?
    /// The customer, if it is known without a lookup.
    public var customer: CustomerID?
    /// Whether the client may send work to a division, which limits the queues that a decision table can choose.
    public var seesDivision: @Sendable (String) -> Bool = { _ in true }

    let client: String
    let idempotencyKey: String?
    let call: CallContext

    /// - Parameters:
    ///   - client: the authenticated caller. Keys and external ids of different clients never collide.
    ///   - call: carries a ``RequestKey`` if there is an `idempotencyKey`.
    public init(client: String, idempotencyKey: String?, call: CallContext) {
        self.client = client
        self.idempotencyKey = idempotencyKey
        self.call = call
    }

    /// The id that every retry derives: from the external id, or else from the key. Nil if the request has neither.
    var id: ConversationID? { externalID.map { derive(medium == .workitem ? "item" : "external", $0) } ?? keyID }

    /// The id derived from the idempotency key alone.
    var keyID: ConversationID? {
        idempotencyKey.map { key in derive("key", medium.map { "\($0) \(key)" } ?? key) }
    }

    private func derive(_ namespace: String, _ name: String) -> ConversationID {
        ConversationID(IDFormat.conversation.derived(from: "\(namespace) \(client.utf8.count) \(client) \(name)"))
    }
}
