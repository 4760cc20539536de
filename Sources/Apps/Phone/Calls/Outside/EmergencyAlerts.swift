import Alerts
import CallControl
import Foundation
import PhoneSetup

/// Alerts a location's staff to an emergency call, without delaying the call.
enum EmergencyAlerts {
    /// While the database is down, the alert is tried this often, five seconds apart.
    private static let attemptLimit = 720

    static func raise(for seat: Seat, in session: isolated CallSession) {
        let exchange = session.exchange
        let plan = exchange.plans.latest
        guard let party = session.state.parties[seat], let emergency = party.emergency, !emergency.isReported else {
            return
        }
        session.state.parties[seat]?.emergency?.isReported = true
        exchange.services.failures.logger.warning(
            "an emergency number was dialled",
            metadata: ["user": "\(emergency.user)", "location": "\(emergency.location)", "call": "\(session.id)"])
        guard let location = plan.locations[emergency.location] else { return }
        let name = plan.staff[emergency.user]?.name ?? emergency.user
        let place = emergency.isLocated ? "\(location.name), \(location.address)" : "not known"
        let number = plan.number(of: emergency.user).map { " The caller's own number is \($0)." } ?? ""
        let alerts = location.alertedUsers.map { user in
            Alert(
                key: "emergency/\(session.id)/\(session.stored.serial)/\(user)", severity: .critical,
                title: "Emergency call: \(name) has dialled \(party.number ?? "")",
                detail: "Location: \(place). The call shows \(emergency.callerID).\(number)", audience: .user(user))
        }
        Task { await send(alerts, through: exchange) }
    }

    private static func send(_ alerts: [Alert], through exchange: Exchange) async {
        for _ in 0..<attemptLimit {
            do {
                return try await exchange.services.database.transaction { transaction in
                    for alert in alerts { try await AlertInbox(exchange.services).raise(alert, in: transaction) }
                }
            } catch {
                exchange.report("the alert of an emergency call was not raised, and is repeated", error)
            }
            try? await Task.sleep(for: .seconds(5))
        }
    }
}
