import AppCore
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
        let path = "/shift-trades/{id}"
        let own = Access.permission(.tradeShifts)
        let review = Access.permission(.reviewTrades)
        let filters: [Schema.Field] = [
            .optional("unit", .identifier, "A management unit."),
            .optional("state", .choice(ShiftTrade.State.allCases.map(\.rawValue))),
        ]
        return [
            Route(
                .get, "/shift-trades", "List your trades and your unit's open offers, or those that you review",
                access: .anyPermission([.tradeShifts, .reviewTrades]), query: filters + Route.paging
            ) { call, user in
                let filter = TradeStore.Filter(unit: call.query["unit"], state: call.query["state"])
                return try await TradeStore(call.services).page(
                    filter, for: user, before: call.descendingCursor(), limit: call.limit)
            },
            Route(.post, "/shift-trades", "Offer one of your shifts", access: own, statuses: [201]) {
                (call, user, input: NewTrade) in
                try await TradeActions(user: user, services: call.services).offer(on: input.date, note: input.note)
            },
            Route(.post, "\(path)/match", "Take an offered shift", access: own) { (call, user, input: TradeMatch) in
                try await TradeActions(user: user, services: call.services).match(
                    Int(call["id"]), returning: input.date)
            },
            Route(.post, "\(path)/approve", "Approve a matched trade", access: review) { call, user in
                try await TradeActions(user: user, services: call.services).approve(Int(call["id"]))
            },
            Route(.post, "\(path)/refuse", "Refuse a trade", access: review) { (call, user, input: TradeRefusal) in
                try await TradeActions(user: user, services: call.services).refuse(
                    Int(call["id"]), reason: input.reason)
            },
            Route(.post, "\(path)/cancel", "Withdraw from a trade that is not decided", access: own) { call, user in
                try await TradeActions(user: user, services: call.services).cancel(Int(call["id"]))
            },
        ]
    }

}
