import Asterisk
import Foundation
import PhoneSetup

/// The registrations of trunks, and the numbers that their calls are for.
extension Exchange {
    func followSIP() async {
        repeat {
            do {
                try await SIPCapture.follow(port: folder.settings.ariPort) { capture in
                    noteDialog(in: capture)
                    noteReturnRequest(in: capture)
                    let test = testCalls.running
                    guard test != nil || capture.contains(" REGISTER\r\n"),
                        let packet = capture.packet(ofAsteriskAt: folder.settings.sip.host)
                    else { return }
                    test?.take(packet)
                    // Asterisk's timers do not follow the test clock.
                    registrations.withLock { $0.take(packet, now: Date()) }
                }
            } catch {
                report("Asterisk's copies of SIP messages cannot be received", error)
            }
        } while (try? await Task.sleep(for: .seconds(1))) != nil
    }

    func registration(of trunk: Trunk) -> Registrations.Outcome? {
        guard let address = trunk.registeredAddress else { return nil }
        if proxies != nil, machines.status.registrations == nil {
            let connected = machines.livePeers.compactMap(\.status).filter(\.isConnected)
            return connected.compactMap { $0.registrations?[address.lowercased()] }.first
        }
        return registrations.withLock { $0.outcome(of: address, now: Date()) }
    }

    /// Returns the number that an incoming call is for.
    ///
    /// A carrier calls a registered trunk by its account, and names the number in a header. If the headers name only
    /// the account, the call is for the trunk's own number.
    func dialledNumber(of channel: ARIChannel, in plan: DialPlan) async -> String {
        let user = channel.dialledNumber
        guard let trunk = channel.endpoint.flatMap(plan.trunk(ofEndpoint:))?.trunk, trunk.isAddressedByAccount(user)
        else { return user }
        var named: [String] = []
        for header in ["To", "P-Called-Party-ID"] {
            let value = try? await ari.variable("PJSIP_HEADER(read,\(header))", of: channel.id)
            if let address = value.flatMap(SIPMessage.address) { named.append(address.user) }
        }
        return plan.dialledNumber(among: named, addressedTo: user, on: trunk)
    }
}

extension Registrations.Outcome {
    var problem: String? {
        switch self {
        case .accepted: nil
        case .refused(let reason): "The carrier has refused the registration: \(reason)."
        case .unanswered: "The carrier does not respond to the registration."
        }
    }
}
