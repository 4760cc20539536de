import Asterisk
import Foundation
import PhoneSetup

/// The later requests of incoming TLS calls, on a machine without a proxy. Asterisk's timers ignore the test clock.
extension Exchange {
    /// Asterisk's own attempt can have reached a slow server, so a failure counts only after this.
    private static let lateResponseWait = Duration.seconds(4)

    func followReturnPath(of channel: ARIChannel, in plan: DialPlan) {
        guard proxies == nil, let endpoint = channel.endpoint, let (id, trunk) = plan.trunk(ofEndpoint: endpoint),
            trunk.needsReturnPath(on: endpoint, id: id), let name = trunk.certifiedName, let callID = channel.callID
        else { return }
        returnPaths.withLock { $0.follow(channel.id, callID: callID, trunk: id, certifiedName: name, now: Date()) }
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
        guard returnPaths.withLock({ $0.isUnanswered(request) }) else { return }
        do {
            let response = try await request.send(as: folder)
            returnPaths.withLock { _ = $0.finish(request) }
            testCalls.running?.take(response)
        } catch {
            Task {
                try? await Task.sleep(for: Self.lateResponseWait)
                guard returnPaths.withLock({ $0.finish(request) }) else { return }
                guards.noteUndelivered("\(error)", on: request.trunk, now: services.now)
            }
        }
    }
}
