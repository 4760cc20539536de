import AppCore
import CallControl
import JSONDocuments
import PhoneSetup
import TandemSDK

/// Takes a caller's number, and books a callback to it.
struct CallbackBooking {
    private static let numberAttempts = 3

    let line: CallerLine

    /// Returns the caller's own number, or one that the caller types.
    func askNumber(in session: isolated CallSession) async throws -> String? {
        if let own = session.state.customer.number, own.hasPrefix("+") {
            await line.say(
                SpokenText.ownNumberQuestion)
            guard let key = try await line.keys(upTo: 1, seconds: 5) else { return nil }
            if key == "1" { return own }
        }
        for _ in 0..<Self.numberAttempts {
            await line.say(SpokenText.numberQuestion)
            guard let keys = try await line.keys(upTo: 20, seconds: 8) else { continue }
            let typed = keys.hasPrefix("00") ? "+" + keys.dropFirst(2) : keys
            if let number = session.exchange.plans.latest.normalized(typed), number.hasPrefix("+") { return number }
            await line.say(SpokenText.invalidNumber)
        }
        return nil
    }

    /// Books a new callback. Its link is unverified if the caller keyed in the number.
    static func bookCallback(
        _ body: JSONValue, to number: String, in session: isolated CallSession
    ) async throws -> String? {
        let mark: JSONValue? = number == session.state.customer.number ? nil : .flag(true)
        return try await book(
            "callbacks", origin(body, phone: number, in: session).setting("customerUnverified", to: mark), in: session)
    }

    /// Returns the id of the callback, which can be an open one for the same number; nil if the queue refuses it.
    static func book(_ path: String, _ body: JSONValue, in session: isolated CallSession) async throws -> String? {
        // A flow computes its queue, so the cluster must keep it within the number's division.
        let scope = session.stored.speech.division.map { [$0] + session.divisions } ?? ["*"]
        let response = try await Task { [client = Exchange.client(session.exchange.services, divisions: scope)] in
            try await client.send(
                "POST", "\(TandemClient.basePath)/\(path)", body: body.encoded,
                headers: [("Idempotency-Key", Signer.randomID())])
        }.value
        guard response.status < 500, response.status != 429 else { throw TandemError(response) }
        let reply = try JSONParser.parse(response.body)
        if response.status < 300 { return reply["id"]?.text }
        if body["customerUnverified"] != nil, case .refused(let problem) = TandemError(response),
            problem.isBelowVersionFloor
        {
            return try await book(path, body.setting("customerUnverified", to: nil), in: session)
        }
        guard let existing = reply["detail"]?.text?.firstMatch(of: /already, as ([A-Za-z0-9_-]+)/),
            response.status == 409
        else {

            return nil
        }
        if path != "callbacks" { session.state.task = .farewell(SpokenText.callbackPromise) }
        return String(existing.1)
    }

    /// The fields that identify the call and its caller to the cluster.
    static func origin(_ body: JSONValue, phone: String?, in session: isolated CallSession) -> JSONValue {
        let attributes = JSONValue.fields([
            "dialledNumber": session.state.ownNumber.map(JSONValue.text),
            "callerNumber": session.state.customer.number.map(JSONValue.text),
        ])
        return body.setting("attributes", to: body["attributes"] ?? attributes)
            .setting("customer", to: phone.flatMap { $0.hasPrefix("+") ? ["phone": .text($0)] : nil })
    }
}
