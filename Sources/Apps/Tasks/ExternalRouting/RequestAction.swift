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
        let (request, name) = (reading.request, input["agent"] ?? "")
        let agent = try link.system.agent(named: name)
        let cluster = link.client(agent, .agent)
        let segments = reading.live.ownerSegments.filter { segment in
            segment["agent"]?.text == agent
                && (input["assignment"] == nil || segment["id"]?.text == input["assignment"])
        }
        guard let segment = segments.last, let id = segment["id"]?.text else {
            throw Problem.conflict("The request is \(request.state.rawValue), and \(name) has no such assignment.")
        }
        let isCurrent = id == request.assignment
        switch self {
        case .accept where isCurrent && request.state != .alerting: return
        case .reject where segment["state"] == "declined": return
        case .accept, .reject:
            guard isCurrent,
                let offer = try await cluster.offers(to: agent).first(where: { $0.conversation == request.conversation }
                )
            else {
                throw Problem(410, "gone", "Too late", "The assignment to \(name) no longer rings. Nothing changed.")
            }
            try await cluster.post(["offers", offer.offerId, self == .accept ? "accept" : "decline"], as: Empty.self)
        case .wrapUp: try await cluster.wrapUp(segment: id, code: input["code"] ?? "")
        case .transfer where segment["connectedAt"] != nil:
            let target = try Self.target(input, link.system)
            // Once the request has left the agent, a repetition must not take it from the next one.
            if !isCurrent, request.state.isOpen { return }
            try await cluster.command("\(request.conversationPath)/transfer", target)
        default:
            guard isCurrent else { throw Problem.conflict("\(name) no longer has the request. Nothing changed.") }
            if let path = try path(for: request) { try await cluster.command(path) }
        }
    }

    /// Returns the cluster's route, or nil if the request is already in the resulting state.
    private func path(for request: RoutingRequest) throws -> String? {
        let isCase = request.kind == .case
        switch (self, request.state) {
        case (.hold, .held), (.park, .parked), (.resume, .accepted), (.close, .closed): return nil
        case (_, .alerting), (_, .closed):
            throw Problem.conflict("The request is \(request.state.rawValue). Nothing changed.")
        case (.resume, let state): return request.workPath + (state == .parked && !isCase ? "/unpark" : "/resume")
        case (.close, _): return request.workPath + (isCase ? "/complete" : "/end")
        default: return "\(request.conversationPath)/\(rawValue)"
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
