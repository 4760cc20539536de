import AppCore
import Database
import Desktop
import Foundation
import JSONDocuments

/// A visit for people to read.
struct SiteVisit: APIModel {
    struct VisitLabel: APIModel {
        let id: String
        let name: String
    }

    struct VisitScore: APIModel {
        static let rules = ["reasons": FieldRule(note: "The signs that move the score most.")]
        let outcome: VisitLabel
        let score: Double
        let peak: Double
        let reasons: [ScoreReason]
    }

    struct VisitOffer: APIModel {
        enum Stage: String, Choice {
            case heldBack, qualified, offered, declined, accepted
        }

        let actionMap: VisitLabel
        let stage: Stage
    }

    static let rules = [
        "name": FieldRule(note: "As the visitor has submitted it, without proof."),
        "number": FieldRule(note: "1 for the first visit of this browser."),
    ]

    let id: String
    let site: String
    let name: String?
    let email: String?
    let customer: String?
    let number: Int
    let startedAt: Date
    let lastEventAt: Date
    let page: String?
    let pageTitle: String?
    let pageViews: Int
    let attributes: [String: String]
    let segments: [VisitLabel]
    let outcomes: [VisitLabel]
    let scores: [VisitScore]
    let offers: [VisitOffer]

    /// Reads a row with the visit's `state` and its visitor's columns.
    init(_ row: Row, on site: Site) throws {
        let (visit, visitor, rules) = (try VisitBatch.visit(in: row), try TrackedVisitor(row), site.rules)
        func label(_ id: String, _ parts: [String: some SitePart]) -> VisitLabel? {
            parts[id].map { VisitLabel(id: id, name: $0.name) }
        }
        (id, self.site, number, startedAt, lastEventAt) = (visit.id, site.id, visit.number, visit.began, visit.updated)
        (name, email, customer) = (visitor.name, visitor.email, visitor.customer)
        (page, pageTitle, pageViews, attributes) = (
            visit.page, visit.pageTitle, visit.signs.pageViews, visit.attributes
        )
        segments = visit.segments.sorted().compactMap { label($0, rules.segments) }
        outcomes = visit.outcomes.sorted().compactMap { label($0, rules.outcomes) }
        scores = visit.scores.sorted { $0.key < $1.key }.compactMap { id, score in
            label(id, rules.outcomes).map {
                VisitScore(
                    outcome: $0, score: score.value, peak: score.peak,
                    reasons: rules.models[id]?.reasons(among: visit.signs.all, limit: 5) ?? [])
            }
        }
        offers = visit.offers.sorted { $0.key < $1.key }.compactMap { id, offer in
            let stages: [(Bool, VisitOffer.Stage)] = [
                (offer.isControl, .heldBack), (offer.isAccepted, .accepted), (offer.isDeclined, .declined),
                (offer.timesShown > 0, .offered),
            ]
            return label(id, rules.maps).map {
                VisitOffer(actionMap: $0, stage: stages.first(where: \.0)?.1 ?? .qualified)
            }
        }
    }
}

/// The live view of visitors, and one visit for a supervisor or the agent.
struct VisitRoutes: Sendable {
    private struct TimedVisitEvent: APIModel {
        let time: Date
        let type: String
        let attributes: [String: String]
    }

    private struct VisitDetail: APIModel {
        static let rules = [
            "events": FieldRule(note: "The newest 200, newest first."),
            "otherVisits": FieldRule(note: "The newest 20 of this browser and of the same customer, on this site."),
        ]
        let visit: SiteVisit
        let events: [TimedVisitEvent]
        let otherVisits: [SiteVisit]
    }

    private struct ConversationVisit: APIModel {
        static let rules = ["detail": FieldRule(note: "Absent if the conversation did not begin in a tracked visit.")]
        let detail: VisitDetail?
    }

    private struct RecentVisits: APIModel {
        static let rules = ["items": FieldRule(note: "The most recently active first.")]
        let total: Int
        let items: [SiteVisit]
    }

    private static let joined: SQL = """
        SELECT web_visitors.*, state FROM web_visits JOIN web_visitors ON web_visitors.id = visitor
        """

    let catalogue: SiteCatalogue

    private var database: Database { catalogue.services.database }

    var routes: [Route] {
        let query: [Schema.Field] = [
            .optional(
                "minutes", .integer(1...1_440), "Visits with an event in the last so many minutes; 5 by default."),
            .optional("segment", .identifier, "Visits that have been in this segment."), Route.paging[0],
        ]
        return [
            Route(
                .get, "/tracking-sites/{id}/visits", "List the present visitors", access: .permission(.readEngagement),
                query: query, handler: recent),
            Route(.get, "/site-visits/{id}", "Read a visit with its events", access: .permission(.readEngagement)) {
                call, user in
                let division: SQL = user.seesAllDivisions ? "true" : "web_visits.division = ANY(\(user.divisions))"
                guard let detail = try await detail(where: "web_visits.id = \(call["id"]) AND \(sql: division)") else {
                    throw Problem.notFound("such visit")
                }
                return detail
            },
            Route(
                .get, "/conversations/{id}/visit", "Read the visit in which a conversation began",
                access: .conversation(nil)
            ) {
                _, reader in
                ConversationVisit(
                    detail: try await detail(
                        where:
                            "web_visits.id = (SELECT visit FROM web_visit_conversations WHERE conversation = \(reader.conversation))"
                    ))
            },
        ]
    }

    @Sendable private func recent(_ call: Call, _ user: Principal) async throws -> RecentVisits {
        let site = try await catalogue.site(call["id"], for: user)
        let since = call.services.now - (call.query["minutes"].flatMap { Double($0) } ?? 5) * 60
        let segment = call.query["segment"]
        let condition: SQL = """
            web_visits.site = \(site.id) AND state IS NOT NULL AND NOT is_imported AND updated >= \(since)
                AND (\(segment)::text IS NULL OR \(segment) = ANY(segments))
            """
        let rows = try await database.query(
            "\(sql: Self.joined) WHERE \(sql: condition) ORDER BY updated DESC LIMIT \(call.limit)")
        return RecentVisits(
            total: try await database.query("SELECT count(*) FROM web_visits WHERE \(sql: condition)")[0].get("count"),
            items: try rows.map { try SiteVisit($0, on: site) })
    }

    private func detail(where condition: SQL) async throws -> VisitDetail? {
        guard let row = try await database.query("\(sql: Self.joined) WHERE \(sql: condition)").first,
            let site = try await catalogue.siteIfPresent(row.get("site"))
        else { return nil }
        let (visit, visitor) = (try SiteVisit(row, on: site), try TrackedVisitor(row))
        let events = try await database.query(
            "SELECT * FROM web_events WHERE visit = \(visit.id) ORDER BY id DESC LIMIT 200")
        let others = try await database.query(
            """
            \(sql: Self.joined) WHERE (web_visitors.id = \(visitor.id) OR customer = \(visitor.customer))
                AND web_visitors.site = \(site.id) AND web_visits.id <> \(visit.id) ORDER BY began DESC LIMIT 20
            """)
        return VisitDetail(
            visit: visit,
            events: try events.map {
                try TimedVisitEvent(time: $0.get("time"), type: $0.get("type"), attributes: $0.json("attributes"))
            },
            otherVisits: try others.map { try SiteVisit($0, on: site) })
    }
}
