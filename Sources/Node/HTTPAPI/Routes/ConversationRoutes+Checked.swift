import Cluster
import ContactCentre
import Primitives
import Routing

/// The short path of frequent commands: the conversation checks the access itself, so nothing is read first.
///
/// Each function returns nil, with nothing changed, unless the command succeeded. The route then takes its full path,
/// which reads the conversation, its ticket and its agent, and produces every refusal.
///
/// A repeated request gets its cached reply without a decision. The access is therefore checked again in whatever the
/// response shows.
extension ConversationRoutes {
    static func finishChecked(
        _ command: CheckedRequest, _ request: APIRequest, _ services: APIServices
    ) async throws -> APIAnswer? {
        guard let id = checkedID(request, services), let right = request.principal.right else { return nil }
        let watch = EntityWatch(id.entity, services)
        defer { watch.end() }
        guard case .ending(let ticket, let time) = try await send(command, to: id, with: right, request, services)
        else { return nil }
        return try await awaitEnd(of: id, watch, request, services) {
            // This node's replica published the event that ended the wait, and holds only committed state.
            let replica = await services.node.replica(of: id.entity, as: ConversationState.self)
            var current = replica?.view(endedAfter: ticket, at: time)
            if current == nil, replica?.isEnding != true { current = try await view(id, services) }
            if let current, !mayRead(ConversationBody(current, services), request.principal) { throw missing(id.key) }
            return current
        }
    }

    static func handleChecked(
        _ change: HandlingChange, _ request: APIRequest, _ services: APIServices
    ) async throws -> APIAnswer? {
        guard let id = checkedID(request, services), let right = request.principal.right,
            try await send(.handle(change), to: id, with: right, request, services) == .done
        else { return nil }
        return try await shown(id.key, request, services)
    }

    /// Only for callers whose access cannot have lapsed before a repeat, because nothing is read afterwards.
    static func postChecked(
        _ content: MessageContent, _ request: APIRequest, _ services: APIServices
    ) async throws -> PostedMessage? {
        let sender = content.sender.agent
        guard sender == nil ? request.principal.right == .allDivisions : sender == request.principal.agent,
            let id = checkedID(request, services)
        else { return nil }
        let right = sender.map(CallerRight.owner) ?? .allDivisions
        let reply = try await send(.post(content), to: id, with: right, request, services)
        guard case .posted(let number, let time) = reply else { return nil }
        return PostedMessage(number, at: time, content)
    }

    private static func checkedID(_ request: APIRequest, _ services: APIServices) -> ConversationID? {
        guard services.node.format >= .v25, request.query[interaction.name] == nil,
            let id = ConversationName.id(request.parameter("id")), !id.isTypedWorkItem
        else { return nil }
        return id
    }

    private static func send(
        _ command: CheckedRequest, to id: ConversationID, with right: CallerRight, _ request: APIRequest,
        _ services: APIServices
    ) async throws -> ConversationReply {
        try await CallContext.$current.withValue(request.context(keyed: true)) {
            let conversation = services.system.conversation(id)
            let reply = try await conversation.perform(command, with: right)
            guard case .undecided(awaitsOwner: true) = reply, case .owner(let agent) = right else { return reply }
            // An agent can act on its accept before the conversation has received the queue's message.
            let watch = EntityWatch(id.entity, services)
            defer { watch.end() }
            let replica = await services.node.replica(of: id.entity, as: ConversationState.self)
            if let replica, replica.owner?.agent != agent { _ = try await watch.next(since: .now) }
            return try await conversation.perform(command, with: right)
        }
    }
}

extension Principal {
    fileprivate var right: CallerRight? {
        if isOnlyAgent { return agent.map(CallerRight.owner) }
        guard let divisions else { return .allDivisions }
        return divisions.count <= CallerRight.divisionLimit ? .divisions(Array(divisions)) : nil
    }
}
