import AppCore
import JSONDocuments
import TandemSDK

/// A control that an agent uses in the case system. Repeating one that has taken effect succeeds and changes nothing.
enum RequestAction: String, CaseIterable {
    case accept, reject, hold, park, resume, transfer, close
    case wrapUp = "wrap-up"

    var summary: String {
        switch self {
        case .accept: "Accept an assignment"
        case .reject: "Reject an assignment"
        case .hold: "Put a request on hold"
        case .park: "Park a request, which frees the agent's capacity"
        case .resume: "Resume a held or parked request"
        case .transfer: "Transfer a request to a queue or an agent"
        case .close: "Close a request"
        case .wrapUp: "Give the wrap-up code after closing or transferring a request"
        }
    }

    var schema: Schema {
        var fields: [Schema.Field] = [
            .required("agent", RequestInput.name, "The case system's name of the agent who acts."),
            .optional("assignment", .text(1...512), "Keeps a delayed call from acting on a later assignment."),
        ]
        if self == .transfer {
            fields += [.optional("queue", RequestInput.name), .optional("toAgent", RequestInput.name)]
        }
        if self == .wrapUp { fields.append(.required("code", .text(1...64))) }
        return .object(fields)
    }

    func perform(_ input: RequestInput, on reading: RequestTracker.Reading, _ link: SystemLink) async throws {
        let request = reading.request
        let name = input["agent"] ?? ""
        let agent = try link.system.agent(named: name)
        let cluster = link.client(agent, .agent)
        let segments = reading.live?.ownerSegments.filter { segment in
            segment.agent == agent && (input["assignment"] == nil || segment.id == input["assignment"])
        }
        guard let segment = segments?.last else {
            throw Problem.conflict("The request is \(request.state.rawValue), and \(name) has no such assignment.")
        }
        let isCurrent = segment.id == request.assignment
        switch self {
        case .accept where isCurrent && request.state != .alerting: return
        case .reject where segment.stateValue == .declined: return
        case .accept, .reject:
            guard isCurrent,
                let offer = try await cluster.offers(to: agent).first(where: { $0.conversation == request.conversation }
                )
            else {
                throw Problem(410, "gone", "Too late", "The assignment to \(name) no longer rings. Nothing changed.")
            }
            if self == .accept {
                _ = try await cluster.acceptOffer(offer.offerId)
            } else {
                try await cluster.declineOffer(offer.offerId)
            }
        case .wrapUp: try await cluster.wrapUp(segment: segment.id, code: input["code"] ?? "")
        case .transfer where segment.connectedAt != nil:
            let target = try Self.target(input, link.system)
            // Once the request has left the agent, a repetition must not take it from the next one.
            if !isCurrent, request.state.isOpen { return }
            try await cluster.transferConversation(request.conversationID(), document: target)
        default:
            guard isCurrent else { throw Problem.conflict("\(name) no longer has the request. Nothing changed.") }
            try await changeState(of: request, cluster)
        }
    }

    /// Does nothing if the request is already in the resulting state.
    private func changeState(of request: RoutingRequest, _ cluster: TandemClient) async throws {
        let id = try request.conversationID()
        let isCase = request.kind == .case
        switch (self, request.state) {
        case (.hold, .held), (.park, .parked), (.resume, .accepted), (.close, .closed): return
        case (_, .alerting), (_, .closed), (.accept, _), (.reject, _), (.transfer, _), (.wrapUp, _):
            throw Problem.conflict("The request is \(request.state.rawValue). Nothing changed.")
        case (.resume, _) where isCase: try await cluster.perform(.resume, onWorkItem: id)
        case (.resume, let state): try await cluster.perform(state == .parked ? .unpark : .resume, onConversation: id)
        case (.close, _) where isCase: try await cluster.perform(.complete(), onWorkItem: id)
        case (.close, _): try await cluster.endConversation(id)
        case (.hold, _): try await cluster.perform(.hold, onConversation: id)
        case (.park, _): try await cluster.perform(.park, onConversation: id)
        }
    }

    private static func target(_ input: RequestInput, _ system: CaseSystem) throws -> JSONValue {
        switch (input["queue"], input["toAgent"]) {
        case (let queue?, nil): ["queue": .text(try system.queue(named: queue))]
        case (nil, let agent?): ["agent": .text(try system.agent(named: agent, at: "/toAgent"))]
        default: throw Problem.invalid("/queue", "or toAgent is required, but not both")
        }
    }
}
