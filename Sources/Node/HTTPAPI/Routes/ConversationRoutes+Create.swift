import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// Creating conversations, callbacks and work items.
extension ConversationRoutes {
    /// Responds 201 to the creating request and its retries, and 200 to any other request that names the conversation.
    /// - Parameter medium: the medium that the path implies, or nil if the body names it.
    static func create(
        _ request: APIRequest, _ services: APIServices, as medium: MediaType?,
        shown show: (_ status: Int, ConversationBody) -> APIAnswer = { APIAnswer($0, object: $1) }
    ) async throws -> APIAnswer {
        do {
            return try await admit(request, services, as: medium, shown: show)
        } catch let problem as Problem {
            let media = medium ?? request.body["mediaType"]?.text.flatMap { MediaType(name: $0) } ?? .voice
            // The caller needs the closed action even if the count fails.
            if let line = problem.closedLine { try? await countTurnedAway(media, at: line, request, services) }
            throw problem
        }
    }

    /// Counts once for each idempotency key.
    private static func countTurnedAway(
        _ media: MediaType, at line: (id: String, queue: QueueID), _ request: APIRequest, _ services: APIServices
    ) async throws {
        guard services.node.format >= .v24 else { return }
        try await CallContext.$current.withValue(request.context(keyed: true).scoped(to: "turnedAway")) {
            try await services.system.queue(line.queue).countTurnedAway(media, line: line.id)
        }
    }

    private static func admit(
        _ request: APIRequest, _ services: APIServices, as medium: MediaType?,
        shown show: (Int, ConversationBody) -> APIAnswer
    ) async throws -> APIAnswer {
        let principal = request.principal
        if principal.isOnlyAgent, request.body["direction"]?.text != "outbound" {
            throw Problem.forbidden("An agent begins outbound conversations only")
        }
        try NewConversationBody.checkIdentifiers(in: request.body)
        let input = NewConversationBody(body: request.body, medium: medium, now: services.now, zones: services.zones)
        if input.isAutomated { try services.require(.v24, for: "automated outbound conversations") }
        let isUnverified = request.body["customerUnverified"]?.flag
        let basis = try IdentityBasis.stated(in: "customerBasis", flag: "customerUnverified", request, services)
        let lease = try LeaseRoutes.requested(by: request, services)
        var creation = ConversationRequest(
            client: principal.subject, idempotencyKey: request.idempotencyKey, call: request.context(keyed: true))
        creation.externalID = input.externalID
        creation.thread = try input.thread(of: principal.subject)
        creation.medium = medium
        creation.seesDivision = principal.sees
        let (view, isNew) = try await ConversationCreator(services.useCases).create(creation) {
            mayRead(ConversationBody($0, services), principal)
        } build: { centre in
            let received = try input.received(by: centre, services, principal)
            let queue =
                centre.effective(received.queue) ?? services.configurationCache.current.effective(received.queue)
            var work = try received.work(
                queue: queue.flatMap { principal.sees(division: $0.division) ? $0 : nil }, centre: centre,
                by: principal.isOnlyAgent ? principal.agent : nil)
            work.lease = lease
            work.isAutomated = input.isAutomated
            if isUnverified == true { work.markUnverified(at: services.node.format) }
            // A conversation of the widget is unverified unless the request says otherwise.
            if isUnverified == false, work.isUnverified, services.node.format >= .v25 { work.verification = .confirmed }
            if let basis { work.state(basis, at: services.node.format) }
            return work
        }
        let country = services.configurationCache.current.country(ofLine: request.body["serviceLine"]?.text)
        guard isNew else {
            return show(200, try await body(of: view, services))
                .warningOfAssumedNumbers(in: request, country: country)
        }
        let path = medium == .workitem ? "workitems" : "conversations"
        return show(201, ConversationBody(view, services))
            .with("Location", "\(Route.base)/\(path)/\(view.id)")
            .warningOfAssumedNumbers(in: request, country: country)
    }
}
