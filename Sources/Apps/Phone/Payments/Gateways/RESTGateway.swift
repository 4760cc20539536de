import AppCore
import DataActions
import JSONDocuments

/// Charges a card with the requests that an administrator has configured.
struct RESTGateway: Gateway {
    private static let attempts = 3
    private static let refusals: Set = [400, 401, 403, 404, 405, 415, 422]

    let application: PaymentApplication
    let interface: GatewayInterface
    let services: Services

    func charge(_ card: CardEntry, as payment: Payment, in division: String) async -> GatewayOutcome {
        let expiry = card.values[.expiry] ?? ""
        let texts: [String: String?] = [
            "cardNumber": card.values[.number], "cardCode": card.values[.code], "cardMonth": "\(expiry.prefix(2))",
            "cardYear": "20\(expiry.suffix(2))", "cardBrand": card.brand?.rawValue,
        ]
        let inputs = inputs(of: payment, card: texts)
        var mayHaveRun = false
        var reason = "The gateway cannot be reached."
        for attempt in 0..<Self.attempts where !mayHaveRun || interface.isIdempotent {
            try? await Task.sleep(for: .milliseconds(500 * attempt))
            guard let request = request(interface.charge, inputs: GatewayInterface.chargeInputs) else { break }
            do {
                let response = try await request.send(inputs, services)
                if response.status == 429 {
                    reason = "The gateway's rate limit is reached."
                    continue
                }
                switch interface.charge.outcome(of: response, refusals: Self.refusals) {
                case .unknown: mayHaveRun = true
                // The refusal of a repetition says nothing about the first attempt.
                case .failed where mayHaveRun: return .unknown
                case let outcome: return outcome
                }
            } catch {
                mayHaveRun = mayHaveRun || error.mayHaveRun
                if error.kind == .credentials { reason = "The gateway refused the credentials." }
                if error.kind == .invalidInput { reason = "The request cannot be built from its templates." }
            }
        }
        return mayHaveRun ? .unknown : .failed(reason)
    }

    func lookUp(_ payment: Payment) async -> GatewayOutcome {
        guard let lookUp = interface.lookUp, let request = request(lookUp, inputs: GatewayInterface.paymentInputs),
            let response = try? await request.send(inputs(of: payment), services),
            ![401, 403].contains(response.status)
        else { return .unknown }
        return lookUp.outcome(of: response, refusals: [])
    }

    private func request(_ templates: GatewayRequest, inputs: [String: DataType]) -> UntracedRequest? {
        try? UntracedRequest(
            templates.json(), to: interface.server(at: application.url, secret: application.secretKey), inputs: inputs,
            timeoutSeconds: application.timeoutSeconds)
    }

    private func inputs(of payment: Payment, card: [String: String?] = [:]) -> JSONValue {
        let texts: [String: String?] = [
            "key": payment.chargeKey, "amount": payment.amount, "currency": payment.currency,
            "reference": payment.reference.map { application.knownGateway?.fitting(reference: $0) ?? $0 },
        ]
        let amount = payment.amount.flatMap(application.money(_:))
        return JSONValue.object(of: texts.merging(card) { $1 })
            .setting("minorAmount", to: amount.map { .integer(Int64($0.minor)) })
    }
}
