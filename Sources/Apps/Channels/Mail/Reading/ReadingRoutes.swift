import AppCore
import Desktop
import Hummingbird
import MailFormat
import MessageStore

/// Serves what a screen needs to show a conversation's messages as mail.
enum ReadingRoutes {
    private struct ConversationMail: APIModel {
        static let rules = [
            "reviews": FieldRule(note: "Includes rejections that returned from an earlier conversation.")
        ]
        let sent: [OutgoingMail]
        let reviews: [MailReview]
    }

    private static let sentLimit = 500
    private static let reviewLimit = 100
    /// Bounds the originals that are in memory for parsing.
    private static let transfers = TransferBudget(total: 200 << 20, perClient: 110 << 20)
    /// Mail needs inline styles, which the web app's own policy forbids, and which a `srcdoc` frame would inherit.
    private static let framePolicy =
        "default-src 'none'; style-src 'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'none'; "
        + "sandbox allow-same-origin allow-popups allow-popups-to-escape-sandbox"

    static let routes = [
        Route(
            .get, "/conversations/{id}/mail", "Read the headers and reviews of a conversation's sent mail",
            access: .conversation(nil), handler: list),
        Route(
            .get, "/conversations/{id}/files/{fileId}/mail", "Read the HTML and the quoted history of a stored mail",
            access: .conversation(nil), handler: body),
        Route(.get, "/mail-frame", "Load the empty page in which the web app shows mail", access: .open, output: .bytes)
        { _, _ in
            let page = #"<!doctype html><html lang="en"><title>Mail</title><body id="mail">"#
            var response = Response(200, Array(page.utf8), type: "text/html; charset=utf-8")
            response.headers[.contentSecurityPolicy] = framePolicy
            response.headers[.named("X-DNS-Prefetch-Control")] = "off"
            return response
        },
    ]

    @Sendable private static func list(_ call: Call, _ reader: ConversationReader) async throws -> ConversationMail {
        try await ConversationMail(
            sent: OutgoingMail.list(in: reader.conversation, limit: sentLimit, call.services.database),
            reviews: ReviewStore(call.services).list(concerning: reader.conversation, limit: reviewLimit))
    }

    @Sendable private static func body(_ call: Call, _ reader: ConversationReader) async throws -> MailBody {
        let missing = Problem.notFound("such file in this conversation")
        guard let file = try await Attachments(call.services).files([call["fileId"]], in: reader.conversation).first
        else { throw missing }
        let reservation = try transfers.reserve(file.size, for: reader.user.id)
        defer { withExtendedLifetime(reservation) {} }
        guard let content = try await call.services.files.get(file.id) else { throw missing }
        return MailBody(try await ParsedMail.read(content))
    }
}
