import Alerts
import CallControl
import Foundation
import PhoneSetup

/// Alerts a location's staff, or else the administrators, to an emergency call, without delaying the call.
enum EmergencyAlerts {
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
        let location = plan.locations[emergency.location]
        let name = plan.staff[emergency.user]?.name ?? emergency.user
        let place = location.flatMap { emergency.isLocated ? "\($0.name), \($0.address)" : nil } ?? "not known"
        let shown = emergency.callerID.isEmpty ? "the trunk's caller ID" : emergency.callerID
        let number = plan.number(of: emergency.user).map { " The caller's own number is \($0)." } ?? ""
        let staff = location?.alertedUsers.filter { plan.staff[$0] != nil }.map(Alert.Audience.user) ?? []
        let audiences = staff.isEmpty ? [.permission(.manageTelephony, division: nil)] : staff
        let alerts = audiences.enumerated().map { index, audience in
            Alert(
                key: "emergency/\(session.id)/\(session.stored.serial)/\(index)", severity: .critical,
                title: "Emergency call: \(name) has dialled \(party.number ?? "")",
                detail: "Location: \(place). The call shows \(shown).\(number)", audience: audience)
        }
        exchange.raiseInBackground { inbox, transaction in
            for alert in alerts { try await inbox.raise(alert, in: transaction) }
        }
    }
}
