import AppCore
import Database
import Foundation
import Hummingbird
import JSONDocuments

/// Starts and stops campaigns, and shows their progress.
struct CampaignRoutes: Sendable {
    private struct CampaignContact: APIModel {
        static let rules = [
            "attempts": FieldRule(note: "By this campaign."),
            "dueAt": FieldRule(note: "When a waiting contact is looked at again."),
        ]

        let contact: ListContact
        let state: ContactQueue.State
        let reason: AttemptResult?
        let detail: String?
        let dueAt: Date?
        let attempts: Int

        init(_ row: Row) throws {
            (contact, attempts) = try (ListContact(row), row.optional("tried") ?? 0)
            state = try row.optional("state").flatMap(ContactQueue.State.init(rawValue:)) ?? .ready
            reason = try row.optional("reason").flatMap(AttemptResult.init(rawValue:))
            (detail, dueAt) = try (
                reason == nil ? nil : row.optional("detail"), state == .waiting ? row.optional("due_at") : nil
            )
        }
    }

    private struct CampaignRecycling: APIModel {
        enum Scope: String, Choice {
            case skipped, unreached, all
        }

        static let rules = [
            "contacts": FieldRule(
                note:
                    "Unreached are those whose attempts are used up, or whose message was rejected. With unreached and all, the contacts get all their attempts again."
            )
        ]
        let contacts: Scope
    }

    private static let runningLimit = 100

    let stores: CampaignStores
    private var services: Services { stores.services }

    var routes: [Route] {
        let (path, read, run) = ("/campaigns/{id}", Access.permission(.readCampaigns), Access.permission(.runCampaigns))
        let filters: [Schema.Field] = [
            .optional("state", .choice(ContactQueue.State.allCases.map(\.rawValue))),
            .optional("reason", .choice(AttemptResult.allCases.map(\.rawValue))),
        ]
        return [
            Route(
                .get, "/campaign-statuses", "List campaigns with their progress", access: read, query: Route.paging,
                handler: statuses),
            Route(.get, "\(path)/status", "Read a campaign's state and progress", access: read) {
                try await CampaignStatus(plan($0, $1), services)
            },
            Route(.post, "\(path)/start", "Start or resume a campaign", access: run, handler: start),
            Route(.post, "\(path)/stop", "Pause a campaign, and keep its progress", access: run) { call, user in
                try await change(plan(call, user), "stop", by: user) {
                    try await CampaignRuns(services).stop(call["id"], in: $0)
                }
            },
            Route(
                .post, "\(path)/recycle", "Make contacts of a stopped campaign ready again",
                access: .permission(.manageCampaigns), handler: recycle),
            Route(
                .get, "\(path)/contacts", "List contacts with the reason why each was or was not tried",
                access: .permission(.readContacts),
                query: filters + [Route.search] + Route.paging, handler: contacts),
            Route(
                .get, "\(path)/export", "Download the contacts with the campaign's results as CSV",
                access: .permission(.readContacts), output: .bytes, handler: export),
        ]
    }

    private func plan(_ call: Call, _ user: Principal) async throws -> CampaignPlan {
        _ = try await stores.campaigns.document(call["id"], for: user)
        // New stores read the documents as they were just saved.
        guard let plan = try await CampaignStores(services).plan(call["id"]) else {
            throw Problem.notFound("such campaign")
        }
        return plan
    }

    @Sendable private func statuses(_ call: Call, _ user: Principal) async throws -> ItemList<CampaignStatus> {
        var items: [CampaignStatus] = []
        for (id, campaign) in try await stores.campaigns.documents(in: services.database)
        where id > call.query["cursor"] ?? "" && user.sees(campaign.division) && items.count <= call.limit {
            if let plan = try await stores.plan(id) { items.append(try await CampaignStatus(plan, services)) }
        }
        return ItemList(items, limit: call.limit, cursor: \.id)
    }

