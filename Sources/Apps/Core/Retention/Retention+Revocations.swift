import AppCore
import Database
import TandemSDK

extension Retention: RevocationSource {
    package static let revocables = [Revocable.clusterPeriods()]
}

extension Revocable {
    /// The organization's periods, which a restored cluster has from its backup. It has one key.
    ///
    /// A longer period of the cluster stays, because a living cluster can have got it since, from another client.
    /// - Parameter state: an `Organization`, for noting a change.
    static func clusterPeriods(state: SQL = "NULL") -> Revocable {
        Revocable("cluster-periods", state: state) { lost, services, transaction in
            guard let row = try await transaction.query(lost).first else { return [] }
            let noted = try row.json("state", as: Organization.self)
            let client = services.cluster.client(for: .retention)
            let present = try await client.organization()
            var changed = present
            changed.conversationDays = [present.conversationDays, noted.conversationDays].compactMap(\.self).max()
            changed.journeyDays = [present.journeyDays, noted.journeyDays].compactMap(\.self).max()
            guard changed.conversationDays != present.conversationDays || changed.journeyDays != present.journeyDays
            else { return [] }
            do { try await client.saveOrganization(changed) } catch let error as TandemError where error.status == 422 {
                return [RepairFinding(.needsAttention, "Set the periods of conversations and journeys again. \(error)")]
            }
            return [RepairFinding(.mended, "Conversations and journeys have their newest, longer periods.")]
        }
    }
}
