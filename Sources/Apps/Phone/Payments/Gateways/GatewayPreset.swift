import AppCore

/// The settings for a gateway, after its published OpenAPI document.
struct GatewayPreset: APIModel {
    let id: String
    let name: String
    let url: String
    let rest: GatewayInterface
    let steps: [String]

    static var route: Route {
        Route(
            .get, "/payment-gateway-presets", "List the settings for known payment gateways",
            access: .permission(.readApplications)
        ) { _, _ in ItemList([checkout, adyen]) }
    }

    /// Returns a problem if a preset's URL or body still has a part that administrators must replace.
    static func problem(ofPlaceholderIn text: String) -> String? {
        text.contains("YOUR_") ? "still has a placeholder that starts with YOUR_" : nil
    }

    private static let checkout = GatewayPreset(
        id: "checkout", name: "Checkout.com", url: "https://YOUR_PREFIX.api.sandbox.checkout.com",
        rest: interface(
            header: nil,
            charge: GatewayRequest(
                method: "POST", path: "/payments", headers: [.init(name: "Cko-Idempotency-Key", value: key)],
                body: """
                    {
                      "source": {
                        "type": "card",
                        "number": "{{input.cardNumber}}",
                        "expiry_month": {{int(input.cardMonth)}},
                        "expiry_year": {{int(input.cardYear)}},
                        "cvv": {{input.cardCode}}
                      },
                      "amount": {{input.minorAmount}},
                      "currency": "{{input.currency}}",
                      "payment_type": "MOTO",
                      "reference": "{{input.key}}",
                      "description": {{input.reference}},
                      "processing_channel_id": "YOUR_PROCESSING_CHANNEL"
                    }
                    """,
                form: [], approved: "status == 201 && body.approved", declined: "status == 201 && !body.approved",
                failed: nil, transaction: "body.id"),
            lookUp: GatewayRequest(
                method: "GET", path: "/payments?reference=\(key)", headers: [], body: nil, form: [],
                approved: "body.data[0].status in ['Authorized', 'Captured']",
                declined: "body.data[0].status == 'Declined'", failed: "status == 200 && body.total_count == 0",
                transaction: "body.data[0].id")),
        steps: [
            "Ask Checkout.com to allow full card details and MOTO payments for your account.",
            "Enter a secret key that may request and read payments.",
            "Replace YOUR_PREFIX in the URL with the first eight characters of your client ID, after cli_.",
            "Replace YOUR_PROCESSING_CHANNEL in the charge's body.",
            "The URL is that of the sandbox. After a test, enter your account's live URL and key.",
        ])

    private static let adyen = GatewayPreset(
        id: "adyen", name: "Adyen", url: "https://checkout-test.adyen.com/v71",
        rest: interface(
            header: "X-API-Key",
            charge: GatewayRequest(
                method: "POST", path: "/payments", headers: [.init(name: "Idempotency-Key", value: key)],
                body: """
                    {
                      "paymentMethod": {
                        "type": "scheme",
                        "number": "{{input.cardNumber}}",
                        "expiryMonth": "{{input.cardMonth}}",
                        "expiryYear": "{{input.cardYear}}",
                        "cvc": {{input.cardCode}}
                      },
                      "amount": {"value": {{input.minorAmount}}, "currency": "{{input.currency}}"},
                      "shopperInteraction": "Moto",
                      "reference": "{{input.key}}",
                      "merchantOrderReference": {{input.reference}},
                      "merchantAccount": "YOUR_MERCHANT_ACCOUNT",
                      "returnUrl": "https://YOUR_WEBSITE"
                    }
                    """,
                form: [], approved: "body.resultCode == 'Authorised'", declined: "body.resultCode == 'Refused'",
                failed: "status in [400, 401, 403, 422] || body.resultCode in ['Error', 'Cancelled']",
                transaction: "body.pspReference"),
            lookUp: nil),
        steps: [
            "Ask Adyen to allow raw card data and MOTO payments, and set payments to be captured automatically.",
            "Enter an API key as the secret key.",
            "Replace YOUR_MERCHANT_ACCOUNT and YOUR_WEBSITE in the charge's body.",
            "The URL is that of the test system. After a test, enter your account's live URL and key.",
        ])

    private static let key = "{{input.key}}"

    private static func interface(header: String?, charge: GatewayRequest, lookUp: GatewayRequest?) -> GatewayInterface
    {
        GatewayInterface(
            authentication: header == nil ? .bearer : .header, headerName: header, username: nil, tokenUrl: nil,
            scope: nil, clientAuthentication: nil, decimals: nil, charge: charge, isIdempotent: true, lookUp: lookUp)
    }
}
