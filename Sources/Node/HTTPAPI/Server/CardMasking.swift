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
                status: 200, note: "True unless the organization's cardNumbers is keep.",
                schema: .object("CardMasking", [.required("enabled", .flag)]))
        ],
        handler: { _, services in
            APIAnswer(200, ["enabled": .flag(mask(by: try await services.centre()).isEnabled)])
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
        request.body = mask(by: try await services.rules()).request(request.body)
        return request
    }

    private static func mask(by centre: CentreState) -> CardMask {
        CardMask(isEnabled: centre.organization.document.cardNumbers != .keep)
    }

    /// A code can be in the message before or after its card, and a number can be split over several messages. Only
    /// messages that could be one of these cause a read.
    private static func post(_ given: APIRequest, by route: Route, _ services: APIServices) async throws -> APIAnswer {
        let mask = mask(by: try await services.rules())
        guard mask.isEnabled else { return try await route.handler(given, services) }
        var request = given
        request.body = mask.fileNames(in: given.body)
        let text = request.body["text"]?.text ?? ""
        guard mask.dependsOnEarlier(text) || text.unicodeScalars.contains("•") || !mask.findings(in: text).isEmpty,
            let id = ConversationName.id(request.parameter("id"))
        else { return try await route.handler(request, services) }
        let sender = try MessageBody.read(request.body, by: request.principal).sender
        var earlier: [PostedMessage] = []
        if let view = try await ConversationRoutes.view(id, services) {
            var budget = searchBudget
            earlier = try await TranscriptReader(view, services.node).page(from: .start, in: &budget).messages
                .filter { $0.content.sender == sender }
        }
        let masked = mask.text(text, after: CardTrail(after: earlier.map(\.content.text)))
        request.body = .object(
            (request.body.members ?? []).map { $0.name == "text" ? .init("text", .text(masked)) : $0 })
        let answer = try await route.handler(request, services)
        // In a repeated request, the newest messages are not earlier ones.
        let number = UInt64(clamping: answer.json?["number"]?.integer ?? 0)
        await redact(secrets(in: earlier.filter { $0.number < number }, before: text, mask), of: id, request, services)
        return answer
    }

    /// Returns the parts of the earlier messages, which are newest first, that the text reveals as payment data.
    private static func secrets(in earlier: [PostedMessage], before text: String, _ mask: CardMask) -> [Redaction.Part]
    {
        let pieces = CardTrail(after: earlier.map(\.content.text)).pieces(completedBy: text)
        var spans = pieces.map { (age: $0.age, range: $0.range) }
        let before = pieces.first.map { $0.age + 1 } ?? 0
        if !pieces.isEmpty || mask.hasCard(text), before < earlier.count {
            spans += mask.findings(in: earlier[before].content.text, beside: .nearby)
                .filter { !mask.hasCard($0.replacement) }.map { (age: before, range: $0.range) }
        }
        return spans.map {
            .span(earlier[$0.age].number, start: UInt32($0.range.lowerBound), length: UInt32($0.range.count))
        }
    }

    private static func redact(
        _ parts: [Redaction.Part], of id: ConversationID, _ request: APIRequest, _ services: APIServices
    ) async {
        let redactor = Redactor(services.system)
        for part in parts {
            do {
                guard try await HoldCoverage(services.system).cause(for: id) == nil else { return }
                try await RedactionRoutes.audit(part, of: id, request, services)
                let redacted = try await redactor.redact(part, of: id)
                // A node that cannot write has logged the cause.
                try? await RedactionRoutes.secureAgainstRestores(redacted, services)
            } catch is Redactor.Refusal {
                return
            } catch {
                // The card's message is posted, so its request must not fail.
                services.logger.warning(
                    "a security code or a part of a card number may be unmasked; redact its message",
                    metadata: ["conversation": "\(id.key)", "number": "\(part.number ?? 0)", "error": "\(error)"])
            }
        }
    }
}
