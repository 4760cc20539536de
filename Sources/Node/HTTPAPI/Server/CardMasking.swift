import CardNumbers
import Cluster
import ContactCentre
internal import JSONDocuments
import Logging
import Primitives
import Routing

/// Masks card numbers and security codes in requests, before anything of them is logged.
enum CardMasking {
    private static let resources: Set = ["conversations", "segments", "workitems", "callbacks", "customers"]
    private static let messages = "\(Route.base)/conversations/{id}/messages"
    /// How far back the sender's previous messages are searched.
    private static let searchBudget = TranscriptReader.Budget(messages: 12, bytes: 256 << 10)

    static let route = Route(
        method: "GET", template: "\(Route.base)/card-masking", summary: "Read whether card numbers are masked",
        roles: .configurationReaders,
        answers: [
            .init(
                status: 200, note: "The organization's cardNumbers, or the installation's default.",
                schema: .object("CardMasking", [.required("enabled", .flag)]))
        ],
        handler: { _, services in
            APIAnswer(200, ["enabled": .flag(mask(by: try await services.centre(), services).isEnabled)])
        })

    /// Wraps the route if it can store free text, and otherwise returns it unchanged.
    static func masked(_ route: Route) -> Route {
        let resource = route.template.dropFirst(Route.base.count + 1).prefix { $0 != "/" }
        guard route.method != "GET", resources.contains(String(resource)) else { return route }
        var masked = route
        masked.handler = { request, services in
            guard route.template == messages else {
                return try await route.handler(try await Self.masked(request, services), services)
            }
            return try await post(request, by: route, services)
        }
        return masked
    }

    static func masked(_ request: APIRequest, _ services: APIServices) async throws -> APIRequest {
        guard request.body.members?.isEmpty == false else { return request }
        var request = request
        request.body = mask(by: try await services.rules(), services).request(request.body)
        return request
    }

    private static func mask(by centre: CentreState, _ services: APIServices) -> CardMask {
        let choice = centre.organization.document.cardNumbers
        return CardMask(isEnabled: choice.map { $0 == .mask } ?? services.node.map.isFoundedAtV25)
    }

    /// A code can be in the message before or after its card. Only messages with one of these cause a read.
    private static func post(_ request: APIRequest, by route: Route, _ services: APIServices) async throws -> APIAnswer
    {
        let mask = mask(by: try await services.rules(), services)
        let text = request.body["text"]?.text ?? ""
        let hasCard = mask.hasCard(text)
        guard hasCard || mask.dependsOnEarlier(text) || !mask.findings(in: text).isEmpty,
            let id = ConversationName.id(request.parameter("id"))
        else { return try await route.handler(request, services) }
        let sender = try MessageBody.read(request.body, by: request.principal).sender
        var earlier: [PostedMessage] = []
        if let view = try await ConversationRoutes.view(id, services) {
            var budget = searchBudget
            earlier = try await TranscriptReader(view, services.node).page(from: .start, in: &budget).messages
                .filter { $0.content.sender == sender }
        }
        let masked = mask.text(text, beside: .init(after: earlier.map(\.content.text)))
        var request = request
        request.body = .object(
            (request.body.members ?? []).map { $0.name == "text" ? .init("text", .text(masked)) : $0 })
        let answer = try await route.handler(request, services)
        // In a repeated request, the newest messages are not earlier ones.
        let number = UInt64(clamping: answer.json?["number"]?.integer ?? 0)
        if hasCard, let previous = earlier.first(where: { $0.number < number }) {
            await redactCodes(in: previous, of: id, mask, request, services)
        }
        return answer
    }

    private static func redactCodes(
        in message: PostedMessage, of id: ConversationID, _ mask: CardMask, _ request: APIRequest,
        _ services: APIServices
    ) async {
        let redactor = Redactor(services.system)
        for code in mask.findings(in: message.content.text, beside: .nearby) where !mask.hasCard(code.replacement) {
            let part = Redaction.Part.span(
                message.number, start: UInt32(code.range.lowerBound), length: UInt32(code.range.count))
            do {
                try await redactor.requireNoHold(on: id)
                try await RedactionRoutes.audit(part, of: id, request, services)
                let redacted = try await redactor.redact(part, of: id)
                // A node that cannot write has logged the cause.
                try? await RedactionRoutes.secureAgainstRestores(redacted, services)
            } catch is Redactor.Refusal {
                return
            } catch {
                // The card's message is posted, so its request must not fail.
                services.logger.warning(
                    "a security code may be unmasked; redact its message",
                    metadata: ["conversation": "\(id.key)", "number": "\(message.number)", "error": "\(error)"])
            }
        }
    }
}
