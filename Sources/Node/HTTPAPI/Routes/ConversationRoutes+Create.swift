import Cluster
import ContactCentre
internal import JSONDocuments
import Routing

/// Creating conversations, so that a repeated request has one effect.
extension ConversationRoutes {
    /// 201 with the first answer for every repetition of the request that created the conversation, 200 with the
    /// conversation as it is now for every other request that names it.
    ///
    /// One call of an entity; two where a key comes with the source's name; a question more where this node's copy of
    /// the configuration does not allow the request.
    /// - Parameter medium: that of the path; nil: the body says it.
    static func create(
        _ request: APIRequest, _ services: APIServices, as medium: MediaType?,
        shown show: (ConversationBody) -> JSONValue = { $0.body }
    ) async throws -> APIAnswer {
        let asked = NewConversationBody(body: request.body, medium: medium, now: services.now, zones: services.zones)
        if request.principal.isOnlyAgent, request.body["direction"]?.text != "outbound" {
            throw Problem.forbidden("An agent begins outbound conversations only")
        }
        let name = request.idempotencyKey.map { medium == nil ? $0 : "\(medium?.description ?? "") \($0)" }
        let id = ConversationName.derived(
            principal: request.principal.subject,
            externalID: asked.externalID, key: name, isWorkItem: medium == .workitem)
        let thread = try asked.thread(of: request.principal.subject)
        var work = try await work(asked, id, in: thread, request, services)
        work.thread = thread
        var context = request.context(keyed: true)
        if asked.externalID != nil || thread != nil, let key = context.key {
            try await claim(key, named: name, request, services)
            // Both entities may live in one shard, where a scope has one answer: the claim's is not the creation's.
            context.key = RequestKey(scope: "\(key.scope) named", body: key.body)
        }
        if medium == .callback, asked.externalID != nil, let known = try await view(id, services),
            known.work.callback == nil
        {
            let path = "\(Route.base)/conversations/\(id)/callback"
            throw Problem.conflict("\(id) has this name already and is no callback: POST \(path) makes it one")
        }
        await Identifying(services).classify(&work)
        if let callback = work.callback { try await claim(callback, of: work.queue, for: id, services) }
        let reply =
            if let thread {
                try await write(work, in: thread, as: id, context, services)
            } else {
                try await CallContext.$current.withValue(context) {
                    try await services.system.conversation(id).send(.create(work))
                }
            }
        guard case .created(let view, let isNew) = reply else { throw Problem.failure() }
        let first = ConversationBody(view, services)
        guard mayRead(first, request.principal) else { throw missing(view.id.key) }
        guard isNew else {
            // A kept answer tells of the moment when it was given.
            let current = context.key == nil || thread != nil ? view : try await Self.view(view.id, services) ?? view
            return APIAnswer(200, show(try await body(of: current, services)))
        }
        let path = medium == .workitem ? "workitems" : "conversations"
        return APIAnswer(201, show(first)).with("Location", "\(Route.base)/\(path)/\(view.id)")
    }

    /// Whoever repeats the request that agreed a callback has it, whatever has become of it.
    private static func claim(
        _ callback: Callback, of queue: QueueID, for id: ConversationID, _ services: APIServices
    ) async throws {
        do { try await CallbackRoutes.claim(callback.number, in: queue, for: id, services) } catch let taken as Problem
        {
            guard try await view(id, services) != nil else { throw taken }
        }
    }

    /// Binds the key to this body at the entity whose id derives from the key alone.
    ///
    /// An id that derives from `externalId` lets one key reach several entities, which know nothing of each other.
    /// So every body that comes with the key passes the claim's shard first: it keeps the first body's hash in its log
    /// and refuses any other, those without `externalId` too, since they are created under the same id and scope.
    /// After a crash or a lost answer between the steps nothing is created but the claim, which the same request passes
    /// again, and the creation keeps its own answer; simultaneous requests are put in order by the claim's shard.
    static func claim(
        _ key: RequestKey, named name: String?, _ request: APIRequest, _ services: APIServices
    ) async throws {
        let id = ConversationName.derived(principal: request.principal.subject, externalID: nil, key: name)
        let reply = try await CallContext.$current.withValue(CallContext(key: key, trace: request.trace)) {
            try await services.system.conversation(id).send(.claimKey)
        }
        guard case .done = reply else { throw Problem.failure() }
    }

    /// What to create, by this node's copy of the configuration, else by the centre's.
    ///
    /// Before the centre may refuse it, a conversation that exists is looked for: a repetition is answered whatever has
    /// become of the configuration. The entity then answers with what it has, and takes nothing over.
    private static func work(
        _ asked: NewConversationBody, _ id: ConversationID, in thread: ThreadID?, _ request: APIRequest,
        _ services: APIServices
    ) async throws -> NewConversation {
        let copy = services.follower.current
        let agent = request.principal.isOnlyAgent ? request.principal.agent : nil
        if let asked = try? asked.received(by: copy, services, request.principal) {
            let known = copy.effective(asked.queue).flatMap { request.principal.sees(division: $0.division) ? $0 : nil }
            if let work = try? asked.work(queue: known, centre: copy, by: agent) { return work }
        }
        if asked.externalID != nil || request.idempotencyKey != nil, let existing = try await view(id, services),
            mayRead(ConversationBody(existing, services), request.principal)
        {
            return existing.work
        }
        // What is written in an open conversation belongs to it, whatever its queue takes by now.
        if let thread, let open = try await conversation(of: thread, services), open.ended == nil { return open.work }
        let centre = try await services.centre()
        let received = try asked.received(by: centre, services, request.principal)
        return try received.work(
            queue: try await services.queue(received.queue, for: request.principal), centre: centre, by: agent)
    }
}
