import Alerts
import AppCore
import Database
import JSONDocuments
import Planning

enum TradeRoutes {
    private struct NewTrade: APIModel {
        static let rules = ["date": FieldRule(note: "Of your shift."), "note": FieldRule(.text(1...500))]
        let date: LocalDate
        let note: String?
    }

    private struct TradeMatch: APIModel {
        static let rules = ["date": FieldRule(note: "Of the shift that you give in return, if any.")]
        let date: LocalDate?
    }

    private struct TradeRefusal: APIModel {
        static let rules = ["reason": FieldRule(.text(1...500))]
        let reason: String?
    }

    static var routes: [Route] {
        let (path, own, review) = (
            "/shift-trades/{id}", Access.permission(.tradeShifts), Access.permission(.reviewTrades)
        )
        let filters: [Schema.Field] = [
            .optional("unit", .identifier, "A management unit."),
            .optional("state", .choice(ShiftTrade.State.allCases.map(\.rawValue))),
        ]
        return [
            Route(
                .get, "/shift-trades", "List your trades and your unit's open offers, or those that you review",
                access: .anyPermission([.tradeShifts, .reviewTrades]), query: filters + Route.paging
            ) { call, user in
                let (database, before) = (call.services.database, try call.descendingCursor())
                let condition: SQL =
                    "\(sql: try await isVisible(to: user, call.services)) AND id < \(before) AND unit = coalesce(\(call.query["unit"]), unit) AND status = coalesce(\(call.query["state"]), status)"
                return ItemList(
                    try await ShiftTrade.all(
                        where: "\(sql: condition) ORDER BY id DESC LIMIT \(call.limit + 1)", now: call.services.now,
                        in: database), limit: call.limit
                ) { "\($0.id)" }
            },
            Route(.post, "/shift-trades", "Offer one of your shifts", access: own, statuses: [201], handler: offer),
            Route(.post, "\(path)/match", "Take an offered shift", access: own, handler: match),
            Route(.post, "\(path)/approve", "Approve a matched trade", access: review) { call, user in
                try await change(call, user, from: [.matched]) { trade, unit, transaction in
                    guard user.id != trade.agent, user.id != trade.partner else {
                        throw Problem.forbidden("Somebody else must approve your own trade.")
                    }
                    try await ShiftExchange(
                        trade, with: trade.partner ?? "", unit, now: call.services.now, in: transaction
                    ).perform(in: transaction)
                    return (.approved, trade.reasons)
                }
            },
            Route(.post, "\(path)/refuse", "Refuse a trade", access: review) { (call, user, input: TradeRefusal) in
                try await change(call, user, from: [.offered, .matched]) { trade, _, _ in
                    (.refused, input.reason.map { [$0] } ?? trade.reasons)
                }
            },
            Route(.post, "\(path)/cancel", "Withdraw from a trade that is not decided", access: own) { call, user in
                try await change(call, user, from: [.offered, .matched]) { trade, _, _ in
                    guard user.id == trade.agent || user.id == trade.partner else {
                        throw Problem.forbidden("This is not your trade.")
                    }
                    guard user.id == trade.partner else { return (.cancelled, []) }
                    trade.partner = nil
                    trade.returned = nil
                    return (.offered, [])
                }
            },
        ]
    }

    private static func isVisible(to user: Principal, _ services: Services) async throws -> SQL {
        let unit = try await ConfigurationStore<ManagementUnit>(services).documents(
            where: "agents", in: [user.id], services.database
        ).first?.id
        return
            "(agent = \(user.id) OR partner = \(user.id) OR (unit = \(unit) AND status = 'offered') OR \(sql: user.has(.reviewTrades) ? user.ownDivisions : "false"))"
    }

    private static func shift(
        of agent: String, on date: LocalDate, _ services: Services, in transaction: Transaction
    ) async throws -> Shift {
        guard
            let shift = try await Shift.all(
                where: "is_published AND agent = \(agent) AND day = \(date)", in: transaction
            ).first, shift.start > services.now
        else {
            throw Problem.invalid("/date", "must be a day on which you have a shift that has not begun")
        }
        return shift
    }

    private static func requireTrading(for agent: String, in unit: PlanningUnit?) throws -> ManagementUnit.Trading {
        guard let rules = unit?.settings(of: agent)?.trading, rules.enabled else {
            throw Problem.conflict("Your management unit does not allow shift trades.")
        }
        return rules
    }

