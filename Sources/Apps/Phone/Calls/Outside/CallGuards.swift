import Alerts
import CallControl
import Foundation
import PhoneSetup
import Synchronization

/// The alerts about this machine's outside calls. They end with the process.
final class CallGuards: Sendable {
    private struct Trouble {
        var count = 1
        let text: String
        let time: Date
    }

    /// A trunk that fails this many calls in a row raises an alert.
    private static let refusalLimit = 5
    /// An alert ends this long after its last cause.
    private static let alertSeconds: TimeInterval = 3_600

    /// The failures since each trunk's last accepted call.
    private let refusals = Mutex<[String: Trouble]>([:])
    /// The latest call over a limit, by caller.
    private let excesses = Mutex<[String: Trouble]>([:])
    /// The latest payment or sensitive question that was refused for lack of encryption, by trunk.
    private let exposures = Mutex<[String: Trouble]>([:])
    /// The latest request of an incoming call that has not reached the peer, by trunk.
    private let undelivered = Mutex<[String: Trouble]>([:])

    /// - Parameter refusal: nil for a call that the carrier has put through.
    func note(_ refusal: CarrierRefusal?, on trunk: String, now: Date) {
        refusals.withLock { all in
            all[trunk] = refusal.map { Trouble(count: 1 + (all[trunk]?.count ?? 0), text: $0.text, time: now) }
        }
    }

    func noteExcess(_ text: String, by caller: String, now: Date) {
        excesses.withLock { $0[caller] = Trouble(text: text, time: now) }
    }

    func noteRefusedSecret(on trunk: String, now: Date) {
        exposures.withLock { $0[trunk] = Trouble(text: CallerPrivacy.remedy, time: now) }
    }

    func noteUndelivered(_ reason: String, on trunk: String, now: Date) {
        undelivered.withLock { $0[trunk] = Trouble(text: reason, time: now) }
    }

    func alerts(in plan: DialPlan, now: Date) -> [Alert] {
        func recent(_ all: inout [String: Trouble]) -> [String: Trouble] {
            all = all.filter { now < $0.value.time + Self.alertSeconds }
            return all
        }
        let audience = Alert.Audience.permission(.readTelephony, division: nil)
        let failing = refusals.withLock { recent(&$0) }.filter { $0.value.count >= Self.refusalLimit }
        let exposed: [Alert] = exposures.withLock { recent(&$0) }.compactMap { id, trouble in
            guard let trunk = plan.trunks[id], trunk.isPrivate != true else { return nil }
            return Alert(
                key: "voice/unencrypted/\(id)", severity: .critical,
                title: "Card payments and PINs on the trunk \(trunk.name) are refused",
                detail: "A call was not encrypted. \(trouble.text)", link: "/admin/trunks/\(id)", audience: audience)
        }
        let unreachable: [Alert] = undelivered.withLock { recent(&$0) }.compactMap { id, trouble in
            guard let trunk = plan.trunks[id], let name = trunk.certifiedName else { return nil }
            return Alert(
                key: "voice/return-path/\(id)", severity: .critical,
                title: "Incoming calls on the trunk \(trunk.name) cannot be hung up",
                detail: "The server that a call names needs a trusted certificate for \(name). "
                    + "The last attempt failed: \(trouble.text)",
                link: "/admin/trunks/\(id)", audience: audience)
        }
        return exposed + unreachable
            + failing.compactMap { id, trouble in
                plan.trunks[id].map {
                    Alert(
                        key: "voice/refusals/\(id)", severity: .critical, title: "Calls on the trunk \($0.name) fail",
                        detail: "The last \(Self.refusalLimit) calls have failed. \(trouble.text)",
                        link: "/admin/trunks/\(id)", audience: audience)
                }
            }
            + excesses.withLock { recent(&$0) }.map { caller, trouble in
                Alert(
                    key: "voice/limits/\(caller)", severity: .critical,
                    title: "Calls of \(plan.staff[caller]?.name ?? caller) have reached a call limit",
                    detail: "\(trouble.text) Check the call details for toll fraud, or raise the limit.",
                    link: "/admin/call-limits", audience: audience)
            }
    }
}
