import AppCore
import CallControl
import FlowEngine
import Foundation
import JSONDocuments
import Localization

/// Takes one payment on a call.
package struct PaymentSession: Sendable {
    package static let charging = Payment.State.charging.rawValue
    private static let repairWaitSeconds = 20
    private static let repeatQuestionLimit = 3

    private let services: Services
    private let store: PaymentStore
    private let conversation: String
    private let division: String
    private let agent: String?

    /// - Parameter agent: the agent who started the payment.
    package init(_ services: Services, conversation: String, division: String, agent: String?) {
        self.services = services
        store = PaymentStore(services)
        self.conversation = conversation
        self.division = division
        self.agent = agent
    }

    /// Returns the result for the payment step. A repetition with the same key charges nothing that may have been
    /// charged.
    /// - Parameter attributes: the call's, which outlast a restore of the database.
    package func take(
        application id: String, amount: String?, reference: String?, attributes: [String: String], key: String,
        on keypad: some Keypad
    ) async throws -> FlowResult {
        try await store.abandonEntries(of: conversation)
        let all = try await store.payments(of: conversation)
        let earlier = all.first { $0.id == Payment.id(forKey: key) }
        if let earlier, earlier.state != .entering, earlier.state != .abandoned {
            try await keypad.say(Self.announcement(of: earlier))
            return Self.result(of: earlier)
        }
        if let obstacle = Self.obstacle(after: all, attributes) { return .failure(obstacle) }
        guard
            let application = try await ConfigurationStore<PaymentApplication>(services).document(
                id, usableIn: division)
        else { return .failure("The payment application \"\(id)\" is not available.") }
        let isVerified = attributes[Authentication.attribute] == Authentication.verified.rawValue
        guard isVerified || !application.needsVerification else { return .failure("The caller is not verified.") }
        let due = amount.flatMap { application.money($0) ?? application.money(typed: $0) }
        guard amount == nil || due != nil else {
            return .failure("The amount is not valid in \(application.currency).")
        }
        if let exposure = try await keypad.exposure() { return .failure(exposure) }
        let payment = Payment(
            id: Payment.id(forKey: key), application: id, agent: agent, currency: application.currency,
            amount: due?.text,
            reference: reference.map { String($0.prefix(200)) }, declines: earlier?.declines ?? 0,
            startedAt: services.now)
        try await save(payment)
        return try await collect(payment, due: due, application, on: keypad)
    }

    /// Asks for cards and charges them, until the payment has a result.
    private func collect(
        _ started: Payment, due: Money?, _ application: PaymentApplication, on keypad: some Keypad
    ) async throws -> FlowResult {
        var payment = started
        var entry = CardEntry(application, due: due, language: keypad.language, now: services.now)
        var step = entry.opening
        var detail: String?
        while payment.state == .entering {
            switch step {
            case .ask(let question):
                await keypad.show(stage: entry.field.rawValue)
                step = entry.take(try await abandoning(payment) { try await keypad.ask(question) })
            case .exhausted:
                payment.state = .failed
                detail = "The caller did not enter a valid \(entry.field.rawValue)."
                try await save(payment)
            case .complete:
                let next = payment.charging(entry)
                let confirmed = try await abandoning(payment) {
                    try await confirmRepetition(by: next, application, on: keypad)
                }
                guard let confirmed else {
                    payment.state = .failed
                    detail = EarlierCharges.repetition
                    try await save(payment)
                    continue
                }
                await keypad.show(stage: Self.charging)
                try await keypad.say(SpokenMessage(SpokenText.Card.processing))
                (payment, detail) = try await charge(entry, next, application, repeating: confirmed)
                step = entry.restart()
            }
        }
        let isRepetition = detail == EarlierCharges.repetition
        try await keypad.say(isRepetition ? SpokenMessage(SpokenText.Card.notRepeated) : Self.announcement(of: payment))
        var result = Self.result(of: payment)
        result.detail = detail ?? result.detail
        return result
    }

    /// Records the payment as abandoned if a question ends with an error, such as a hang-up.
    private func abandoning<Answer>(_ payment: Payment, ask: () async throws -> Answer) async throws -> Answer {
        do {
            return try await ask()
        } catch {
            var abandoned = payment
            abandoned.state = .abandoned
            Task { [abandoned] in try await save(abandoned) }
            throw error
        }
    }

    /// Tells the caller if the same payment has been made, and asks whether to make it again.
    /// - Returns: the ids of the payments that the charge may repeat; nil if there must be no charge.
    private func confirmRepetition(
        by payment: Payment, _ application: PaymentApplication, on keypad: some Keypad
    ) async throws -> Set<String>? {
        let earlier = try await earlierCharges(like: payment, application)
        guard !earlier.paid.isEmpty else { return [] }
        let notice = SpokenMessage(
            payment.reference == nil ? SpokenText.Card.paidWithCard : SpokenText.Card.paidForReference)
        if application.hasUniqueReferences == true, earlier.isPaidWithSameCard {
            try await keypad.say(notice)
            return nil
        }
        let question = CardEntry.Question(
            texts: [notice], maximumKeys: 1, confirmation: SpokenMessage(SpokenText.Card.repeatQuestion))
        for _ in 0..<Self.repeatQuestionLimit {
            let key = try await keypad.ask(question)
            if key == "1" { return earlier.paid }
            if key == "2" { break }
        }
        return nil
    }

    private func earlierCharges(
        like payment: Payment, _ application: PaymentApplication
    ) async throws -> EarlierCharges {
        try await EarlierCharges(
            like: payment, in: division, byReference: application.hasUniqueReferences == true, services)
    }

    private static func obstacle(after payments: [Payment], _ attributes: [String: String]) -> String? {
        if payments.contains(where: { $0.state == .charging || $0.state == .unknown }) {
            return "The outcome of an earlier payment in this call is unknown."
        }
        let isLost = Payment.chargedState(in: attributes) != nil && !payments.contains(where: \.hasReachedGateway)
        return isLost ? "This call has had a payment whose record is lost. Look for it at the gateway." : nil
    }

    /// A hang-up cancels the wait, but neither the charge nor its record.
    private func charge(
        _ card: CardEntry, _ before: Payment, _ application: PaymentApplication, repeating confirmed: Set<String>
    ) async throws -> (Payment, String?) {
        let (results, continuation) = AsyncThrowingStream.makeStream(of: (Payment, String?).self)
        Task {
            do {
                let (payment, detail) = try await chargeAndRecord(card, before, application, repeating: confirmed)
                guard case .terminated = continuation.yield((payment, detail)), payment.state == .paid else { return }
                try await UnknownPayments(services: services).reportUnreceived(payment, in: division)
            } catch {
                continuation.finish(throwing: error)
            }
        }
        for try await result in results { return result }
        throw CancellationError()
    }

    private func chargeAndRecord(
        _ card: CardEntry, _ before: Payment, _ application: PaymentApplication, repeating confirmed: Set<String>
    ) async throws -> (Payment, String?) {
        var payment = before
        var detail: String?
        switch try await outcome(of: card, payment, application, repeating: confirmed) {
        case .paid(let id):
            payment.state = .paid
            payment.transaction = payment.storable(id, secrets: [.code, .expiry].compactMap { card.values[$0] })
        case .failed(let reason):
            payment.state = .failed
            detail = reason
        case .unknown: payment.state = .unknown
        case .declined:
            payment.declines += 1
            payment.state = .declined
        }
        // Without this trace, a repair takes the outcome for unknown.
        Task { [payment] in try await trace(payment, application) }
        let mayRetry = payment.state == .declined && payment.declines < application.maximumDeclines
        for pause in [1, 5, 25, 0] {
            do {
                try await store.save(
                    payment, of: conversation, in: division, gateway: application.url, mayRetry: mayRetry)
                break
            } catch {
                try? await Task.sleep(for: .seconds(pause))
            }
        }
        if mayRetry { payment.state = .entering }
        return (payment, detail)
    }

    /// Records the charge before it is sent, in the database and in the cluster. Throws only if nothing was sent.
    private func outcome(
        of card: CardEntry, _ payment: Payment, _ application: PaymentApplication, repeating confirmed: Set<String>
    ) async throws -> GatewayOutcome {
        guard try await waitForRepair(of: payment.application) else {
            return .failed(
                "The database is being repaired, and may lack an earlier payment. Try again in a few minutes.")
        }
        // Stored before the check, so that of two simultaneous charges at least one sees the other.
        try await store.save(payment, of: conversation, in: division, gateway: application.url)
        do {
            let obstacle = try await earlierCharges(like: payment, application).obstacle(confirmed: confirmed)
            if let obstacle { return .failed(obstacle) }
            try await trace(payment, application)
        } catch {
            services.failures.report("a card was not charged, because the charge could not be recorded", error)
            return .failed("The database or the cluster is unavailable, so the card was not charged.")
        }
        let gateway = application.gateway(services)
        let outcome = await gateway.charge(card, as: payment, in: division)
        guard case .unknown = outcome, application.rest != nil else { return outcome }
        let found = await gateway.lookUp(payment)
        // A charge that the gateway does not know yet may still be in flight.
        if case .failed = found { return .unknown }
        return found
    }

    /// Returns false if records may still be missing.
    private func waitForRepair(of application: String) async throws -> Bool {
        for _ in 0..<Self.repairWaitSeconds {
            if try await !DatabaseRollbacks(services).isRepairPending(),
                try await !GatewayReconciliation(services: services).blocks(application)
            {
                return true
            }
            try await Task.sleep(for: .seconds(1))
        }
        return false
    }

    private func trace(_ payment: Payment, _ application: PaymentApplication) async throws {
        try await PaymentTrail(services: services).append(
            payment, of: conversation, in: division, gateway: application.url)
    }

    private func save(_ payment: Payment) async throws { try await store.save(payment, of: conversation, in: division) }

    private static func announcement(of payment: Payment) -> SpokenMessage {
        let text =
            switch payment.state {
            case .paid: SpokenText.Card.paid(reference: payment.reference)
            case .declined: SpokenText.Card.declined
            case .unknown, .charging: SpokenText.Card.unconfirmed
            default: SpokenText.Card.failed
            }
        return SpokenMessage(text)
    }

    /// Returns the attributes of a conversation's last payment, after its flow was interrupted. No charge starts later.
    package static func latestAttributes(
        of conversation: String, _ services: Services
    ) async throws -> [String: String]? {
        let store = PaymentStore(services)
        try await store.abandonEntries(of: conversation)
        return try await store.payments(of: conversation).last.map(attributes)
    }

    /// Returns the outcome of the last payment that has charged a card, or may have.
    package static func latestCharge(
        of conversation: String, _ services: Services
    ) async throws -> (announcement: SpokenMessage, attributes: [String: String])? {
        let store = PaymentStore(services)
        try await store.abandonEntries(of: conversation)
        let charge = try await store.payments(of: conversation).last {
            [.paid, .charging, .unknown].contains($0.state)
        }
        return charge.map { (announcement(of: $0), attributes(of: $0)) }
    }

    private static func attributes(of payment: Payment) -> [String: String] {
        Dictionary(
            uniqueKeysWithValues: (result(of: payment).value.members ?? []).map { ($0.name, $0.value.text ?? "") })
    }

    private static func result(of payment: Payment) -> FlowResult {
        let state: Payment.State = [.charging: .unknown, .entering: .abandoned][payment.state] ?? payment.state
        let attributes: [String: String?] = [
            "paymentResult": state.rawValue, "paymentAmount": payment.amount, "paymentCurrency": payment.currency,
            "paymentTransaction": payment.transaction, "paymentCard": payment.card,
            "paymentDeclines": "\(payment.declines)",
        ]
        let members = attributes.sorted { $0.key < $1.key }.map {
            JSONValue.Member($0.key, $0.value.map(JSONValue.text) ?? .null)
        }
        var result = FlowResult(
            exit: state == .paid ? "next" : state == .declined ? "declined" : "failure", value: .object(members))
        if state == .unknown { result.detail = "The outcome of the payment is unknown." }
        return result
    }
}
