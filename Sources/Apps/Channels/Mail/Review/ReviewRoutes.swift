import AppCore
import Channels
import Database
import JSONDocuments
import MessageStore

/// Lets supervisors approve or reject the held mail of their divisions.
enum ReviewRoutes {
    private struct MailReviewDecision: APIModel {
        static let rules = ["comment": FieldRule(.text(0...2_000), note: "For the agent. A rejection needs one.")]
        let approved: Bool
        let comment: String?

        func problems() -> [FieldProblem] {
            approved || comment?.nonBlank != nil ? [] : [FieldProblem("/comment", "must tell the agent what to change")]
        }
    }

    private static let state = Schema.Field.optional(
        "state", .choice(MailReview.State.allCases.map(\.rawValue)), standard: "pending")

    static let routes = [
        Route(
            .get, "/mail-reviews", "List mail reviews: pending ones oldest first, others newest first",
            access: .permission(.reviewMail), query: Route.paging + [state], handler: list),
        Route(.get, "/mail-reviews/{id}", "Read a mail review", access: .permission(.reviewMail)) { call, user in
            try await review(call["id"], for: user, in: call.services.database)
        },
        Route(
            .post, "/mail-reviews/{id}/decision", "Approve or reject a held mail", access: .permission(.reviewMail),
            handler: decide),
    ]

    private static func isVisible(to user: Principal) -> SQL {
        "(\(user.seesAllDivisions) OR division = ANY(\(user.divisions)))"
    }

    /// Locks the review until the transaction ends.
    private static func review(
        _ id: String, for user: Principal, in database: some SQLExecutor
    ) async throws -> MailReview {
        let found = try await MailReview.all(
            where: "id = \(id) AND \(sql: isVisible(to: user)) FOR UPDATE OF mail_reviews", in: database)
        guard let review = found.first else { throw Problem.notFound("such mail review") }
        return review
    }

    @Sendable private static func list(_ call: Call, _ user: Principal) async throws -> ItemList<MailReview> {
        let (state, cursor) = (call.query["state"] ?? "pending", try call.descendingCursor())
        let page: SQL =
            state == "pending"
            ? "position > \(cursor == .max ? 0 : cursor) ORDER BY position"
            : "position < \(cursor) ORDER BY position DESC"
        let reviews = try await MailReview.all(
            where: "state = \(state) AND \(sql: isVisible(to: user)) AND \(sql: page) LIMIT \(call.limit + 1)",
            in: call.services.database)
        return ItemList(reviews, limit: call.limit) { "\($0.position)" }
    }

    @Sendable private static func decide(
        _ call: Call, _ user: Principal, _ decision: MailReviewDecision
    ) async throws -> MailReview {
        let (id, services) = (call["id"], call.services)
        let state: MailReview.State = decision.approved ? .approved : .rejected
        return try await services.database.transaction { transaction in
            let held = try await review(id, for: user, in: transaction)
            guard held.agent != user.id || !decision.approved else {
                throw Problem.forbidden("You cannot approve your own mail. Another supervisor must.")
            }
            if held.state == state { return held }
            guard held.state == .pending else {
                throw Problem.conflict("\(held.reviewerName ?? "A supervisor") has already \(held.state) this mail.")
            }
            try await transaction.query(
                """
                UPDATE mail_reviews SET state = \(state.rawValue), reviewer = \(user.id), reviewer_name = \(user.name),
                    comment = \(decision.comment?.nonBlank), decided_at = \(services.now)
                WHERE id = \(id)
                """)
            try await ChannelConversation.among([held.conversation], in: transaction).first?
                .resumeSending(services, in: transaction)
            if state == .rejected {
                try await services.jobs.schedule(RejectionJob.name, key: id, at: services.now, in: transaction)
            }
            try await ReviewQueue(services: services).updateAlert(of: held.division, in: transaction)
            try await services.hub.publish(ConversationSignal.channel.on(held.conversation), onCommitOf: transaction)
            return try await review(id, for: user, in: transaction)
        }
    }
}
