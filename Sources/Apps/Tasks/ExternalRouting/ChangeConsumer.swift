import AppCore
import Database
import JSONDocuments
import TandemSDK

/// Schedules a refresh of each open request and mapped agent that an event is about.
struct ChangeConsumer: FeedConsumer {
    let name = "externalRouting"
    let eventTypes = EventSelection.all
    let batchInterval = Duration.milliseconds(200)
    let services: Services

    func isAffected(by events: [TandemEvent], in database: Database) async throws -> Bool {
        guard !events.allSatisfy(\.concernsMessage) else { return false }
        return try await !database.query(
            "SELECT WHERE EXISTS (SELECT FROM case_agents) OR EXISTS (SELECT FROM case_requests)"
        ).isEmpty
    }

    func apply(_ events: [TandemEvent], in transaction: Transaction) async throws {
        var conversations: Set<String> = []
        var agents: Set<String> = []
        for event in events where !event.concernsMessage {
            let id = String(event.subject.drop { $0 != "/" }.dropFirst())
            if event.subject.hasPrefix("agent/") { agents.insert(id) }
            if event.subject.hasPrefix("conversation/") { conversations.insert(id) }
            if let named = event.document["data"]?["conversation"]?.text { conversations.insert(named) }
        }
        if !agents.isEmpty { try await refreshAgents(where: "agent = ANY(\(Array(agents)))", in: transaction) }
        if !conversations.isEmpty {
            try await refreshRequests(where: "conversation = ANY(\(Array(conversations)))", in: transaction)
        }
    }

    func resynchronize(in database: Database) async throws {
        try await refreshAgents(where: "true", in: database)
        try await refreshRequests(where: "true", in: database)
    }

    private func refreshRequests(where condition: SQL, in database: any SQLExecutor) async throws {
        let rows = try await database.query(
            """
            SELECT system || '/' || number AS key FROM case_requests
            WHERE \(sql: condition) AND state = ANY(\(RequestState.open))
            """
        )
        try await SystemJob.request.schedule(rows.map { try $0.get("key") }, services, in: database)
    }

    private func refreshAgents(where condition: SQL, in database: any SQLExecutor) async throws {
        let rows = try await database.query(
            "SELECT system || '/' || agent AS key FROM case_agents WHERE \(sql: condition)")
        try await SystemJob.presence.schedule(rows.map { try $0.get("key") }, services, in: database)
    }
}
