import Cluster
import ContactCentre
import Cryptography
internal import JSONDocuments
import Primitives

/// A credential for the URL of an event stream, because an `EventSource` cannot send a header.
///
/// URLs end up in the logs of proxies, so a ticket is encrypted, is short-lived, and opens only the topics that it was
/// issued for.
enum StreamTicket {
    static let parameter = "ticket"
    static let schema = Schema.text(1...65_536)
    private static let lifetime = TimeSpan.seconds(300)

    static let route = Route(
        method: "POST", template: "\(Route.base)/events/tickets", summary: "Get a ticket for an event stream",
        roles: EventRoutes.roles, body: .json(.object("StreamTicketInput", [.required("topics", EventRoutes.topics)])),
        answers: [
            .init(
                status: 200, note: "Opens /events with these topics on any node, until expiresAt.",
                schema: .object("StreamTicket", [.required("ticket", schema), .required("expiresAt", .time)]))
        ], handler: issue)

    private static func issue(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let (topics, principal) = (request.body["topics"]?.text ?? "", request.principal)
        // An EventSource cannot read the reason for a refusal, so it is reported here.
        try await EventRoutes.check(EventTopic.list(topics), request, services)
        let end = min(services.now + lifetime, principal.expires)
        let divisions: Set<String> = principal.divisions ?? [Principal.allDivisions]
        let content: JSONValue = [
            "subject": .text(principal.subject), "roles": .list(principal.roles.map { .text($0.rawValue) }),
            "divisions": .list(divisions.map { .text($0) }), "tokenEnd": .integer(principal.expires.microseconds),
            "end": .integer(end.microseconds),
        ]
        let secret = try await KeyStore(services.system).makeTicketKey()
        let sealed = DataSealer().seal(content.encoded, with: key(secret, topics: topics))
        return APIAnswer(200, ["ticket": .text(Base64URL.encode(sealed)), "expiresAt": .time(end)])
    }

    /// Returns the principal to which the query's ticket was issued, or throws a 401 problem.
    static func redeem(query: [String: String], _ services: APIServices) async throws -> Principal {
        guard let sealed = query[parameter].flatMap({ Base64URL.decode($0) }),
            let secret = try await KeyStore(services.system).ticketKey(),
            let bytes = DataSealer().open(sealed, with: key(secret, topics: query["topics"] ?? ""))
        else { throw Problem.unauthorized("The ticket is not valid for these topics") }
        let content = try JSONParser.parse(bytes)
        func time(_ name: String) -> Instant { Instant(microseconds: content[name]?.integer ?? 0) }
        func texts(_ name: String) -> [String] { content[name]?.list?.compactMap(\.text) ?? [] }
        guard services.now < time("end") else { throw Problem.unauthorized("The ticket has expired") }
        return Principal(
            TokenClaims(
                subject: content["subject"]?.text ?? "", roles: texts("roles"), divisions: texts("divisions"),
                expires: time("tokenEnd")))
    }

    private static func key(_ secret: [UInt8], topics: String) -> [UInt8] {
        Secrets.hmac(Array(topics.utf8), key: secret)
    }
}
