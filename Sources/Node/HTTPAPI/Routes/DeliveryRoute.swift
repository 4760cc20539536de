import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// A channel's reports on the messages that it carries to customers.
enum DeliveryRoute {
    static let route = Route(
        method: "POST", template: "\(Route.base)/conversations/{id}/messages/{number}/delivery",
        summary: "Report the delivery state of a message", roles: [.admin, .integration, .channel],
        body: .json(.deliveryReport),
        answers: [
            .init(status: 200, note: "Recorded. Reports may repeat and arrive in any order.", schema: .deliveryResult)
        ],
        handler: record)

    private static func record(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        try services.require(.v24, for: "delivery states")
        let missing = Problem.notFound("such message")
        guard let id = ConversationName.id(request.parameter("id")), let number = UInt64(request.parameter("number"))
        else { throw missing }
        // A caller of all divisions needs no read first, because an unknown conversation refuses the report itself.
        if request.principal.divisions != nil || id.isTypedWorkItem {
            guard let view = try await ConversationRoutes.view(id, services),
                request.principal.sees(division: view.work.division)
            else { throw missing }
        }
        let report = try report(in: request.body, of: number)
        guard case .delivery(let state) = try await services.system.conversation(id).reportDelivery(report) else {
            throw missing
        }
        guard state != nil || report.includesEarlier else {
            throw Problem.conflict("The message has no delivery state: it is from the customer, or too old")
        }
        return APIAnswer(200, .fields(["state": state.map { .text($0.rawValue) }]))
    }

    private static func report(in body: JSONValue, of number: UInt64) throws(Problem) -> DeliveryReport {
        guard let state = body["state"]?.text.flatMap(DeliveryState.init(rawValue:)) else { throw .failure() }
        let (reason, includesEarlier) = (body["reason"]?.text, body["includeEarlier"]?.flag ?? false)
        guard (state == .failed) == (reason != nil) else {
            throw .invalid("/reason", "is required with the state failed, and not allowed with any other")
        }
        if state == .failed, includesEarlier {
            throw .invalid("/includeEarlier", "is not allowed with the state failed")
        }
        return DeliveryReport(state, of: number, reason: reason, includesEarlier: includesEarlier)
    }
}