    @Sendable private static func offer(_ call: Call, _ user: Principal, _ input: NewTrade) async throws -> ShiftTrade {
        let (services, now) = (call.services, call.services.now)
        let unit = try await PlanningUnit.of(agent: user.id, services, in: services.database)
        _ = try requireTrading(for: user.id, in: unit)
        return try await services.database.transaction { transaction in
            try await unit?.lock(transaction)
            let shift = try await shift(of: user.id, on: input.date, services, in: transaction)
            guard
                try await ShiftTrade.all(
                    where:
                        "unit = \(unit?.members[user.id]?.unit) AND agent = \(user.id) AND status IN ('offered', 'matched')",
                    now: now, in: transaction
                )
                .allSatisfy({ $0.offered != shift })
            else { throw Problem.conflict("You have already offered this shift.") }
            let id: Int = try await transaction.query(
                """
                INSERT INTO shift_trades (agent, unit, division, state, offered, note, starts_at, began, updated)
                VALUES (\(user.id), \(unit?.members[user.id]?.unit), \(unit?.division), 'offered', \(shift.encodedText()), \(input.note), \(shift.start), \(now), \(now)) RETURNING id
                """)[0].get("id")
            return try await ShiftTrade.all(where: "id = \(id)", now: now, in: transaction)[0]
        }
    }

    @Sendable private static func match(_ call: Call, _ user: Principal, _ input: TradeMatch) async throws -> ShiftTrade
    {
        let services = call.services
        let own = try await PlanningUnit.of(agent: user.id, services, in: services.database)
        let rules = try requireTrading(for: user.id, in: own)
        var abilities: [String: [Int]] = [:]
        if rules.sameGroups, let own {
            abilities = try await Staff(services, division: own.business.division).abilities(in: own)
        }
        return try await change(call, user, from: [.offered], isDecision: false) { trade, unit, transaction in
            guard trade.agent != user.id, unit.members[user.id]?.unit == trade.managementUnit else {
                throw Problem.conflict("Only another agent of the same management unit can take this shift.")
            }
            trade.partner = user.id
            if let date = input.date {
                trade.returned = try await shift(of: user.id, on: date, services, in: transaction)
            }
            let exchange = try await ShiftExchange(trade, with: user.id, unit, now: services.now, in: transaction)
            let objections = exchange.objections(rules, abilities: abilities, now: services.now)
            // The offer stays open for others.
            guard objections.isEmpty || !rules.refusesOthers else {
                throw Problem.conflict("The trade breaks the rules. \(objections.joined(separator: " "))")
            }
            guard objections.isEmpty, rules.automatic else { return (.matched, objections) }
            try await exchange.perform(in: transaction)
            return (.approved, [])
        }
    }

    /// Runs a step under the unit's lock, stores the state that it returns, and notifies the others.
    private static func change(
        _ call: Call, _ user: Principal, from states: [ShiftTrade.State], isDecision: Bool = true,
        _ step: (inout ShiftTrade, PlanningUnit, Transaction) async throws -> (ShiftTrade.State, reasons: [String])
    ) async throws -> ShiftTrade {
        let (services, isOwn): (Services, SQL) = (call.services, "id = \(Int(call["id"]))")
        guard
            let known = try await ShiftTrade.all(
                where: "\(sql: isOwn) AND \(sql: isVisible(to: user, services))", now: services.now,
                in: services.database
            ).first,
            let unit = try await PlanningUnit.of(agent: known.agent, services, in: services.database)
        else { throw Problem.notFound("such trade") }
        return try await services.database.transaction { transaction in
            try await unit.lock(transaction)
            var trade = try await ShiftTrade.all(where: isOwn, now: services.now, in: transaction).first ?? known
            guard states.contains(trade.state) else { throw Problem.conflict("The trade is \(trade.state.rawValue).") }
            let (state, reasons) = try await step(&trade, unit, transaction)
            try await transaction.query(
                """
                UPDATE shift_trades SET state = \(state.rawValue), partner = \(trade.partner), returned = \(trade.returned?.encodedText()), reasons = \(reasons.encodedText()),
                    decided_by = \(isDecision && state != .offered ? user.name : nil), starts_at = \(min(trade.offered.start, trade.returned?.start ?? .distantFuture)) WHERE \(sql: isOwn)
                """)
            let (inbox, key, detail) = (
                AlertInbox(services), "shift-trades/\(trade.id)",
                "\(trade.agentName)'s shift of \(trade.offered.date). \(reasons.joined(separator: " "))"
            )
            try await inbox.resolve(key, in: transaction)
            if state == .matched {
                let audience = Alert.Audience.permission(.reviewTrades, division: unit.business.division)
                try await inbox.raise(
                    Alert(
                        key: key, severity: .info, title: "A shift trade needs a decision", detail: detail,
                        link: "/workforce/trades", audience: audience), in: transaction)
            }
            let outcome =
                [.matched: "waits for a supervisor", .offered: "is on offer again"][state] ?? "was \(state.rawValue)"
            for case let agent? in [trade.agent, trade.partner] where agent != user.id || state == .approved {
                try await inbox.notify(
                    agent, about: key, "Your shift trade \(outcome)", detail, link: "/activity/trades", in: transaction)
            }
            return try await ShiftTrade.all(where: isOwn, now: services.now, in: transaction).first ?? trade
        }
    }
}
