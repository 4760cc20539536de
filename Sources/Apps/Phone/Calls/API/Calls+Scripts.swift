import AgentScripts
import AppCore
import FlowEngine
import Flows
import Payments

/// Runs the payment of a script's button as a secure flow.
extension Calls: ScriptPayments {
    package static func terms(
        ofFlow id: String, in division: String?, _ services: Services
    ) async throws -> PaymentTerms? {
        guard let flow = try await FlowLibrary(services).program(id, of: .conversation, for: division)?.flow else {
            return nil
        }
        var applications: [PaymentApplication] = []
        for id in flow.references.filter({ $0.kind == .paymentApplications }).map(\.id).sorted() {
            if let found = try await ConfigurationStore<PaymentApplication>(services).document(id) {
                applications.append(found)
            }
        }
        guard let first = applications.first, applications.allSatisfy({ $0.currency == first.currency }) else {
            return nil
        }
        return PaymentTerms(inputs: flow.inputs, currency: first.currency) { first.money(typed: $0)?.text }
    }

    package static func start(
        _ payment: ScriptPayment, of flow: String, inputs: [String: String], in conversation: String,
        _ services: Services
    ) async throws {
        guard let call = try await call(of: payment.agent, in: conversation, services) else {
            throw Problem.conflict("A card payment needs a phone call with the customer.")
        }
        let choices: ItemList<PhoneCall.SecureFlowChoice> = try await relay(services).send(
            .secureFlows(user: payment.agent, call: call.id))
        guard choices.items.contains(where: { $0.id == flow }) else {
            throw Problem.conflict("The flow '\(flow)' is not one of the queue's secure flows. Ask your administrator.")
        }
        let command = CallCommand(action: .startSecureFlow, flow: flow, inputs: inputs)
        let _: NoContent = try await relay(services).send(
            .scriptPayment(user: payment.agent, call: call.id, command, key: payment.key))
    }

    package static func outcome(
        of payment: ScriptPayment, mayRun: Bool, in conversation: String, _ services: Services
    ) async throws -> PaymentOutcome? {
        do {
            if mayRun, try await call(of: payment.agent, in: conversation, services)?.state == .secure { return nil }
        } catch is Problem {
            // The phone system does not respond, so the flow may still run.
            return nil
        }
        let own = try await PaymentStore(services).payments(of: conversation).filter { $0.belongs(toRun: payment.key) }
        guard !own.contains(where: { $0.state == .charging }) else { return nil }
        guard let last = own.last(where: { $0.state == .unknown }) ?? own.last(where: { $0.state == .paid }) ?? own.last
        else { return PaymentOutcome(result: Payment.State.abandoned.rawValue) }
        return PaymentOutcome(
            result: (last.state == .entering ? .abandoned : last.state).rawValue, amount: last.amount,
            currency: last.currency, transaction: last.transaction, card: last.card)
    }

    private static func call(of agent: String, in conversation: String, _ services: Services) async throws -> PhoneCall?
    {
        guard try await relay(services).isConfigured() else { return nil }
        let phone: Phone = try await relay(services).send(.phone(user: agent))
        return phone.calls.first { $0.conversation == conversation }
    }
}
