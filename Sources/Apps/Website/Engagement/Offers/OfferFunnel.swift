import AppCore
import Database
import Foundation
import JSONDocuments

/// An offer's effect: the share of qualified visits that reach the goal, less that share in the control group.
package struct OfferEffect: APIModel {
    private static let range = Schema.number(-2...2, step: nil)
    package static let rules = [
        "difference": FieldRule(range), "high": FieldRule(range),
        "low": FieldRule(range, note: "With `high`, the 95 % confidence interval of the difference."),
    ]

    package let rate: Double
    package let controlRate: Double
    package let difference: Double
    package let low: Double
    package let high: Double

    /// Uses Newcombe's interval, which combines the Wilson intervals of the two shares. Nil if a group is empty.
    package init?(converted: Int, of count: Int, inControl controlConverted: Int, of controlCount: Int) {
        guard count > 0, controlCount > 0 else { return nil }
        func wilson(_ share: Double, _ count: Double) -> (below: Double, above: Double) {
            let square = 1.96 * 1.96 / count
            let centre = (share + square / 2) / (1 + square)
            let spread = (square * (share * (1 - share) + square / 4)).squareRoot() / (1 + square)
            return (share - centre + spread, centre + spread - share)
        }
        (rate, controlRate) = (Double(converted) / Double(count), Double(controlConverted) / Double(controlCount))
        let (offered, control) = (wilson(rate, Double(count)), wilson(controlRate, Double(controlCount)))
        difference = rate - controlRate
        (low, high) = (
            difference - hypot(offered.below, control.above), difference + hypot(offered.above, control.below)
        )
    }
}

/// The funnel of each action map of a site. It counts visits.
struct OfferFunnel: Sendable {
    private struct ActionMapFunnel: APIModel {
        static let rules = [
            "qualified": FieldRule(note: "Without the control group."),
            "engaged": FieldRule(note: "A conversation began, the link led to a page, or the lead was sent."),
            "converted": FieldRule(
                note: "Qualified visits that reached the goal afterwards, with or without an offer."),
            "effect": FieldRule(
                note: "Over each visitor's first qualified visit. Absent without a goal or a control group."),
        ]

        let actionMap: String
        let name: String
        let action: ActionMap.Action
        let enabled: Bool
        let qualified: Int
        let offered: Int
        let accepted: Int
        let declined: Int
        let engaged: Int
        let converted: Int
        let control: Int
        let controlConverted: Int
        let effect: OfferEffect?
    }

    let catalogue: SiteCatalogue

    var route: Route {
        Route(
            .get, "/tracking-sites/{id}/funnel", "Read the funnel and the effect of each action map",
            access: .permission(.readEngagement), query: QueryPeriod.fields, handler: read)
    }

    @Sendable private func read(_ call: Call, _ user: Principal) async throws -> ItemList<ActionMapFunnel> {
        let (site, period) = (try await catalogue.site(call["id"], for: user), try QueryPeriod(call))
        let rows = try await call.services.database.query(
            """
            SELECT action_map, count(*) FILTER (WHERE NOT is_control) AS qualified, count(*) FILTER (WHERE is_offered) AS offered,
                count(*) FILTER (WHERE is_accepted) AS accepted, count(*) FILTER (WHERE is_declined) AS declined,
                count(*) FILTER (WHERE is_engaged) AS engaged, count(*) FILTER (WHERE is_converted AND NOT is_control) AS converted,
                count(*) FILTER (WHERE is_control) AS control, count(*) FILTER (WHERE is_converted AND is_control) AS control_converted,
                count(*) FILTER (WHERE is_first AND NOT is_control) AS first, count(*) FILTER (WHERE is_first AND is_control) AS first_control,
                count(*) FILTER (WHERE is_first AND is_converted AND NOT is_control) AS first_converted,
                count(*) FILTER (WHERE is_first AND is_converted AND is_control) AS first_control_converted
            FROM web_offers WHERE site = \(site.id) AND \(sql: period.condition(on: "began")) GROUP BY 1
            """)
        let byMap: [String: Row] = Dictionary(uniqueKeysWithValues: try rows.map { (try $0.get("action_map"), $0) })
        return ItemList(
            try site.rules.maps.sorted { ($0.value.name, $0.key) < ($1.value.name, $1.key) }.map { id, map in
                func count(_ column: String) throws -> Int { try byMap[id]?.get(column) ?? 0 }
                let effect = try OfferEffect(
                    converted: count("first_converted"), of: count("first"),
                    inControl: count("first_control_converted"), of: count("first_control"))
                return try ActionMapFunnel(
                    actionMap: id, name: map.name, action: map.action, enabled: map.enabled,
                    qualified: count("qualified"),
                    offered: count("offered"), accepted: count("accepted"), declined: count("declined"),
                    engaged: count("engaged"),
                    converted: count("converted"), control: count("control"),
                    controlConverted: count("control_converted"),
                    effect: map.goal == nil ? nil : effect)
            })
    }
}
