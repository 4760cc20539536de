import AppCore
import Cryptography
import Foundation
import JSONDocuments

/// A payment, without its card.
package struct Payment: APIModel {
    package enum State: String, Choice {
        case entering, charging, paid, declined, abandoned, failed, unknown
    }

    package static let rules = [
        "agent": FieldRule(note: "The agent who started it."), "card": FieldRule(note: "The last four digits."),
        "settledAt": FieldRule(note: "Present if the outcome was unknown until then."),
        "settledBy": FieldRule(note: "The user who entered the outcome. Absent after a look-up."),
    ]

    package let id: String
    let application: String
    let agent: String?
    package var state = State.entering
    package let currency: String
    package var amount: String?
    let reference: String?
    package var transaction: String?
    package var card: String?
    var declines = 0
    let startedAt: Date
    var settledAt: Date?
    var settledBy: String?

    /// Identifies the charge of the present card at the gateway, and is the same in each of its attempts.
    var chargeKey: String { "\(id)-\(declines)" }

    /// Returns the id of a flow step's payment. It keeps ``chargeKey`` within the 30 characters that Checkout.com
    /// allows for American Express.
    /// - Parameter key: the run's key, a hyphen and the step's number.
    static func id(forKey key: String) -> String {
        idPrefix(ofRun: String(key[..<(key.lastIndex(of: "-") ?? key.endIndex)])) + digest(of: [key]).prefix(10)
    }

    private static func idPrefix(ofRun key: String) -> String { String(digest(of: [key]).prefix(14)) }

    /// Whether the run with this key has taken it.
    ///
    /// An earlier release used the step's whole key as the id. No migration can shorten such an id: the gateway knows
    /// the charge by it, and a repair rebuilds it from the ``PaymentTrail`` in the cluster.
    package func belongs(toRun key: String) -> Bool { id.hasPrefix(Self.idPrefix(ofRun: key)) || id.hasPrefix(key) }

    /// Returns the payment as it is while this card is charged.
    func charging(_ entry: CardEntry) -> Payment {
        var payment = self
        payment.state = .charging
        payment.amount = entry.amount?.text
        payment.card = entry.values[.number].map { String($0.suffix(4)) }
        return payment
    }

    /// Whether the card was charged, or was at one time thought to be.
    var hasReachedGateway: Bool { [.paid, .charging, .unknown].contains(state) || settledAt != nil }

    /// The same for each repetition of this charge, in any call.
    var chargeDigest: String { Self.digest(of: [application, reference, amount, card]) }
    var referenceDigest: String? { reference.map { Self.digest(of: [application, $0]) } }
    var digests: [String] { [chargeDigest, referenceDigest].compactMap(\.self) }

    private static func digest(of parts: [String?]) -> String {
        Secrets.hex(Secrets.sha256(Array(parts.map { $0 ?? "" }.joined(separator: "\0").utf8)))
    }

    /// Returns the result in a call's attributes if it is paid or unknown.
    static func chargedState(in attributes: [String: String]) -> State? {
        [State.paid, .unknown].first { $0.rawValue == attributes["paymentResult"] }
    }

    /// Returns a gateway's id of the charge, unless it is no id or could hold the card.
    /// - Parameter secrets: the card's other fields, while they are known.
    func storable(_ id: String?, secrets: [String] = []) -> String? {
        guard let id, id.fits(pattern: "[A-Za-z0-9_.:=+#|/-]{1,128}") else { return nil }
        let words = id.split { !$0.isLetter && !$0.isNumber }
        let hasNumber = id.split(whereSeparator: \.isLetter).map { $0.filter(\.isNumber) }.contains { digits in
            digits.indices.map { digits[...$0] }.contains { start in
                start.hasSuffix(card ?? "") && (12...19).contains { CardBrand.isValid(number: "\(start.suffix($0))") }
            }
        }
        return hasNumber || words.contains { secrets.contains(String($0)) } ? nil : id
    }
}
