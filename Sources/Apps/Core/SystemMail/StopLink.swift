import AppCore
import Hummingbird
import TandemSDK

/// The link by which a recipient stops or resumes a topic. A GET changes nothing, because mail scanners follow links,
/// and a POST is the one-click request of RFC 8058.
struct StopLink: Codable {
    private static let purpose = "stop-emails"
    private static let titleLimit = 60

    static let routes = [
        Route(standard: .get, "/stop-emails/{token}") { try await respond($0, stopping: nil) },
        Route(standard: .post, "/stop-emails/{token}") { try await respond($0, stopping: true) },
        Route(standard: .post, "/stop-emails/{token}/resume") { try await respond($0, stopping: false) },
    ]

    private let topic: String
    private let recipient: String
    private let title: String

    init(_ email: OutgoingEmail) {
        topic = email.topic
        recipient = email.recipient
        title = String(email.title.unicodeScalars.prefix(Self.titleLimit))
    }

    func url(_ services: Services) throws -> String {
        "\(services.settings.apiURL)/stop-emails/\(services.secrets.seal(try jsonText(), for: Self.purpose))"
    }

    private static func respond(_ call: Call, stopping: Bool?) async throws -> Response {
        let services = call.services
        guard let text = services.secrets.open(call["token"], for: purpose),
            let link = try? TandemJSON.decode(Self.self, from: Array(text.utf8))
        else { return Response(404, page: "This link is not valid", body: "<p>Use the link in a newer email.</p>") }
        let outbox = Outbox(services)
        if let stopping {
            try await services.database.transaction {
                try await outbox.setStopped(stopping, link.recipient, link.topic, in: $0)
            }
        }
        let isStopped = try await outbox.hasStopped(link.recipient, link.topic, in: services.database)
        let action = "\(services.settings.apiURL)/stop-emails/\(call["token"])\(isStopped ? "/resume" : "")"
        return Response(
            200,
            page: isStopped ? "These emails are stopped" : stopping == nil ? "Stop these emails?" : "Emails resumed",
            body: """
                <p>You \(isStopped ? "no longer get" : "get") “\(link.title.htmlEscaped)” by email.</p>\
                <form method="post" action="\(action.htmlEscaped)">\
                <button>\(isStopped ? "Send them again" : "Stop these emails")</button></form>
                """)
    }
}
