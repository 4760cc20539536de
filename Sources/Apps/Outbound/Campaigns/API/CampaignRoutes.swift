import AppCore
import Database
import Foundation
import Hummingbird
import JSONDocuments

/// Starts and stops campaigns, and shows their progress.
struct CampaignRoutes: Sendable {
    private struct CampaignRecycling: APIModel {
        static let rules = [
            "contacts": FieldRule(
                note:
                    """
                    Unreached are those whose attempts are used up, or whose message was rejected. With unreached and \
                    all, the contacts get all their attempts again. Unknown repeats the interrupted attempts, also in \
                    a running or complete campaign.
                    """
            )
        ]
        let contacts: ContactQueue.Scope
    }

    private static let runningLimit = 100

    let stores: CampaignStores
    private var services: Services { stores.services }

    var routes: [Route] {
        let path = "/campaigns/{id}"
        let read = Access.permission(.readCampaigns)
        let run = Access.permission(.runCampaigns)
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
                .post, "\(path)/recycle", "Make contacts of a campaign ready again",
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
        for (id, campaign) in try await stores.campaigns.readableDocuments(in: services.database)
        where id > call.query["cursor"] ?? "" && user.sees(campaign.division) && items.count <= call.limit {
            do {
                if let plan = try await stores.plan(id) { items.append(try await CampaignStatus(plan, services)) }
            } catch let cause as UnreadableData {
                services.reportUnreadable("\(Campaign.info.path)/\(id)", cause)
            }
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
            problems.append("Its running time has ended.")
        }
        for runner in CampaignStores(services).runners {
            if let problem = try await runner.problem(starting: plan) { problems.append(problem) }
        }
        if try await CampaignRuns(services).active().count(where: { $0 != plan.id }) >= Self.runningLimit {
            problems.append("At most \(Self.runningLimit) campaigns can run at once.")
        }
        if try await !DatabaseRollbacks(services).unaccepted().isEmpty {
            problems.append(
                "The database went back in time, and may lack opt-outs. An administrator must first accept the loss "
                    + "under Settings, Recovery.")
        }
        if let problem = problems.first { throw Problem.conflict("The campaign cannot start. \(problem)") }
        return try await change(plan, "start", by: user) { transaction in
            try await CampaignRuns(services).start(plan.id, in: transaction)
            try await ContactQueue(campaign: plan.id).releaseUnreachable(in: transaction)
        }
    }

    @Sendable private func recycle(
        _ call: Call, _ user: Principal, _ input: CampaignRecycling
    ) async throws -> CampaignStatus {
        let plan = try await plan(call, user)
        return try await change(plan, "recycle \(input.contacts)", by: user) { transaction in
            let runs = CampaignRuns(services)
            if input.contacts == .unknown {
                try await runs.reopen(plan.id, in: transaction)
            } else {
                guard try await !runs.isRunning(plan.id, in: transaction) else {
                    throw Problem.conflict("Stop the campaign first.")
                }
                try await runs.stop(plan.id, in: transaction)
            }
            try await ContactQueue(campaign: plan.id).recycle(input.contacts, now: services.now, in: transaction)
            if [.unknown, .all].contains(input.contacts) {
                try await MissedMessages(campaign: plan.id, services: services).resolve(in: transaction)
            }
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
        let filter = CampaignContact.Filter(
            search: try await stores.search(for: call.query["q"], country: plan.list.country),
            state: call.query["state"].flatMap(ContactQueue.State.init),
            reason: call.query["reason"].flatMap(AttemptResult.init))
        return try await CampaignContact.page(
            of: plan, filter, after: call.ascendingCursor(), limit: call.limit, services)
    }

    @Sendable private func export(_ call: Call, _ user: Principal) async throws -> Response {
        let plan = try await plan(call, user)
        _ = try await stores.lists.document(plan.campaign.list, for: user)
        let header =
            ListContact.header(plan.list) + [
                "campaign.state", "campaign.reason", "campaign.detail", "campaign.attempts",
            ]
        return Response(csv: plan.id, header: header, after: 0, position: \CampaignContact.contact.id) {
            try await CampaignContact.exportPage(of: plan, after: $0, limit: $1, in: services.database)
        } cells: {
            $0.contact.cells(plan.list) + [$0.state.rawValue, $0.reason?.rawValue, $0.detail, "\($0.attempts)"]
        }
    }
}
