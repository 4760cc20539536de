import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// A channel rings an agent's phone, and accepts or declines the offer as the agent picks up or rejects the call.
extension AgentRoutes {
    private static let phoneMedia: [MediaType] = [.voice, .callback]

    /// Lists an agent's voice offers without the customer's context. It does not count as the agent's heartbeat.
    static func voiceOffers(at id: AgentID, _ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        _ = try await services.agent(id.key, for: request.principal)
        var items: [JSONValue] = []
        for slot in try await services.live(id)?.slots ?? [] {
            guard case .reserved(let work, let since) = slot.state, phoneMedia.contains(work.media),
                try await services.queue(work.queue, for: request.principal) != nil
            else { continue }
            items.append([
                "offerId": .text(work.offer.text), "conversation": .text(work.ticket.conversation.key),
                "queue": .text(work.queue.key), "mediaType": .text(work.media.description),
                "role": .text(work.role.rawValue), "alertUntil": .time(since + work.alert),
            ])
        }
        return APIAnswer(200, ["items": .list(items), "asOf": .time(services.now)])
    }

    /// Returns the agent for whom the caller answers an offer.
    ///
    /// If there is none, returns an id that no agent has. The queue refuses that, but still replays its reply to a
    /// retry.
    static func answerer(of offer: OfferID, _ principal: Principal, _ services: APIServices) async throws -> AgentID {
        let own = principal.agent ?? AgentID("")
        guard principal.roles.contains(.channel), try await services.queue(offer.queue, for: principal) != nil,
            let live = try await services.system.queue(offer.queue).ticket(offer.ticket),
            phoneMedia.contains(live.media)
        else { return own }
        return live.agent ?? own
    }
}
