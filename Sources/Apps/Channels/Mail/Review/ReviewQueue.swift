import Alerts
import AppCore
import Channels
import Database
import Foundation
import JSONDocuments
import TandemSDK

/// Holds the mails that a review rule selects.
struct ReviewQueue: Sendable {
    struct Request: Sendable {
        let message: OutgoingMessage
        let agentName: String
        let division: String
        let queue: String
    }

    let services: Services

    /// Returns nil if the mail needs no review.
    func request(for message: OutgoingMessage, by name: String, under rules: [MailReviewRule]) async throws -> Request?
    {
        guard !rules.isEmpty, let id = message.conversation else { return nil }
        let conversation = try await services.cluster.client(forChannel: Mailbox.channel).conversation(id)
        // The queue in which the agent wrote decides, even if the conversation was transferred since.
        let segment = conversation.segments.last {
            $0.agent == message.agent && $0.connectedAt ?? .distantFuture <= message.time
        }
        let queue = segment?.queue ?? conversation.queue
        let rejections = try await MailReview.all(
            where: "\(sql: MailReview.concerns(id)) AND state = 'rejected' LIMIT 1", in: services.database)
        guard rules.select(message.id, in: queue, followsRejection: !rejections.isEmpty) else { return nil }
        return Request(message: message, agentName: name, division: conversation.division, queue: queue)
    }

    func add(_ request: Request, in transaction: Transaction) async throws {
        let message = request.message
        let files = JSONValue.list(try message.files.map { try $0.json() })
        try await transaction.query(
            """
            INSERT INTO mail_reviews (id, division, queue, agent, agent_name, text, files, time)
            VALUES (\(message.id), \(request.division), \(request.queue), \(message.agent), \(request.agentName),
                \(message.text.storable(.max)), \(files.encodedText), \(message.time))
            """)
        try await updateAlert(of: request.division, in: transaction)
    }

    /// Throws unless the mail is approved or needs no review.
    func requireRelease(of id: String) async throws {
        switch try await MailReview.all(where: "id = \(id)", in: services.database).first?.state {
        case .pending: throw ChannelFailure.held
        case .rejected: throw ChannelFailure.rejected("A supervisor rejected the mail.")
        case .approved, nil: return
        }
    }

    /// Keeps one alert open for as long as any mail of the division waits.
    func updateAlert(of division: String, in transaction: Transaction) async throws {
        let key = "\(MailReplies.name)/waiting/\(division)"
        // Two concurrent changes would otherwise not see each other.
        try await transaction.lock(key)
        let waiting = try await transaction.query(
            "SELECT FROM mail_reviews WHERE state = 'pending' AND division = \(division) LIMIT 1")
        guard !waiting.isEmpty else { return try await AlertInbox(services).resolve(key, in: transaction) }
        let alert = Alert(
            key: key, severity: .info, title: "Mail is waiting for review",
            detail: "It is not sent until a supervisor approves it.", link: "/mail-review",
            audience: .permission(.reviewMail, division: division))
        try await AlertInbox(services).raise(alert, in: transaction)
    }
}
