import AppCore
import Channels
import JSONDocuments
import TandemSDK

/// The behaviour that all accounts of the channel `sms` share.
protocol SMSAccount: ChannelAccount {
    var number: String { get }
    var consentKeywords: ConsentKeywords { get }
}

extension SMSAccount {
    static var channel: String { "sms" }
    static var textLimit: Int { 1_600 }
    static func normalized(_ address: String) -> String? { SMSAddress.normalized(address) }

    static func numberRules(_ own: [String: FieldRule]) -> [String: FieldRule] {
        var rules = accountRules(own)
        rules["number"] = FieldRule(.text(1...40), note: "As +12025550123, a short code, or a sender name.")
        rules["consentKeywords"] = FieldRule(title: "Opt-out, opt-in and help", standard: [:])
        return rules
    }

    var ownAddress: String { Self.normalized(number) ?? number }
    var keywords: ConsentKeywords? { consentKeywords }

    var numberProblems: [FieldProblem] {
        let forms = "a phone number with + and country code, a short code, or a name of up to 11 letters and digits"
        return Self.normalized(number) == nil ? [FieldProblem("/number", "must be \(forms)")] : []
    }

    /// Many gateways let a sender choose any number.
    var senderBasis: CustomerBasis { .senderAddress }

    func contact(of address: String, _ context: ChannelContext) -> NewConversation.Contact {
        address.hasPrefix("+") ? .init(phone: address) : .init(handle: "\(Self.channel):\(address)")
    }

    func requireNumber(_ recipient: String) throws {
        guard SMSAddress(recipient).isAlphanumeric else { return }
        throw ChannelFailure.rejected("This sender has a name instead of a number, and cannot receive messages.")
    }
}
