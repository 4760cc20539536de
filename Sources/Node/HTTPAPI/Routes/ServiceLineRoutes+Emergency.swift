internal import JSONDocuments
import Routing
import RuleDocuments

/// The emergency switch, which is the only part of a service line that a supervisor may change.
extension ServiceLineRoutes {
    /// How often the switch is tried while others write the same service line.
    private static let attempts = 5

    static let emergency = Route(
        method: "PUT", template: "\(Route.base)/service-lines/{id}/emergency",
        summary: "Declare or end an emergency on a service line", roles: [.admin, .supervisor],
        body: .json(.object("EmergencyStateInput", [.required("active", .flag)])), isConditional: true,
        answers: [.init(status: 200, note: "The service line.", schema: lines.view)], handler: setEmergency)

    private static func setEmergency(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let (id, isActive) = (request.parameter("id"), request.body["active"]?.flag ?? false)
        let missing = Problem.notFound("service line '\(id.prefix(64))'")
        for _ in 0..<attempts {
            guard let stored = try await services.centre().serviceLines[id],
                request.principal.sees(division: stored.document.division)
            else { throw missing }
            var line = stored.document
            try request.principal.requireManaging("The service line '\(id)'", in: line.division)
            let expected = try request.expectedVersion(current: stored.version) ?? stored.version
            guard line.emergency != nil || !isActive else {
                throw Problem.invalid(
                    "/active", "needs an emergency action, which an administrator sets on the service line")
            }
            line.emergency?.isActive = isActive
            switch try await services.change(.serviceLine(id, line), expected: expected, by: request) {
            case .stored(let version, _):
                try await services.awaitConfiguration(version: version)
                return APIAnswer(200, ServiceLine.json.view(line, id: id)).tagged(version)
            case .versionMismatch: continue
            case let reply: throw Problem(reply, missing: missing)
            }
        }
        throw Problem.notExecuted("Others are changing this service line at the same time")
    }
}
