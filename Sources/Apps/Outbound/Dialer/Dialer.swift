import AppCore
import Campaigns
import Database
import Flows
import Foundation
import Calls

/// Places the calls of campaigns, on the instance that carries calls.
package enum Dialer: DialingFeature, CampaignFeature {
    package static let name = "dialer"
    package static let migrations: [String] = []

    package static func declare(in declarations: inout Registry.Declarations) {
        declarations.provide((any DialingFeature.Type).self, by: Self.self)
        declarations.provide((any CampaignFeature.Type).self, by: Self.self)
    }

    package static func personalData(_ services: Services) -> (any PersonalData)? { CalledContacts(services: services) }
    package static func install(in registry: inout Registry, _ services: Services) {}
    package static func runner(_ stores: CampaignStores) -> any CampaignRunner { StartCheck(services: stores.services) }

    package static func source(for line: OutboundLine, _ services: Services) -> any CallSource {
        CampaignCalls(line: line, ledger: AttemptLedger(CampaignStores(services)))
    }
}

private struct StartCheck: CampaignRunner {
    let services: Services

    func problem(starting plan: CampaignPlan) async throws -> String? {
        guard let dialing = plan.campaign.dialing else { return nil }
        guard try await Calls.isRunning(services) else { return "No instance carries phone calls." }
        for case let flow? in [dialing.flow, dialing.machineFlow]
        where try await FlowLibrary(services).program(flow, of: .conversation, for: plan.campaign.division) == nil {
            return "\"\(flow)\" is not a published flow that is shared or in the same division."
        }
        return try await plan.problem(ofQueue: plan.campaign.queue, taking: "voice", services)
    }

    /// ``DialLoop`` does the work, because only its instance can place calls.
    func work(on plan: CampaignPlan) {}
}

/// Erases the contacts who have the number of an erased customer's call.
private struct CalledContacts: ConversationAddressData {
    let kind = "calledContacts"
    let services: Services

    func conversations(after cursor: String, limit: Int) -> SQL { "SELECT '' AS conversation WHERE false" }
    func erase(_ conversations: [String], in transaction: Transaction) {}
    func export(_ conversations: [String], limit: Int) -> KeyValuePairs<String, SQL> { [:] }

    func addresses(of conversation: String, in transaction: Transaction) async throws -> [String] {
        try await Calls.numbers(in: [conversation], transaction)
    }

    func erase(address: String, receivedBy time: Date, in transaction: Transaction) async throws {
        try await ContactData.erase(
            addresses: services.withoutHeld([address]), receivedBy: time, services, in: transaction)
    }

    func arrivals(under address: String) -> SQL { ContactData.arrivals(under: address) }
}
