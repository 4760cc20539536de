import Alerts
import AppCore
import DataActions
import Database
import Foundation
import JSONDocuments

/// Numbers and addresses that campaigns and agents leave alone: stored here, or known to a provider.
package struct DoNotContactList: ConfigurationKind {
    package static let lastingChanges: LastingChanges = .creation
    package static let info = KindInfo.outbound(
        "do-not-contact-lists", "Do-not-contact lists", "do-not-contact list",
        "Numbers and email addresses that campaigns and agents leave alone.")
    package static let parts = [KindPart("do_not_contact", key: "list", columns: "id, list, expires_at, source, time")]
    package static let lossOnDeletion: String? = "Its entries apply again, but no longer show their addresses."
    package static let refusesDeletionInUse = true
    package static let rules = [
        "name": FieldRule(.text(1...200)),
        "providerUrl": FieldRule(
            .text(1...2_000), title: "Provider's URL",
            note: "A service with Tandem's own protocol. With dncScrub, it replaces that service's address."),
        "dncScrub": FieldRule(title: "DNCScrub", note: "Asks DNC.com's service, with providerToken as the API key."),
        "providerAction": FieldRule(
            .identifier, title: "Provider's data action",
            note: "Asks any other service. It gets address, nationalNumber or channel, and returns allowed.",
            references: "data-actions"),
        "providerCacheMinutes": FieldRule(
            .integer(1...44_640), title: "Reuse answers for (minutes)",
            note: "By default 60, or ten seconds with Tandem's own protocol."),
        "providerChecksAgents": FieldRule(
            title: "Check agents' calls",
            note: "Also asks the provider before agents' calls. On by default."),
        "providerToken": FieldRule(
            .text(1...4_000), title: "Provider's token", note: "A bearer token, or DNCScrub's API key.", isSecret: true),
        "country": FieldRule(.text(2...2), note: "Of national numbers, as DE; by default the organization's."),
        "campaignsOnly": FieldRule(
            title: "Campaigns only", note: "Agents and single messages may still reach its entries."),
        "division": FieldRule(.identifier),
    ]

    let name: String
    let providerUrl: String?
    let providerToken: String?
    let dncScrub: DNCScrub?
    let providerAction: String?
    let providerCacheMinutes: Int?
    let providerChecksAgents: Bool?
    let country: String?
    let campaignsOnly: Bool?
    package let division: String?

    package var secretDestination: [String] { [serviceURL.map(OutboundClient.origin)].compactMap(\.self) }
    package var newValues: [String] {
        providerAction != nil ? ["/providerAction"] : dncScrub != nil ? ["/dncScrub"] : []
    }

    var serviceURL: String? { providerUrl ?? (dncScrub == nil ? nil : DNCScrub.url) }
    var hasProvider: Bool { serviceURL != nil || providerAction != nil }
    var providerName: String {
        providerAction.map { "data-actions/\($0)" } ?? serviceURL.flatMap { URL(string: $0)?.host() } ?? ""
    }
    var cacheTime: TimeInterval { providerCacheMinutes.map { TimeInterval($0 * 60) } ?? (isCommercial ? 3_600 : 10) }
    var checksAgents: Bool { hasProvider && campaignsOnly != true && providerChecksAgents != false }
    private var isCommercial: Bool { dncScrub != nil || providerAction != nil }

    /// - Parameter divisions: `*` stands for all.
    func appliesToAgents(of divisions: [String]) -> Bool {
        campaignsOnly != true && division.map { divisions.contains($0) || divisions.contains("*") } ?? true
    }

    package func problems(checkedWith services: Services) async throws -> [FieldProblem] {
        var problems = ContactList.problems(ofCountry: country)
        if let problem = providerUrl.flatMap(services.outbound.policy.problem) {
            problems.append(FieldProblem("/providerUrl", problem))
        }
        if providerToken?.fits(pattern: "[!-~]+") == false {
            problems.append(FieldProblem("/providerToken", "must be ASCII, without spaces"))
        }
        if let providerAction, let problem = try await problem(ofAction: providerAction, services) {
            problems.append(FieldProblem("/providerAction", problem))
        }
        return problems
    }

    private func problem(ofAction id: String, _ services: Services) async throws -> String? {
        guard serviceURL == nil else { return "cannot be combined with providerUrl or dncScrub" }
        guard let contract = try await DataActionRunner(services).contract(of: id, from: division) else {
            return "names none of the data actions that are shared or in the same division"
        }
        let names = contract.inputs.map(\.name)
        guard names.contains("address") || names.contains("nationalNumber"),
            contract.inputs.allSatisfy({ !$0.isRequired || ProviderClient.actionInputs.contains($0.name) })
        else { return "must have the input address or nationalNumber, and may require only channel besides" }
        let hasVerdict = contract.outputs.contains { $0.name == "allowed" && $0.type == .boolean && !$0.isSensitive }
        return hasVerdict ? nil : "must have a boolean output named allowed that is not sensitive"
    }

    package static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        if new?.checksAgents != true {
            try await AlertInbox(services).resolve(DoNotContactProviders.alertKey(id), in: transaction)
        }
        guard new == nil else { return }
        try await DoNotContactStore.deleteAll(of: id, in: transaction)
    }
}
