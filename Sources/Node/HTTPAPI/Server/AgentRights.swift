import Routing

/// Rights that a token adds to the role agent (docs/administrator/roles.md).
///
/// They are names in the token's list of roles, which earlier releases ignore.
struct AgentRights: Sendable {
    private static let sharePrefix = "agent.read:"

    /// Reads every conversation of the token's divisions.
    let readsHistory: Bool
    /// Creates, changes and corrects the customer of a conversation that the agent handles.
    let editsCustomers: Bool
    /// Redacts in the conversations that the agent has or had.
    let redacts: Bool
    private let shared: [String]

    init(among roles: [String]) {
        readsHistory = roles.contains("agent.history")
        editsCustomers = roles.contains("agent.customers")
        redacts = roles.contains("agent.redact")
        shared = roles.filter { $0.hasPrefix(Self.sharePrefix) }.map { String($0.dropFirst(Self.sharePrefix.count)) }
    }

    fileprivate func covers(_ view: ConversationView) -> Bool { readsHistory || shared.contains(view.id.key) }
}

extension APIServices {
    /// Returns whether an agent without a part in the conversation may read it, and audits that access.
    func admitsLookUp(of view: ConversationView, by request: APIRequest) async throws -> Bool {
        let principal = request.principal
        guard request.method == "GET", principal.agent != nil, principal.agentRights.covers(view),
            principal.sees(division: view.work.division)
        else { return false }
        try await accesses.noteLookUp(of: view, by: request, self)
        return true
    }
}
