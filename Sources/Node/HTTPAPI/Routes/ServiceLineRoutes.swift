import Cluster
internal import JSONDocuments
import Primitives
import Routing

/// Schedules, and the lines at which customers come in.
enum ServiceLineRoutes {
    static let schedules = ConfigurationKind(
        plural: "schedules", singular: "schedule", schema: .schedule, view: .scheduleView,
        ids: { $0.schedules.keys.sorted() },
        find: { centre, id in
            centre.schedules[id].map {
                .init(version: $0.version, division: "", view: ScheduleBody.view($0.document, id: id))
            }
        },
        change: { id, body, services throws(Problem) in
            .schedule(id, try ScheduleBody.document(body, services.zones))
        },
        removal: { .schedule($0, nil) })

    static let lines = ConfigurationKind(
        plural: "service-lines", singular: "service line", schema: .serviceLine, view: .serviceLineView,
        ids: { $0.serviceLines.keys.sorted() },
        find: { centre, id in
            centre.serviceLines[id].map {
                .init(
                    version: $0.version, division: $0.document.division,
                    view: ServiceLineBody.view($0.document, id: id))
            }
        },
        change: { id, body, _ throws(Problem) in .serviceLine(id, try ServiceLineBody.line(body)) },
        removal: { .serviceLine($0, nil) }, contradictions: { $0.contradictions(inLine: $1) })

    static let evaluation = Route(
        method: "POST", template: "\(Route.base)/service-lines/{id}/evaluate",
        summary: "Tell how a service line receives customers", roles: [Role].configurationReaders + [.channel],
        body: .json(.moment),
        answers: [.init(status: 200, note: "Now, or at the time that was asked about.", schema: .reception)],
        handler: evaluate)

    private static func evaluate(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let id = request.parameter("id")
        let centre = try await services.centre()
        guard let line = centre.serviceLines[id]?.document, request.principal.sees(division: line.division) else {
            throw Problem.notFound("service line '\(id.prefix(64))'")
        }
        let asked = request.body["at"]?.text
        guard let time = asked.map(Timestamp.instant) ?? services.now else {
            throw Problem.invalid("/at", "must be a time, as 2026-01-31T08:00:00Z")
        }
        return APIAnswer(
            200, ServiceLineBody.reception(centre.reception(at: line, time, services.zones), of: line, at: time))
    }
}

extension CentreState {
    func reception(at line: ServiceLine, _ time: Instant, _ zones: (String) -> ZoneOffsets?) -> Reception {
        let hours = line.schedule.flatMap { schedules[$0]?.document.hours }
        return line.reception(at: time, hours, hours.flatMap { zones($0.zone) } ?? .utc)
    }
}
