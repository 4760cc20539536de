import AppCore
import Database
import JSONDocuments
import Reporting
import TandemSDK

/// A reason for being unavailable. The cluster carries its id with the agent's presence.
struct AwayReason: ConfigurationKind {
    enum Base: String, Choice {
        case away, busy, `break`, meal, meeting, training
    }

    private struct AwayReasonChoice: APIModel {
        static let rules = ["awayReason": FieldRule(.identifier, references: "away-reasons")]

        let awayReason: String
    }

    static let info = KindInfo(
        path: "away-reasons", title: "Away reasons", singular: "away reason",
        description: "Reasons for being unavailable, which agents choose and reports count.", read: .readAwayReasons,
        write: .manageAwayReasons)
    static let rules = [
        "name": FieldRule(.text(1...60)),
        "presence": FieldRule(note: "The presence that colleagues and schedules see.", standard: "away"),
        "limitMinutes": FieldRule(
            .integer(1...1_440), title: "Expected minutes", note: "Live marks an agent who is away for longer."),
        "division": FieldRule(.identifier, note: "Only this division's agents can choose it. Without one, all can."),
    ]

    let name: String
    let presence: Base
    let limitMinutes: Int?
    let division: String?

    static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        guard let new else { return }
        try await ReportDimension.awayReason.setName(new.name, of: id, division: new.division, in: transaction)
    }

    /// Returns the reasons by agent. The cluster takes any id, so this leaves out those that an agent cannot choose.
    static func chosen(
        by agents: [AgentActivity], in store: ConfigurationStore<Self>, _ database: Database
    ) async throws -> [String: String] {
        guard agents.contains(where: { $0.awayReason != nil }) else { return [:] }
        let defined = Dictionary(try await store.readableDocuments(in: database).map { ($0.id, $0.document) }) { $1 }
        return agents.reduce(into: [:]) { chosen, agent in
            guard let id = agent.awayReason, let reason = defined[id] else { return }
            if reason.division == nil || reason.division == agent.division { chosen[agent.id] = id }
        }
    }

    static func route(_ store: ConfigurationStore<Self>) -> Route {
        Route(
            .put, "/agents/{id}/away-reason", "Take an agent off queue, with a reason and its presence",
            access: .permission(.chooseAwayReasons)
        ) { (call: Call, user: Principal, choice: AwayReasonChoice) -> NoContent in
            let cluster = call.services.cluster.client(for: user)
            let agent = try await cluster.agent(call["id"])
            guard let reason = try await store.document(choice.awayReason, usableIn: agent.division) else {
                throw Problem.invalid("/awayReason", "names no away reason that is shared or in the agent's division")
            }
            try await cluster.setPresence(
                of: call["id"], to: Presence(rawValue: reason.presence.rawValue), onQueue: false,
                awayReason: choice.awayReason)
            return NoContent()
        }
    }
}
