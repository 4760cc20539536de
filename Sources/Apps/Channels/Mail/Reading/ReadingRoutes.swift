import AppCore
import Channels
import Desktop
import HTMLText
import Hummingbird
import JSONDocuments
import MailFormat
import MessageStore
import TandemSDK

/// Serves what a screen needs to show a conversation's messages as mail.
enum ReadingRoutes {
    private struct ConversationMail: APIModel {
        static let rules = [
            "reviews": FieldRule(note: "Includes rejections that returned from an earlier conversation.")
        ]
        let sent: [OutgoingMail]
        let reviews: [MailReview]
    }

    private static let reviewLimit = 100
    /// Bounds the originals that are in memory for parsing.
    private static let transfers = TransferBudget(total: 200 << 20, perClient: 110 << 20)
    private static let remoteLoads = RateLimiter(30, per: 60, of: "requests for remote pictures")
    private static let sentQuery: [Schema.Field] = [
        .required("number", .integer(1...1_000_000_000), "Of the message in the transcript."),
        .optional(
            "returnedFrom", .identifier, "The earlier conversation of a rejected email that returned to this one."),
    ]
    /// Mail needs inline styles, which the web app's own policy forbids, and which a `srcdoc` frame would inherit.
    private static let framePolicy =
        "default-src 'none'; style-src 'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'none'; "
        + "sandbox allow-same-origin allow-popups allow-popups-to-escape-sandbox"

    static let routes = [
        Route(
            .get, "/conversations/{id}/mail", "Read the headers and reviews of a conversation's sent mail",
            access: .conversation(nil), query: ChannelConversation.factsQuery, handler: list),
        Route(
            .get, "/conversations/{id}/files/{fileId}/mail", "Read the HTML and the quoted history of a stored mail",
            access: .conversation(nil), handler: body),
        Route(
            .post, "/conversations/{id}/files/{fileId}/mail/remote-pictures",
            "Fetch a stored mail's pictures from other hosts", access: .conversation(nil), handler: remotePictures),
        Route(
            .get, "/conversations/{id}/sent-mail", "Read the HTML and the pictures of a sent mail",
            access: .conversation(nil), query: sentQuery, handler: sentBody),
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
        let after = call.query["after"].flatMap { Int($0) }
        let limit = after == nil ? ChannelConversation.pageSize : ChannelConversation.messageLimit
        return try await ConversationMail(
            sent: OutgoingMail.list(in: reader.conversation, after: after ?? 0, limit: limit, call.services.database),
            reviews: ReviewStore(call.services).list(concerning: reader.conversation, limit: reviewLimit))
    }

    @Sendable private static func body(_ call: Call, _ reader: ConversationReader) async throws -> MailBody {
        try await withOriginal(call, reader, MailBody.init)
    }

    @Sendable private static func remotePictures(
        _ call: Call, _ reader: ConversationReader
    ) async throws -> RemotePictures {
        try remoteLoads.take(reader.user.id, now: call.services.now)
        let html = try await withOriginal(call, reader) { $0.html ?? "" }
        guard let addresses = try await SafeHTML.read(html, keepsLayout: false)?.remotePictures else {
            throw Problem.conflict("The email's HTML \(SafeHTML.tooComplex).")
        }
        let reservation = try transfers.reserve(RemotePictures.memory, for: reader.user.id)
        defer { withExtendedLifetime(reservation) {} }
        return await RemotePictures(addresses, call.services.outbound)
    }

    @Sendable private static func sentBody(_ call: Call, _ reader: ConversationReader) async throws -> MailBody {
        let services = call.services
        let number = call.query["number"].flatMap { Int($0) } ?? 0
        let origin = call.query["returnedFrom"] ?? reader.conversation
        var ids: [String] = []
        if origin == reader.conversation {
            let message = try await services.cluster.client(for: reader.user).message(number, in: origin)
            ids = message?.attachments.compactMap(Attachments.fileID) ?? []
        } else {
            let reviews = try await ReviewStore(services).list(concerning: reader.conversation, limit: reviewLimit)
            guard reviews.contains(where: { $0.conversation == origin && $0.mail.number == number }) else {
                throw Problem.notFound("such returned email")
            }
        }
        let reservation = try transfers.reserve(ids.isEmpty ? 0 : MailBody.imageLimit, for: reader.user.id)
        defer { withExtendedLifetime(reservation) {} }
        return try await MailBody(
            html: ReplyHTML(of: number, in: origin).read(in: services.database),
            signature: OutgoingMail.signatureHTML(of: number, in: origin, services.database),
            files: Attachments(services).files(ids, in: reader.conversation), services)
    }

    private static func withOriginal<Result>(
        _ call: Call, _ reader: ConversationReader, _ read: (ParsedMail) -> Result
    ) async throws -> Result {
        let missing = Problem.notFound("such file in this conversation")
        guard let file = try await Attachments(call.services).files([call["fileId"]], in: reader.conversation).first
        else { throw missing }
        let reservation = try transfers.reserve(file.size, for: reader.user.id)
        defer { withExtendedLifetime(reservation) {} }
        guard let content = try await call.services.files.get(file.id) else { throw missing }
        return read(try await ParsedMail.read(content))
    }
}
