import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// Statistics of queues and agents, and wait estimates.
enum StatisticsRoutes {
    static let routes = [
        Route(
            method: "GET", template: "\(Route.base)/statistics",
            summary: "Read queue and agent statistics of the last 24 hours",
            roles: .everyReader,
            query: [
                .init(name: "from", schema: .time, note: "An RFC 3339 time. Its whole half-hour is included."),
                .init(name: "to", schema: .time, note: "Up to the half-hour of this time. Default: now."),
                .init(name: "queue", schema: .identifier, note: "Only this queue."),
                .init(name: "agent", schema: .identifier, note: "Only this agent, with groupBy=agent."),
                .init(
                    name: "groupBy", schema: .text(1...64, StatisticsReport.groupPattern),
                    note: "Comma-separated: queue (default), media, and one of agent, skill, wrapUpCode, serviceLine."),
                .init(
                    name: "limit", schema: .integer(1...Int64(StatisticsReport.agentLimit)),
                    note: "With groupBy=agent: the agents of one page. Required if there are more than its maximum."),
                .cursor, .ids(of: "agents of groupBy=agent"),
            ],
            queryRule: .init(
                names: ["agent", "groupBy"], note: "agent needs groupBy with agent.",
                keywords: [
                    "dependentSchemas": [
                        "agent": ["required": ["groupBy"], "properties": ["groupBy": ["pattern": "agent"]]]
                    ]
                ]),
            answers: [.init(status: 200, note: "One row for each group.", schema: .statistics)], handler: statistics),
        Route(
            method: "GET", template: "\(Route.base)/queues/{id}/ewt", summary: "Estimate the wait of a new interaction",
            roles: Role.everyReaderAnd([.channel]),
            query: [
                .init(
                    name: "mediaType", schema: .choice(MediaType.allCases.map(\.description)), note: "Absent: voice."),
                .init(
                    name: "skills", schema: .text(1...1_024, "^[A-Za-z0-9._,-]+$"),
                    note: "Up to 50 ids, separated by commas."),
            ],
            answers: [.init(status: 200, note: "The estimate, if there is one.", schema: .expectedWait)], handler: wait),
    ]

    private static func statistics(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let now = services.now
        var report = try StatisticsReport(request, now: now)
        let scope = StatisticsScope(request: request, centre: try await services.centre(), services: services)
        let queues = try await scope.queues()
        if let queue = request.query["queue"], queues.isEmpty { throw Problem.notFound("queue '\(queue.prefix(64))'") }
        var nextCursor: JSONValue?
        if report.subject == .agent {
            let page = Paging(request, standardLimit: .max).select(try await scope.agents().map(\.key).sorted())
            nextCursor = page.nextCursor
            try await report.ask(page.ids.map { AgentID($0) }, of: queues, services)
        } else {
            guard request.query["agent"] == nil else {
                throw Problem.malformedQuery("agent", "needs 'groupBy' with agent")
            }
            try await report.ask(queues, services)
        }
        return APIAnswer(
            200,
            .fields([
                "items": .list(report.items.filter(scope.shows).map(\.body)), "from": .time(report.from),
                "to": .time(report.to), "nextCursor": nextCursor, "asOf": .time(now),
            ]))
    }

    private static func wait(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let id = QueueID(request.parameter("id"))
        guard try await services.queue(id, for: request.principal) != nil else {
            throw Problem.notFound("queue '\(id.key.prefix(64))'")
        }
        let media = request.query["mediaType"].flatMap { MediaType(name: $0) } ?? .voice
        let centre = try await services.centre()
        let skills = (request.query["skills"] ?? "").split(separator: ",").map { SkillRequest(skill: String($0)) }
        if let unknown = skills.first(where: { centre.skills[$0.skill] == nil }) {
            throw Problem.notFound("skill '\(unknown.skill.prefix(64))'")
        }
        guard skills.count <= 50 else { throw Problem.malformedQuery("skills", "names more than 50") }
        let (wait, calibration) = try await services.system.queue(id).expectedWait(for: media, skills: skills)
        return APIAnswer(
            200,
            .fields([
                "ewt": wait.map(ConversationBody.wait), "accuracy": calibration.flatMap(accuracy),
                "asOf": .time(services.now),
            ]))
    }

    private static func accuracy(_ calibration: WaitEstimateCalibration) -> JSONValue? {
        calibration.meanError.map { error in
            [
                "waits": .integer(Int64(clamping: calibration.count)),
                "insideShare": .number(
                    (1_000 * Double(calibration.within) / Double(calibration.count)).rounded() / 1_000),
                "meanAbsoluteErrorSeconds": .number((error * 10).rounded() / 10),
            ]
        }
    }
}
