import Foundation

/// Finds the requests of incoming TLS calls that Asterisk cannot deliver, in the copies of its SIP messages.
///
/// Carriers name an IP address as the route for a call's later requests, and their certificates have only their domain.
/// Asterisk compares the two, drops the connection before it has sent anything, and has no option for another name.
/// So a request that gets no response is sent again as a ``ReturnRequest``, which checks the trunk's name.
package struct ReturnPaths: Sendable {
    private struct Call {
        let channel: String
        let trunk: String
        let certifiedName: String
        /// The CSeq headers of the requests that have no response so far.
        var unanswered: Set<String> = []
        var latestDelivery: Task<Void, Never>?
        var endedAt: Date?
    }

    /// The requests that have their effect even if Asterisk never sees the response.
    package static let methods = ["BYE", "INFO", "NOTIFY"]
    /// The time that Asterisk's own attempt gets.
    package static let responseWait = Duration.milliseconds(500)
    private static let callLimit = 50_000
    private static let unansweredLimit = 100
    /// A call's BYE can follow the end of its channel, after the wait for an ACK.
    private static let afterlife: TimeInterval = 60

    /// By Call-ID.
    private var calls: [String: Call] = [:]
    /// By channel.
    private var callIDs: [String: String] = [:]
    private var sweptAt = Date.distantPast

    package init() {}

    package var isEmpty: Bool { calls.isEmpty }

    /// - Parameter certifiedName: the name that the certificate of the call's server must have.
    package mutating func follow(_ channel: String, callID: String, trunk: String, certifiedName: String, now: Date) {
        if now > sweptAt + Self.afterlife {
            sweptAt = now
            calls = calls.filter { $0.value.endedAt.map { now < $0 + Self.afterlife } ?? true }
        }
        guard calls.count < Self.callLimit, calls[callID]?.channel != channel else { return }
        calls[callID] = Call(channel: channel, trunk: trunk, certifiedName: certifiedName)
        callIDs[channel] = callID
    }

    package mutating func end(_ channel: String, now: Date) {
        guard let id = callIDs.removeValue(forKey: channel), calls[id]?.channel == channel else { return }
        calls[id]?.endedAt = now
    }

    /// Ends the calls whose last events were missed.
    package mutating func endAll(except channels: Set<String>, now: Date) {
        for channel in callIDs.keys where !channels.contains(channel) { end(channel, now: now) }
    }

    /// Takes a request or response of one of the ``methods``.
    /// - Parameter deliver: is run for each new request of Asterisk, in the order of the call's requests.
    package mutating func take(
        _ packet: SIPPacket, from capture: SIPCapture, deliver: @escaping @Sendable (ReturnRequest) async -> Void
    ) {
        let message = packet.message
        guard let id = message.callID, var call = calls[id], let sequence = message["cseq"] else { return }
        if message.status != nil {
            calls[id]?.unanswered.remove(sequence)
        } else if packet.isSent, call.unanswered.count < Self.unansweredLimit, call.unanswered.insert(sequence).inserted
        {
            let request = ReturnRequest(
                callID: id, sequence: sequence, bytes: capture.payload, destination: capture.destination,
                trunk: call.trunk, certifiedName: call.certifiedName)
            call.latestDelivery = Task { [earlier = call.latestDelivery] in
                try? await Task.sleep(for: Self.responseWait)
                await earlier?.value
                await deliver(request)
            }
            calls[id] = call
        }
    }

    package func isUnanswered(_ request: ReturnRequest) -> Bool {
        calls[request.callID]?.unanswered.contains(request.sequence) == true
    }

    /// Stops waiting for a request's response, and returns whether it had none.
    package mutating func finish(_ request: ReturnRequest) -> Bool {
        calls[request.callID]?.unanswered.remove(request.sequence) != nil
    }
}
