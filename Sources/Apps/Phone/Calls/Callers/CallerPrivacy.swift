import Asterisk
import CallControl
import PhoneSetup

/// Decides whether a caller's line may carry a card, a PIN or another secret.
enum CallerPrivacy {
    /// Returns why others on the network could read the caller's keys or hear them read back; nil if they cannot.
    static func exposure(of channel: String, in session: isolated CallSession) async throws -> String? {
        // WebRTC is always encrypted.
        if Browsers.isBrowser(channel) { return nil }
        let exchange = session.exchange
        let plan = exchange.plans.latest
        let caller = session.state.customer
        let trunk = caller.trunk.flatMap { plan.trunks[$0] }
        if trunk?.isPrivate == true { return nil }
        let phone = caller.trunk == nil ? caller.user.flatMap(plan.phone(of:)).flatMap { plan.phones[$0] } : nil
        // The keys of SRTP travel in SIP, so they need TLS.
        if (trunk?.transport ?? phone?.transport) == .tls, try await exchange.ari.hasEncryptedAudio(channel) {
            return nil
        }
        guard let id = caller.trunk else { return "The call is not encrypted. Give the desk phone TLS and SRTP." }
        exchange.guards.noteRefusedSecret(on: id, now: session.now)
        return "The call on the trunk \"\(trunk?.name ?? id)\" is not encrypted. \(remedy)"
    }

    static let remedy = "Give the trunk TLS and SRTP, or declare its connection private."
}
