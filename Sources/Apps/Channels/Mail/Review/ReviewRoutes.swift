import AppCore
import JSONDocuments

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
            try await ReviewStore(call.services).review(call["id"], for: user)
        },
        Route(
            .post, "/mail-reviews/{id}/decision", "Approve or reject a held mail", access: .permission(.reviewMail),
            handler: decide),
    ]

    @Sendable private static func list(_ call: Call, _ user: Principal) async throws -> ItemList<MailReview> {
        let state = call.query["state"].flatMap(MailReview.State.init) ?? .pending
        return try await ReviewStore(call.services).list(
            state, for: user, cursor: call.descendingCursor(), limit: call.limit)
    }

    @Sendable private static func decide(
        _ call: Call, _ user: Principal, _ decision: MailReviewDecision
    ) async throws -> MailReview {
        try await ReviewQueue(services: call.services).decide(
            call["id"], isApproved: decision.approved, comment: decision.comment?.nonBlank, by: user)
    }
}
