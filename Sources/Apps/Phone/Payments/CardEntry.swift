import CallControl
import FlowEngine
import Foundation
import Localization

/// The dialog that collects an amount and a card. Each field is read back and confirmed.
package struct CardEntry: Sendable {
    package enum Field: String, Sendable {
        case amount, number, expiry, code
    }

    package struct Question: Equatable, Sendable {
        /// Spoken in order. Each digit of a card is a text of its own, so that no sound holds more than one.
        package var texts: [SpokenMessage]
        package var maximumKeys: Int
        /// The request to confirm the texts. It follows them, and no earlier key answers it.
        package var confirmation: SpokenMessage?
    }

    package enum Step: Equatable, Sendable {
        case ask(Question)
        case complete
        /// One field was wrong or missing too often.
        case exhausted
    }

    private static let attemptLimit = 4

    package private(set) var field = Field.number
    package private(set) var amount: Money?
    package private(set) var values: [Field: String] = [:]
    private let application: PaymentApplication
    private let due: Money?
    private let language: LanguageTag
    private let now: Date
    private var isConfirming = false
    private var failures = 0

    /// - Parameter due: nil lets the caller type an amount.
    package init(_ application: PaymentApplication, due: Money?, language: LanguageTag, now: Date) {
        self.application = application
        self.due = due
        self.language = language
        self.now = now
        amount = due
        if due == nil || application.allowsPartPayment { field = .amount }
    }

    package var opening: Step { ask(after: due.map { SpokenText.Card.amountDue($0.spoken(in: language)) }) }

    /// Forgets a declined card, and asks for another.
    package mutating func restart() -> Step {
        values = [:]
        field = .number
        failures = 0
        return ask(after: SpokenText.Card.declined)
    }

    /// - Parameter keys: nil after silence.
    package mutating func take(_ keys: String?) -> Step {
        guard let keys else { return fail(nil) }
        guard isConfirming else {
            if let problem = accept(keys) { return fail(problem) }
            isConfirming = true
            return ask(after: nil)
        }
        guard keys == "1" else {
            isConfirming = keys != "2"
            return fail(nil)
        }
        let needsCode = brand.map { !application.cardsWithoutCode.contains($0) } ?? true
        let order: [Field] = [.amount, .number, .expiry] + (needsCode ? [.code] : [])
        isConfirming = false
        failures = 0
        guard let next = order.drop(while: { $0 != field }).dropFirst().first else { return .complete }
        field = next
        return ask(after: nil)
    }

    var brand: CardBrand? { values[.number].flatMap(CardBrand.init(number:)) }

    private mutating func fail(_ problem: CustomerText?) -> Step {
        failures += 1
        return failures >= Self.attemptLimit ? .exhausted : ask(after: problem)
    }

    /// Returns why the keys are refused.
    private mutating func accept(_ keys: String) -> CustomerText? {
        switch field {
        case .amount:
            guard let typed = keys.isEmpty ? due : application.money(keys) else {
                return SpokenText.Card.invalidAmount
            }
            let minimum = application.minimumAmount.flatMap(application.money(_:))
            if let minimum, typed != due, typed.minor < minimum.minor {
                return SpokenText.Card.minimum(minimum.spoken(in: language))
            }
            if let due, typed.minor > due.minor { return SpokenText.Card.aboveDue }
            amount = typed
        case .number:
            guard CardBrand.isValid(number: keys) else { return SpokenText.Card.invalidNumber }
            guard CardBrand(number: keys).map(application.cards.contains) == true else {
                return SpokenText.Card.brandRefused
            }
        case .expiry:
            // The holder can be anywhere, so a month is over only once it has ended in every time zone.
            let today = Calendar(identifier: .gregorian).dateComponents(in: .gmt, from: now - 12 * 3_600)
            guard keys.count == 4, let month = Int(keys.prefix(2)), let year = Int(keys.suffix(2)),
                (1...12).contains(month)
            else { return SpokenText.Card.invalidDate }
            guard (2_000 + year, month) >= (today.year ?? 0, today.month ?? 0) else { return SpokenText.Card.expired }
        case .code:
            guard keys.count == brand?.codeLength, keys.allSatisfy(\.isNumber) else {
                return SpokenText.Card.invalidCode
            }
        }
        values[field] = keys
        return nil
    }

    private func ask(after notice: CustomerText?) -> Step {
        var question = isConfirming ? readBack : request
        if let notice { question.texts.insert(SpokenMessage(notice), at: 0) }
        return .ask(question)
    }

    private var readBack: Question {
        let value =
            field == .amount ? [amount?.spoken(in: language) ?? ""] : values[field, default: ""].map(String.init)
        let entered = [SpokenMessage(SpokenText.Card.readBack)] + value.map { SpokenMessage($0) }
        return Question(texts: entered, maximumKeys: 1, confirmation: SpokenMessage(SpokenText.Card.confirmation))
    }

    private var request: Question {
        func question(_ texts: [CustomerText], keys: Int) -> Question {
            Question(texts: texts.map { SpokenMessage($0) }, maximumKeys: keys)
        }
        return switch field {
        case .amount:
            question([SpokenText.Card.amountQuestion] + (due == nil ? [] : [SpokenText.Card.payInFull]), keys: 12)
        case .number: question([SpokenText.Card.numberQuestion], keys: 32)
        case .expiry: question([SpokenText.Card.expiryQuestion], keys: 4)
        case .code: question([SpokenText.Card.codeQuestion], keys: brand?.codeLength ?? 3)
        }
    }
}