    @Sendable private func start(_ call: Call, _ user: Principal) async throws -> CampaignStatus {
        let plan = try await plan(call, user)
        try user.requireOwn(plan.campaign)
        var problems = try await plan.campaign.problems(checkedWith: services).map {
            "Its field \($0.pointer) \($0.detail)."
        }
        for (rule, condition) in plan.gate.rules {
            if let problem = plan.list.problem(of: condition.references, besides: ["attempt", "now"]) {
                problems.append("The rule \"\(rule.name)\" \(problem).")
            }
        }
        if services.now >= plan.campaign.schedule.endsAt ?? .distantFuture {
            problems.append("Its schedule has ended.")
        }
        for runner in CampaignStores(services).runners {
            if let problem = try await runner.problem(starting: plan) { problems.append(problem) }
        }
        if try await CampaignRuns(services).active().count(where: { $0 != plan.id }) >= Self.runningLimit {
            problems.append("At most \(Self.runningLimit) campaigns can run at once.")
        }
        if let problem = problems.first { throw Problem.conflict("The campaign cannot start. \(problem)") }
        return try await change(plan, "start", by: user) { transaction in
            try await CampaignRuns(services).start(plan.id, in: transaction)
            // The callable times, the routes and the list's time zone may have changed.
            try await transaction.query(
                """
                UPDATE campaign_contacts SET state = 'ready', reason = NULL
                WHERE campaign = \(plan.id) AND state IN ('waiting', 'skipped') AND reason IN ('outsideHours', 'noRoute', 'unknownTimeZone')
                """,
                timeout: ContactStore.bulkTime)
        }
    }

    @Sendable private func recycle(
        _ call: Call, _ user: Principal, _ input: CampaignRecycling
    ) async throws -> CampaignStatus {
        let plan = try await plan(call, user)
        let condition: SQL =
            switch input.contacts {
            case .skipped: "state = 'skipped'"
            case .unreached: "reason IN ('attemptLimit', 'rejected')"
            case .all: "state <> 'inProgress'"
            }
        return try await change(plan, "recycle \(input.contacts)", by: user) { transaction in
            guard try await !CampaignRuns(services).isRunning(plan.id, in: transaction) else {
                throw Problem.conflict("Stop the campaign first.")
            }
            try await CampaignRuns(services).stop(plan.id, in: transaction)
            try await transaction.query(
                """
                UPDATE campaign_contacts SET state = 'ready', reason = NULL, history = CASE WHEN \(input.contacts == .skipped) THEN history ELSE '[]' END
                WHERE campaign = \(plan.id) AND \(sql: condition)
                """, timeout: ContactStore.bulkTime)
        }
    }

    private func change(
        _ plan: CampaignPlan, _ action: String, by user: Principal, _ body: (Transaction) async throws -> Void
    ) async throws -> CampaignStatus {
        try user.requireOwn(plan.campaign)
        try await services.database.transaction { transaction in
            try await body(transaction)
            try await AuditLog.record(
                kind: "campaign-commands", id: plan.id, before: nil, after: ["command": .text(action)], by: user,
                at: services.now, in: transaction)
        }
        return try await CampaignStatus(plan, services)
    }

    @Sendable private func contacts(_ call: Call, _ user: Principal) async throws -> ItemList<CampaignContact> {
        let plan = try await plan(call, user)
        _ = try await stores.lists.document(plan.campaign.list, for: user)
        var conditions = [try await ContactRoutes(stores: stores).matching(call.query["q"], in: plan.list)]
        if let state = call.query["state"] {
            conditions.append(state == "ready" ? "coalesce(state, 'ready') = 'ready'" : "state = \(state)")
        }
        if let reason = call.query["reason"] { conditions.append("reason = \(reason)") }
        let rows = try await services.database.query(
            Self.page(of: plan, where: conditions.joined(" AND "), after: call.ascendingCursor(), call.limit + 1))
        return ItemList(try rows.map(CampaignContact.init), limit: call.limit) { "\($0.contact.id)" }
    }

    @Sendable private func export(_ call: Call, _ user: Principal) async throws -> Response {
        let plan = try await plan(call, user)
        _ = try await stores.lists.document(plan.campaign.list, for: user)
        let header =
            ListContact.header(plan.list) + [
                "campaign.state", "campaign.reason", "campaign.detail", "campaign.attempts",
            ]
        return Response(csv: plan.id, header: header, from: services.database) {
            Self.page(of: plan, where: "true", after: $0, $1)
        } cells: {
            let row = try CampaignContact($0)
            return row.contact.cells(plan.list) + [
                row.state.rawValue, row.reason?.rawValue, row.detail, "\(row.attempts)",
            ]
        }
    }

    private static func page(of plan: CampaignPlan, where condition: SQL, after cursor: Int, _ limit: Int) -> SQL {
        """
        SELECT contact_rows.*, id AS position, state, reason, detail, due_at, jsonb_array_length(history) AS tried
        FROM contact_rows LEFT JOIN campaign_contacts ON contact = id AND campaign = \(plan.id)
        WHERE list = \(plan.campaign.list) AND id > \(cursor) AND \(sql: condition) ORDER BY id LIMIT \(limit)
        """
    }
}
