import Asterisk
import CallControl
import PhoneSetup

/// The caller's identity in a call over a trunk.
struct CallerPresentation {
    private(set) var callerID: String?
    /// Asterisk's variables for the new channel.
    private(set) var variables = ARIClient.reportsResponse

    /// - Parameter origin: the party whom the called one is to talk with.
    init(to seat: Seat, from origin: Party?, in call: CallState, on trunk: Trunk) {
        if let emergency = call.parties[seat]?.emergency {
            callerID = emergency.callerID.isEmpty ? trunk.callerId : emergency.callerID
            return
        }
        let own = call.ownNumber.flatMap { $0.hasPrefix("+") ? $0 : nil } ?? trunk.callerId
        callerID = own
        if trunk.passesCallerId, seat != .customer {
            callerID = origin?.number ?? own
            // Carriers accept another's number only beside one of their customer's.
            if origin?.trunk != nil, let own {
                let reason = call.guestRole == .destination ? "unconditional" : "deflection"
                variables["PJSIP_HEADER(add,Diversion)"] = "<\(trunk.uri(of: own))>;reason=\(reason);counter=1"
            }
            if origin?.isWithheld == true { variables["CONNECTEDLINE(pres,i)"] = "prohib_not_screened" }
        }
    }
}
