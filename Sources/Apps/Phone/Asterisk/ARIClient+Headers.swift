/// The SIP headers of calls, and their encryption.
extension ARIClient {
    /// The variables of a new SIP channel whose ``ARIEvent/destroyed(channel:sipStatus:reason:)`` is to have the reason.
    package static let reportsResponse = ["CHANNEL(hangup_handler_push)": "\(AsteriskFolder.endedContext),s,1"]

    /// Returns the names of the headers of an incoming call.
    package func headerNames(of channel: String) async throws -> [String] {
        try await value(of: "PJSIP_HEADERS()", on: channel)?.split(separator: ",").map(String.init) ?? []
    }

    /// Returns the first header with this name; nil if it is longer than Asterisk can read.
    package func header(_ name: String, of channel: String) async throws -> String? {
        try await value(of: "PJSIP_HEADER(read,\(name))", on: channel)
    }

    /// Returns whether a SIP channel's audio uses SRTP.
    package func hasEncryptedAudio(_ channel: String) async throws -> Bool {
        try await value(of: "CHANNEL(rtp,secure)", on: channel) == "1"
    }

    private func value(of function: String, on channel: String) async throws -> String? {
        do {
            return try await variable(function, of: channel)
        } catch is Refusal {
            return nil
        }
    }
}
