import Asterisk
import Foundation
import PhoneSetup

/// The later requests of incoming TLS calls, on a machine without a proxy. Asterisk's timers ignore the test clock.
extension Exchange {
    func followReturnPath(of channel: ARIChannel, in plan: DialPlan) {
        guard proxies == nil, let endpoint = channel.endpoint, let (id, trunk) = plan.trunk(ofEndpoint: endpoint),
            trunk.needsReturnPath(on: endpoint, id: id), let name = trunk.certifiedName, let callID = channel.callID
        else { return }
        returnPaths.withLock { $0.follow(channel.id, callID: callID, certifiedName: name, now: Date()) }
    }

    /// Takes up the calls that Asterisk has after a restart.
    func followReturnPaths(of channels: [ARIChannel]) {
        returnPaths.withLock { $0.endAll(except: Set(channels.map(\.id)), now: Date()) }
        for channel in channels { followReturnPath(of: channel, in: plans.latest) }
    }

    func noteReturnRequest(in capture: SIPCapture) {
        guard !returnPaths.withLock({ $0.isEmpty }),
            ReturnPaths.methods.contains(where: { capture.contains(" \($0)\r\n") }),
            let packet = capture.packet(ofAsteriskAt: folder.settings.sip.host),
            ReturnPaths.methods.contains(packet.message.method ?? "")
        else { return }
        returnPaths.withLock { $0.take(packet, from: capture) { await self.deliver($0) } }
    }

    private func deliver(_ request: ReturnRequest) async {
        guard returnPaths.withLock({ $0.claim(request) }) else { return }
        do {
            let response = try await request.send(as: folder)
            testCalls.running?.take(response)
        } catch {
            services.failures.report(
                "a request of an incoming TLS call was not delivered", error, ["name": "\(request.certifiedName)"])
        }
    }
}
