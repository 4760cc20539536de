import Cluster
import ContactCentre
internal import JSONDocuments
import Routing

/// After-contact work of segments.
extension ConversationRoutes {
    static func wrapUp(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let (id, segment) = try await segment(request, services)
        let code = request.body["code"]?.text ?? ""
        if let segment { try await check(code, segment, services) }
        return try await perform(request, id, services) {
            try await $0.wrapUp(id, code: code, notes: request.body["notes"]?.text ?? "", by: $1)
        }
    }

    static func requestWrapUp(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        if let id = SegmentID(text: request.parameter("id"))?.ticket.conversation, ConversationName.id(id.key) != nil {
            let watch = EntityWatch(id.entity, services)
            defer { watch.end() }
            let agent = request.principal.isOnlyAgent ? request.principal.agent : nil
            try await awaitConnection(of: agent, id, request, services, watch)
        }
        let (id, segment) = try await segment(request, services)
        if let segment, !segment.owesCode,
            let queue = services.configurationCache.current.queues[segment.queue]?.document
        {
            guard case .agentRequested = queue.offers.afterContactWork else {
                throw Problem.conflict("The queue \"\(queue.name)\" does not leave after-contact work to its agents")
            }
        }
        return try await perform(request, id, services) { try await $0.requestWrapUp(id, by: $1) }
    }

    /// Returns the segment that the path names. Its content is nil until the conversation has been notified of it.
    private static func segment(
        _ request: APIRequest, _ services: APIServices
    ) async throws -> (SegmentID, Segment?) {
        let text = request.parameter("id")
        guard let id = SegmentID(text: text), ConversationName.id(id.ticket.conversation.key) != nil,
            let view = try await view(id.ticket.conversation, services),
            mayRead(ConversationBody(view, services), request.principal)
        else { throw missing(segment: text) }
        return (id, view.segments.first { $0.id == id })
    }

    private static func missing(segment text: String) -> Problem { .notFound("segment '\(text.prefix(64))'") }

    private static func perform(
        _ request: APIRequest, _ id: SegmentID, _ services: APIServices,
        _ operation: (Conversation, AgentID?) async throws -> ConversationReply
    ) async throws -> APIAnswer {
        let conversation = id.ticket.conversation
        let agent = request.principal.isOnlyAgent ? request.principal.agent : nil
        let reply = try await CallContext.$current.withValue(request.context(keyed: true)) {
            try await operation(services.system.conversation(conversation), agent)
        }
        switch reply {
        case .done: break
        case .unknown, .unknownSegment: throw missing(segment: request.parameter("id"))
        case .notOwner: throw Problem.forbidden("The segment is another agent's")
        case .segmentOpen: throw Problem.conflict("The contact of this segment goes on")
        case .notConnected: throw Problem.conflict("The contact of this segment is over")
        case .created, .view, .alreadyConnected, .alreadyEnded, .leaving, .agentOffQueue, .handledOtherwise,
            .consulting, .notConsulting, .isCallback, .dialing, .notDialing, .crowded, .located, .copy, .mediumOpen,
            .referred, .posted, .notWritten, .leased, .leaseLost, .delivery, .followUpRefused, .undecided, .ending:
            throw Problem.failure()
        }
        let changed = try await Problem.afterChange { try await view(conversation, services) }
        guard let after = changed?.segments.first(where: { $0.id == id }) else { throw Problem.failure() }
        return APIAnswer(200, SegmentBody(after, services.configurationCache.current).body)
    }

    /// Checks that the segment's queue allows the code. A retry succeeds even if the queue has changed since.
    private static func check(_ code: String, _ segment: Segment, _ services: APIServices) async throws {
        func allows(_ centre: CentreState) -> [String]? { centre.queues[segment.queue]?.document.wrapUpCodes }
        if segment.code == code || allows(services.configurationCache.current)?.contains(code) == true { return }
        guard let codes = allows(try await services.centre()), !codes.contains(code) else { return }
        throw Problem.invalid("/code", "must be one of \(codes.joined(separator: ", "))")
    }
}
