import AppCore
import Database

extension Engagement {
    package static let storedData: [DataKind] = [
        DataKind("site-visitors", "Site visitors", "Tracked browsers and their events. Each site sets its period.")
            .tables(
                "web_visitors", "web_events", "web_visit_conversations", "web_leads", "web_flow_runs",
                "web_flow_progress", "web_flow_work", bound: "The period of the site"),
        DataKind(
            "site-statistics", "Site statistics", "Counts of visits and offers, which remain after their visitor.",
            period: .init(730)
        )
        // A visit keeps its state within its site's period, and under a legal hold.
        .expiring(ExpiryRule("web_visits", heldBy: []) { "began < \($0) AND state IS NULL" })
        .expiring(
            ExpiryRule("web_offers", heldBy: []) {
                "began < \($0) AND NOT EXISTS (SELECT FROM web_visits WHERE id = visit AND state IS NOT NULL)"
            }),
        .configured("outcome_models"),
        .working.tables("web_outbox", "web_erasures", bound: "Until the cluster has applied it"),
        .working.tables("web_erased_visitors", bound: "Seven days"),
    ]
}
