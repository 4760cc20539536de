import AppCore
import JSONDocuments
import TandemSDK

extension StatePush {
    /// A conversation's event can arrive before the agent's own shard has applied the change.
    private static let agentLag = Duration.milliseconds(500)
    /// Some changes of assigned work have no event.
    private static let busyRecheck = Duration.seconds(10)
    private static let idleRecheck = Duration.seconds(120)
    /// An idle agent is read again after this many rechecks, even if the configuration has not changed.
    private static let idleRecheckLimit = 5

    /// Pushes the user's own agent with its ringing offers.
    static func agent(_ user: Principal, _ socket: WebSocket, _ services: Services) -> StatePush {
        StatePush("agent", settling: agentLag, send: socket.send(_:)) {
            let version = services.activity.lastConfigurationVersion
            let cluster = services.cluster.client(for: user)
            let agent = try await cluster.document(.configuration(.agents, user.id))
            let work = agent.items(at: "inHand")
            let isRinging = work.contains { $0["state"] == "alerting" }
            let offers = isRinging ? try await cluster.document(.offers(agent: user.id)).items(at: "items") : []
            let whileIdle: Wait = {
                for _ in 0..<idleRecheckLimit {
                    try await Task.sleep(for: idleRecheck)
                    if version == nil || version != services.activity.lastConfigurationVersion { return }
                }
            }
            return (["agent": agent, "offers": .list(offers)], work.isEmpty ? whileIdle : pause(busyRecheck))
        }
    }
}
