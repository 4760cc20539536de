import AppCore
import Database

extension AttemptLedger {
    /// Lets reports count a machine's call as an abandoned one, if the day has fewer such calls than its estimate.
    func countAsPersonIfDue(_ id: String, of plan: CampaignPlan, in transaction: Transaction) async throws {
        guard let dialing = plan.campaign.dialing, dialing.machineErrorPercent != nil else { return }
        try await transaction.lock("campaigns/machines/\(plan.id)")
        let day = try await transaction.query(
            """
            SELECT count(*) AS machines, count(counts_as_person) AS counted FROM campaign_attempts
            WHERE campaign = \(plan.id) AND began >= \(plan.startOfDay(services.now)) AND result = 'machine'
            """)[0]
        guard let people = try dialing.mistakenPeople(amongMachines: day.get("machines")),
            try day.get("counted", as: Int.self) < people
        else { return }
        try await transaction.query("UPDATE campaign_attempts SET counts_as_person = true WHERE id = \(id)")
    }
}
