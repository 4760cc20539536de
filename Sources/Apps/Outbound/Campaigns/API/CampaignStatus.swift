import AppCore
import Database
import Foundation

/// The state, the progress and today's results of a campaign.
struct CampaignStatus: APIModel {
    enum State: String, Choice {
        case off, running, paused, complete
    }

    struct ContactCounts: APIModel {
        static let schemaName = "CampaignContactCounts"
        static let rules = [
            "processed": FieldRule(note: "Done or skipped."),
            "blocked": FieldRule(note: "By a do-not-contact list or the suppression list."),
            "reasons": FieldRule(note: "Why contacts wait, are done or were skipped."),
        ]
        var total = 0
        var processed = 0
        var blocked = 0
        var states: [String: Int] = [:]
        var reasons: [String: Int] = [:]

        /// The counts of a list this large are a few seconds old.
        private static let largeList = 20_000
        private static let recent = ExpiringCache<String, ContactCounts>(lifetime: 10, capacity: 1_000)

        init(_ plan: CampaignPlan, _ services: Services) async throws {
            if let known = Self.recent.value(for: plan.id, now: services.now) {
                self = known
                return
            }
            total = try await services.database.query(
                "SELECT count(*) FROM contacts WHERE list = \(plan.campaign.list)")[0].get("count")
            for row in try await services.database.query(
                "SELECT state, reason, count(*) FROM campaign_contacts WHERE campaign = \(plan.id) GROUP BY 1, 2")
            {
                let (state, reason, count): (String, String?, Int) = try (
                    row.get("state"), row.optional("reason"), row.get("count")
                )
                states[state, default: 0] += count
                if let reason { reasons[reason, default: 0] += count }
                if state == "done" || state == "skipped" { processed += count }
                if reason == AttemptResult.doNotContact.rawValue || reason == AttemptResult.optedOut.rawValue {
                    blocked += count
                }
            }
            if total >= Self.largeList { Self.recent.set(self, for: plan.id, now: services.now) }
        }
    }

    struct Today: APIModel {
        static let schemaName = "CampaignDay"
        static let rules = [
            "attempts": FieldRule(note: "Calls or messages that have left."),
            "inProgress": FieldRule(note: "Includes previews."),
            "previewAnswers": FieldRule(note: "The live answers that the abandon cap leaves out."),
        ]
        var attempts = 0
        var inProgress = 0
        var liveAnswers = 0
        var previewAnswers = 0
        var abandoned = 0
        var results: [String: Int] = [:]
        var wrapUpCodes: [String: Int] = [:]
    }

    static let rules = [
        "isScheduled": FieldRule(note: "Whether its schedule allows attempts now."),
        "problem": FieldRule(note: "What holds it up."),
        "pacing": FieldRule(note: "Why it is progressive for now: fewAgents, littleHistory or abandonCap."),
        "agents": FieldRule(note: "Of a running campaign: those on queue who have a phone."),
    ]
    /// A problem is shown a little beyond its pause, so that it does not flicker while it lasts.
    private static let grace: TimeInterval = 2

    let id: String
    let name: String
    let division: String?
    let list: String
    let listName: String
    let queue: String?
    let channel: OutboundChannel
    let mode: DialingSettings.Mode?
    let abandonPercent: Double?
    let state: State
    let isScheduled: Bool
    let problem: String?
    let pacing: String?
    let agents: Int?
    let idleAgents: Int?
    let contacts: ContactCounts
    var today = Today()

    init(_ plan: CampaignPlan, _ services: Services) async throws {
        let (campaign, database, now) = (plan.campaign, services.database, services.now)
        id = plan.id
        name = campaign.name
        division = campaign.division
        list = campaign.list
        listName = plan.list.name
        queue = campaign.queue
        channel = campaign.channel
        mode = campaign.dialing?.mode
        abandonPercent = campaign.dialing?.abandonPercent
        isScheduled = plan.isScheduled(at: now)
        let run = try await database.query(
            """
            SELECT is_complete, CASE WHEN hold_until > \(now - Self.grace) THEN problem END AS problem, pacing, agents, idle_agents,
                EXISTS (SELECT FROM campaign_cursors WHERE campaign = \(plan.id)) AS has_started
            FROM (SELECT) AS one LEFT JOIN campaign_runs ON campaign = \(plan.id)
            """)[0]
        let isComplete: Bool? = try run.optional("is_complete")
        state = try isComplete.map { $0 ? .complete : .running } ?? (run.get("has_started") ? .paused : .off)
        let live = state == .running ? run : nil
        (problem, pacing, agents, idleAgents) = try (
            live?.optional("problem"), live?.optional("pacing"), live?.optional("agents"), live?.optional("idle_agents")
        )
        contacts = try await ContactCounts(plan, services)
        let attempts = try await database.query(
            """
            SELECT result, code, count(*), count(*) FILTER (WHERE mode = 'preview') AS previews, count(*) FILTER (WHERE is_placed) AS placed, count(*) FILTER (WHERE ended_at IS NULL) AS open
            FROM campaign_attempts WHERE campaign = \(id) AND began >= \(plan.startOfDay(now)) GROUP BY 1, 2
            """)
        for row in attempts {
            let (result, code, count): (AttemptResult?, String, Int) = try (
                AttemptResult(rawValue: row.get("result")), row.get("code"), row.get("count")
            )
            today.attempts += try row.get("placed")
            today.inProgress += try row.get("open")
            if !code.isEmpty { today.wrapUpCodes[code, default: 0] += count }
            guard let result else { continue }
            today.results[result.rawValue, default: 0] += count
            if AttemptResult.liveAnswers.contains(result) {
                today.liveAnswers += count
                today.previewAnswers += try row.get("previews")
            }
            if result == .abandoned { today.abandoned += count }
        }
    }
}
