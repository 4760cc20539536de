import AppCore
import DataActions
import JSONDocuments

/// The authentication and requests of a gateway or CRM that does not have Stripe's API.
package struct GatewayInterface: APIModel {
    enum Authentication: String, Choice {
        case bearer, header, basic, oauth
    }

    package static let rules = [
        "authentication": FieldRule(note: "How requests carry the secret key.", standard: "bearer"),
        "headerName": FieldRule(.identifier, note: "Such as X-API-Key."),
        "username": FieldRule(.text(1...500), note: "The user name, or the OAuth client id."),
        "tokenUrl": FieldRule(.text(1...2_000), title: "Token URL"),
        "scope": FieldRule(.text(1...2_000)),
        "clientAuthentication": FieldRule(
            .choice(["body", "basic", "json"]), note: "How the token request carries the client secret. Default: body."),
        "decimals": FieldRule(
            .integer(0...3),
            note: "Of the currency at this gateway. Default: Adyen's or Checkout.com's own, or else those of ISO 4217."),
        "isIdempotent": FieldRule(
            title: "The gateway charges only once for each input.key",
            note: "Only then is a charge sent again after a timeout.", standard: false),
        "lookUp": FieldRule(title: "Look-up", note: "Asks for a payment whose outcome is unknown."),
    ]
    static let paymentInputs: [String: DataType] = [
        "key": .string, "amount": .string, "minorAmount": .integer, "currency": .string, "reference": .string,
    ]
    static let cardInputs: [String: DataType] = [
        "cardNumber": .string, "cardCode": .string, "cardMonth": .string, "cardYear": .string, "cardBrand": .string,
    ]
    static let chargeInputs = paymentInputs.merging(cardInputs) { $1 }

    let authentication: Authentication
    let headerName: String?
    let username: String?
    let tokenUrl: String?
    let scope: String?
    let clientAuthentication: String?
    let decimals: Int?
    let charge: GatewayRequest
    let isIdempotent: Bool
    let lookUp: GatewayRequest?

    /// Returns the gateway as the integration of a data action.
    func server(at url: String, secret: String?) -> JSONValue {
        let isBearer = authentication == .bearer
        return .object(of: [
            "name": "Gateway", "baseUrl": url, "authentication": isBearer ? "header" : authentication.rawValue,
            "headerName": isBearer ? nil : headerName, "username": username, "tokenUrl": tokenUrl, "scope": scope,
            "clientAuthentication": clientAuthentication, "secret": secret.map { isBearer ? "Bearer \($0)" : $0 },
        ])
    }

    /// The pointers are those of the application.
    func problems(at url: String, _ services: Services) throws -> [FieldProblem] {
        var found = try UntracedRequest.problems(ofServer: server(at: url, secret: nil), services).map {
            FieldProblem($0.pointer == "/baseUrl" ? "/url" : "/rest" + $0.pointer, $0.detail)
        }
        func add(_ pointer: String, _ detail: String, if isMet: Bool) {
            if isMet { found.append(FieldProblem("/rest" + pointer, detail)) }
        }
        found += try charge.problems(at: "/rest/charge", inputs: Self.chargeInputs)
        found += try lookUp?.problems(at: "/rest/lookUp", inputs: Self.paymentInputs) ?? []
        let sent = charge.inputs
        add("/headerName", "is required", if: authentication == .header && headerName == nil)
        add("/tokenUrl", "must use https", if: tokenUrl.map(PaymentApplication.isEncrypted) == false)
        add("/charge/method", "must be POST, PUT or PATCH", if: charge.method == "GET")
        add("/charge/body", "must send input.cardNumber", if: !sent.contains("cardNumber"))
        add(
            "/charge/body", "must send input.amount or input.minorAmount",
            if: sent.isDisjoint(with: ["amount", "minorAmount"]))
        if let detail = charge.body.flatMap(GatewayPreset.problem(ofPlaceholderIn:)) {
            found.append(FieldProblem("/rest/charge/body", detail))
        }
        add("/isIdempotent", "needs a charge that sends input.key", if: isIdempotent && !sent.contains("key"))
        add(
            "/lookUp/path", "must find the payment by input.key, which the charge must send too",
            if: lookUp.map { !$0.inputs.intersection(sent).contains("key") } ?? false)
        return found
    }
}
