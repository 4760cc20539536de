import Accounts
import AppCore
import DataActions
import JSONDocuments

/// An agent's status in a CRM that lets only administrators set it, as Zendesk does.
struct AgentStatus: APIModel {
    enum CRMStatus: String, Choice {
        case available, busy, away, offline
    }

    static let schemaName = "CRMAgentStatus"

    let status: CRMStatus

    /// Sets it as the integration's user. The user's address names the CRM's agent, so no agent can set another's.
    func set(for user: Principal, through connector: CRMConnector, _ services: Services) async throws {
        guard connector.syncsPresence, let find = connector.findAgent, let set = connector.setStatus else {
            throw Problem.conflict("This connector does not set the status in the CRM.")
        }
        guard let email = try await StaffMember.read([user.id], in: services.database)[user.id]?.email else {
            throw Problem.conflict("Your user has no email address. An administrator must enter the one in the CRM.")
        }
        do {
            let found = try await connector.run(find, ["email": .text(email)], services)
            guard let id = found["id"], id != .null else {
                throw Problem.conflict("The CRM has no agent with the address \(email).")
            }
            _ = try await connector.run(
                set, ["id": id, "email": .text(email), "status": .text(status.rawValue)], services)
        } catch let failure as DataActionFailure {
            throw Problem.conflict(failure.message)
        }
    }
}
