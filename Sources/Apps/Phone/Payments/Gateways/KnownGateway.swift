import Foundation

/// A gateway with rules of its own. They apply to every application that sends to it, whether or not from a preset.
enum KnownGateway: CaseIterable {
    case adyen, checkout

    /// Recognizes the gateway by its domain or, behind a proxy, by the fields that only its charges have.
    init?(url: String, charge: GatewayRequest) {
        let host = "." + (URL(string: url)?.host()?.lowercased() ?? "")
        let found =
            Self.allCases.first { $0.domains.contains { host.hasSuffix(".\($0)") } }
            ?? Self.allCases.first { $0.fields.allSatisfy { charge.body?.contains("\"\($0)\"") == true } }
        guard let found else { return nil }
        self = found
    }

    private var domains: [String] {
        switch self {
        case .adyen: ["adyen.com", "adyenpayments.com"]
        case .checkout: ["checkout.com"]
        }
    }

    private var fields: [String] {
        switch self {
        case .adyen: ["merchantAccount", "shopperInteraction"]
        case .checkout: ["processing_channel_id", "source"]
        }
    }

    func unit(of currency: String) -> GatewayUnit {
        switch self {
        case .adyen: .adyen(currency)
        case .checkout: .checkout(currency)
        }
    }

    /// Cuts a payment's reference to the length of the gateway's description.
    func fitting(reference: String) -> String {
        var fitting = reference
        while self == .checkout, fitting.utf16.count > 100 { fitting.removeLast() }
        return fitting
    }
}
