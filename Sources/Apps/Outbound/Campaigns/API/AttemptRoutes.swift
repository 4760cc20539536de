import AppCore
import Database
import Hummingbird
import JSONDocuments

/// The history of attempts.
struct AttemptRoutes: Sendable {
    private static let columns = """
        startedAt campaign list contact channel mode address sender senderName result detail queue agent wrapUpCode \
        answeredAt endedAt secondsToFlow talkSeconds wrapUpSeconds parts tag conversation id
        """.split(separator: " ").map(String.init)
    private static let filters: [Schema.Field] = [
        .optional("campaign", .identifier), .optional("list", .identifier), .optional("agent", .identifier),
        .optional("contact", .integer(1...Int64.max)),
        .optional("channel", .choice(OutboundChannel.allCases.map(\.rawValue))),
        .optional("mode", .identifier, "api selects the messages that were sent by the API."),
        .optional("result", .choice(AttemptResult.allCases.map(\.rawValue))),
    ]

    let stores: CampaignStores

    var routes: [Route] {
        let (access, query) = (Access.permission(.readContacts), Self.filters + QueryPeriod.fields)
        return [
            Route(
                .get, "/campaign-attempts", "List attempts and skipped contacts, newest first", access: access,
                query: query + Route.paging
            ) { call, user in
                let condition: SQL = try
                    "\(sql: Self.condition(call, user)) AND position < \(call.descendingCursor()) ORDER BY position DESC LIMIT \(call.limit + 1)"
                return ItemList(try await Attempt.all(where: condition, in: call.services.database), limit: call.limit)
                { "\($0.position)" }
            },
            Route(
                .get, "/campaign-attempts/export", "Download attempts as CSV", access: access, query: query,
                output: .bytes
            ) { call, user in
                let condition = try Self.condition(call, user)
                return Response(csv: "attempts", header: Self.columns, from: call.services.database) {
                    "SELECT * FROM campaign_attempts WHERE \(sql: condition) AND position > \($0) ORDER BY position LIMIT \($1)"
                } cells: { row in
                    let attempt = try Attempt(row).json()
                    return Self.columns.map { attempt[$0].map { $0.text ?? $0.encodedText } }
                }
            },
        ]
    }

    private static func condition(_ call: Call, _ user: Principal) throws -> SQL {
        var conditions: [SQL] = filters.compactMap { field in
            call.query[field.name].map { "\(identifier: field.name) = \($0)" }
        }
        if !user.seesAllDivisions { conditions.append("division = ANY(\(user.divisions + [""]))") }
        let period = try QueryPeriod(call, defaultDays: 3_650)
        return (conditions + [period.condition(on: "began")]).joined(" AND ")
    }
}
