import AppCore
import Expressions
import Foundation
import JSONDocuments

/// A feature that takes the card payments of scripts' buttons.
package protocol ScriptPayments: Feature {
    /// Returns nil unless the division can use the flow, and the flow takes payments in one currency.
    static func terms(ofFlow id: String, in division: String?, _ services: Services) async throws -> PaymentTerms?
    /// Starts the flow in the agent's call. A `Problem` with a status below 500 means that it has not started.
    static func start(
        _ payment: ScriptPayment, of flow: String, inputs: [String: String], in conversation: String,
        _ services: Services) async throws
    /// Returns nil while the flow or its charge is in progress.
    /// - Parameter mayRun: false if the flow is known to have ended.
    static func outcome(
        of payment: ScriptPayment, mayRun: Bool, in conversation: String, _ services: Services
    ) async throws -> PaymentOutcome?
}

/// The inputs and currency of a flow that takes a payment.
package struct PaymentTerms: Sendable {
    let inputs: [String]
    let currency: String
    let amount: @Sendable (String) -> String?

    /// - Parameter amount: rewrites a typed amount as in `1234.50`, or returns nil if it cannot be charged.
    package init(inputs: [String], currency: String, amount: @escaping @Sendable (String) -> String?) {
        self.inputs = inputs
        self.currency = currency
        self.amount = amount
    }

    /// Returns the values that the agent confirms, and the flow's inputs.
    func quote(_ button: ScriptBlock, values: JSONValue) throws -> (PaymentQuote, inputs: [String: String]) {
        var texts: [String: String] = [:]
        for name in inputs { texts[name] = values[name].map(Self.text) ?? "" }
        if let long = texts.keys.sorted().first(where: { texts[$0, default: ""].count > 200 }) {
            throw Problem.conflict("The payment's \(long) is longer than 200 characters.")
        }
        var checked: String?
        // An empty amount would let the caller type any.
        if button.inputs?["amount"] != nil {
            let typed = values["amount"].map(Self.text) ?? ""
            // A number has no separator of thousands, and a leading zero shows that.
            checked = texts["amount"] == nil ? nil : amount(values["amount"]?.number == nil ? typed : "0" + typed)
            guard checked != nil else {
                throw Problem.conflict(
                    typed.isEmpty
                        ? "The payment has no amount."
                        : "The amount is not valid in \(currency). Enter it without separators of thousands, "
                            + "as in \(amount("1250.5") ?? "1250").")
            }
            texts["amount"] = checked
        }
        let reference = texts["reference"].flatMap { $0.isEmpty ? nil : $0 }
        return (PaymentQuote(amount: checked, currency: currency, reference: reference), texts)
    }

    /// Removes the binary error of a computed number, as in 19.99 * 3.
    private static func text(of value: JSONValue) -> String {
        guard case .number(let number) = value, abs(number) < 1e9 else { return TextTemplate.text(of: value) }
        return String(format: "%.6f", number).replacing(/\.?0+$/, with: "")
    }
}

/// A payment as the agent confirms it.
struct PaymentQuote: APIModel, Equatable {
    static let rules = ["amount": FieldRule(note: "Absent if the flow or the caller chooses it.")]
    let amount: String?
    let currency: String
    let reference: String?
}

/// The payment that one press of a button has started.
package struct ScriptPayment: APIModel {
    /// The key of the secure flow's run, by which its payments are found.
    package let key: String
    package let agent: String
    var hasStarted = false
}

package struct PaymentOutcome: Sendable {
    /// The names below `results.BUTTON`.
    static let names = ["result", "amount", "currency", "transaction", "card"]
    static let example = PaymentOutcome(
        result: "paid", amount: "49.90", currency: "EUR", transaction: "1", card: "4242")

    let result: String
    let values: JSONValue

    /// - Parameter result: paid, declined, abandoned, failed or unknown.
    package init(
        result: String, amount: String? = nil, currency: String? = nil, transaction: String? = nil, card: String? = nil
    ) {
        self.result = result
        values = GuidanceScope.object(
            Dictionary(uniqueKeysWithValues: zip(Self.names, [result, amount, currency, transaction, card])))
    }
}
