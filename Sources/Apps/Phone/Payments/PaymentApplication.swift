import AppCore
import Database
import JSONDocuments

/// A gateway, and the rules for taking payments through it.
package struct PaymentApplication: ConfigurationKind {
    package static let info = KindInfo(
        path: "payment-applications", title: "Payment applications", singular: "payment application",
        description: "Gateways and rules for card payments by phone.", read: .readApplications, write: .managePayments)
    package static let refusesDeletionInUse = true
    package static let rules = [
        "name": FieldRule(.text(1...200)),
        "url": FieldRule(
            .text(1...2_000), title: "Gateway URL", note: "Stripe, or another gateway or CRM.",
            standard: "https://api.stripe.com"),
        "secretKey": FieldRule(.text(1...500), isSecret: true),
        "rest": FieldRule(title: "Requests for a gateway without Stripe's API"),
        "currency": FieldRule(.text(3...3), note: "An ISO 4217 code, such as EUR."),
        "cards": FieldRule(
            title: "Accepted cards", standard: ["visa", "mastercard", "amex"], count: 1...7, unique: ""),
        "cardsWithoutCode": FieldRule(title: "Cards without a security code", standard: [], count: 0...7, unique: ""),
        "minimumAmount": FieldRule(.text(1...12), note: "For an amount that the caller types, such as 10.00."),
        "allowsPartPayment": FieldRule(title: "Let the caller pay a part of the amount", standard: false),
        "maximumDeclines": FieldRule(.integer(1...10), standard: 3),
        "hasUniqueReferences": FieldRule(
            title: "Each reference names one invoice or order",
            note: "An unknown outcome then prevents all payments with its reference, also by another card."),
        "needsVerification": FieldRule(
            title: "Only for verified callers", note: "The call must have passed an authenticate step with a code.",
            standard: true),
        "timeoutSeconds": FieldRule(.integer(1...30), title: "Gateway timeout (seconds)", standard: 10),
        "division": FieldRule(.identifier),
    ]

    let name: String
    let url: String
    let secretKey: String?
    let rest: GatewayInterface?
    package let currency: String
    let cards: [CardBrand]
    let cardsWithoutCode: [CardBrand]
    let minimumAmount: String?
    let allowsPartPayment: Bool
    let maximumDeclines: Int
    let hasUniqueReferences: Bool?
    let needsVerification: Bool
    let timeoutSeconds: Int
    package let division: String?

    package var secretDestination: [String] {
        [OutboundClient.origin(of: url)] + (rest?.tokenUrl.map { [$0] } ?? [])
    }

    package var newValues: [String] { rest == nil ? [] : ["/rest"] }

    var knownGateway: KnownGateway? { rest.flatMap { KnownGateway(url: url, charge: $0.charge) } }

    private var unit: GatewayUnit {
        guard let rest else { return .stripe(currency) }
        let own = knownGateway?.unit(of: currency) ?? .iso(currency)
        guard let decimals = rest.decimals, decimals != own.decimals || own.scale != 1 else { return own }
        return GatewayUnit(decimals: decimals)
    }

    func money(_ text: String) -> Money? { Money(text, currency: currency, unit: unit) }

    package func money(typed text: String) -> Money? { Money(typed: text, currency: currency, unit: unit) }

    static func isEncrypted(_ url: String) -> Bool {
        url.fits(pattern: #"https://.*|http://(127\.0\.0\.1|localhost|\[::1\])(:[0-9]*)?(/.*)?"#)
    }

    package func problems(checkedWith services: Services) throws -> [FieldProblem] {
        let hasSpaces = rest == nil && secretKey?.contains(" ") == true
        let checks: KeyValuePairs<String, String?> = [
            "/url": GatewayPreset.problem(ofPlaceholderIn: url) ?? services.outbound.policy.problem(ofURL: url)
                ?? (Self.isEncrypted(url) ? nil : "must use https"),
            "/secretKey": hasSpaces || secretKey?.fits(pattern: "[!-~]([ -~]*[!-~])?") == false
                ? "must be ASCII without spaces" : nil,
            "/currency": currency.fits(pattern: "[A-Z]{3}") ? nil : "must be three capitals, such as EUR",
            "/minimumAmount": minimumAmount.map { money($0) == nil } == true
                ? "must be an amount of this currency, such as 10.00" : nil,
        ]
        let own = checks.compactMap { pointer, detail in detail.map { FieldProblem(pointer, $0) } }
        return try own + (rest?.problems(at: url, services) ?? []).filter { !own.map(\.pointer).contains($0.pointer) }
    }

    package static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) throws {
        if let new, new.secretKey == nil { throw Problem.invalid("/secretKey", "is required") }
    }
}
