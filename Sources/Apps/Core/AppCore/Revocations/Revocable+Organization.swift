import Database
import TandemSDK

extension Revocable {
    /// The organization's periods and its masking of cards, which a restored cluster has from its backup.
    ///
    /// It only lengthens periods and switches masking on, because a living cluster can have newer values from a client
    /// of its nodes.
    /// - Parameter state: an `Organization`, for noting a change.
    static func organization(state: SQL = "NULL") -> Revocable {
        Revocable("organization", state: state) { lost, services, transaction in
            guard let row = try await transaction.query(lost).first else { return [] }
            let noted = try row.json("state", as: Organization.self)
            let author = Principal(
                id: Principal.recovery.id, name: Principal.recovery.name, clusterRoles: [.admin], divisions: ["*"],
                permissions: [])
            let client = services.cluster.client(for: author)
            let present = try await client.organization()
            var changed = present
            changed.conversationDays = [present.conversationDays, noted.conversationDays].compactMap(\.self).max()
            changed.journeyDays = [present.journeyDays, noted.journeyDays].compactMap(\.self).max()
            if noted.cardNumbers == "mask" { changed.cardNumbers = noted.cardNumbers }
            guard
                changed.conversationDays != present.conversationDays || changed.journeyDays != present.journeyDays
                    || changed.cardNumbers != present.cardNumbers
            else { return [] }
            do {
                try await client.saveOrganization(changed)
            } catch let error as TandemError where error.status == 422 {
                return [RepairFinding(.needsAttention, "Set the periods of conversations and journeys again. \(error)")]
            }
            return [RepairFinding(.mended, "The organization has its newest periods and masking of cards.")]
        }
    }
}

extension Services {
    /// The fields of the organization that outlast a restore.
    static let lastingOrganizationFields = ["conversationDays", "journeyDays", "cardNumbers"]

    /// Notes the organization after a change of its periods or masking. The change holds even if that fails.
    package func noteOrganization() async {
        do {
            let state = try await retentionClient.organization().jsonText()
            try await failingFast { [self] in
                try await Revocable.organization(state: "\(state)::text").note(["organization"], hub, in: database)
            }
        } catch { failures.report("a change of the organization will not outlast a restore", error) }
    }
}
