import AppCore
import Database

/// Selects the do-not-contact lists that apply to an attempt: the shared ones and those of its divisions.
package struct ListScope: Sendable {
    /// `*` stands for all.
    let divisions: [String]
    /// A single message obeys only the lists that agents obey.
    let isCampaign: Bool
    /// These apply in any case.
    let named: [String]
    let ignored: [String]

    /// Reads the lists without a cache, so that a new one applies to the very next attempt.
    /// - Throws: a ``Problem`` if one that may apply cannot be read.
    func lists(_ services: Services, in database: any SQLExecutor) async throws -> [String: DoNotContactList] {
        let all = try await ConfigurationStore<DoNotContactList>(services).readableDocuments(in: database) { id in
            let division = try await services.division(ofDocument: "\(DoNotContactList.info.path)/\(id)")
            guard let division, includes(id, of: division) else { return }
            throw Problem.unavailable("The do-not-contact list '\(id)' cannot be read. Save it again.")
        }
        return Dictionary(uniqueKeysWithValues: all.map { ($0.id, $0.document) }).filter { id, list in
            includes(id, of: list.division) && (isCampaign || list.campaignsOnly != true || named.contains(id))
        }
    }

    func asksProvider(of list: DoNotContactList, id: String) -> Bool {
        isCampaign || list.checksAgents || named.contains(id)
    }

    private func includes(_ id: String, of division: String?) -> Bool {
        let isNear = division.map { divisions.contains($0) || divisions.contains("*") } ?? true
        return named.contains(id) || (isNear && !ignored.contains(id))
    }
}

extension ListScope {
    package init(ofSingleMessageIn divisions: [String], adding named: [String], ignoring ignored: [String]) {
        self.init(divisions: divisions, isCampaign: false, named: named, ignored: ignored)
    }

    init(of campaign: Campaign) {
        self.init(
            divisions: [campaign.division].compactMap(\.self), isCampaign: true,
            named: campaign.doNotContactLists + [campaign.optOutList].compactMap(\.self),
            ignored: campaign.ignoredDoNotContactLists ?? [])
    }
}
