internal import JSONDocuments
import PhoneNumbers
import Primitives
import Routing
import RuleDocuments

/// The settings of the whole centre.
enum OrganizationRoutes {
    private static let path = "\(Route.base)/organization"
    static let schema = JSONCodec.object(OrganizationSettings.json).schema
    /// A client that does not know these fields must not reset them.
    static let keptFields = ["timeZone", "conversationDays", "journeyDays", "cardNumbers"]

    static let routes: [Route] = [
        Route(
            method: "GET", template: path, summary: "Read the organization's settings", roles: .configurationReaders,
            isConditional: true, answers: [.init(status: 200, note: "The settings.", schema: schema)], handler: read),
        Route(
            method: "PUT", template: path, summary: "Replace the organization's settings", roles: [.admin],
            body: .json(schema), isConditional: true,
            answers: [.init(status: 200, note: "The stored settings.", schema: schema)], handler: write),
    ]

    static func view(_ settings: OrganizationSettings) -> JSONValue {
        .object(OrganizationSettings.json.members(of: settings))
    }

    static func settings(in body: JSONValue, _ services: APIServices) throws(Problem) -> OrganizationSettings {
        let known = body["timeZone"] == nil ? [] : ScheduleBody.checkZone(body, services)
        let settings = try OrganizationSettings.json.document(body, services, known: known)
        guard settings.conversationDays != nil || settings.journeyDays != nil else { return settings }
        let periods = RetentionRoutes.periods(of: settings, services)
        guard periods.journeys >= periods.conversations else {
            throw Problem.invalid(
                "/journeyDays",
                "must be at least conversationDays, because the messages expire with the journey")
        }
        return settings
    }

    private static func read(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let stored = try await services.centre().organization
        return APIAnswer(200, view(stored.document)).tagged(stored.version)
    }

    private static func write(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let stored = try await services.centre().organization
        let given = request.body.members ?? []
        let kept = OrganizationSettings.json.members(of: stored.document).filter { member in
            keptFields.contains(member.name) && !given.contains { $0.name == member.name }
        }
        let settings = try Self.settings(in: .object(given + kept), services)
        let expected = try request.expectedVersion(current: stored.version)
        let reply = try await services.change(.organization(settings), expected: expected, by: request)
        guard case .stored(let version, _) = reply else { throw Problem(reply, missing: .failure()) }
        return APIAnswer(200, view(settings)).tagged(version)
    }
}

extension JSONCodec<String> {
    static var country: Self {
        Self(
            .text(2...2),
            checking: { json, pointer, problems in
                let code = json.text?.uppercased() ?? ""
                if PhoneNumber.supports(country: code) { return code }
                problems.append(FieldProblem(pointer, "must be an ISO 3166-1 country code, as DE, GB or US"))
                return nil
            }, write: { .text($0) })
    }
}
