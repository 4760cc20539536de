import AppCore
import DataActions
import Database
import FlowRuns
import Flows
import Foundation
import JSONDocuments
import Languages
import Localization
import Reporting
import WebChat

/// When to offer what to whom.
package struct ActionMap: SitePart {
    enum Action: String, Choice {
        case chat, bot, content, lead, flow

        /// Whether the visitor sees an offer.
        var isShown: Bool { self != .lead && self != .flow }
    }

    struct OfferTrigger: APIModel {
        static let rules = [
            "segments": FieldRule(
                .identifier, note: "The visitor is in one of these.", standard: [], count: 0...20, unique: "",
                references: "visitor-segments"),
            "events": FieldRule(note: "One of these has just happened.", standard: [], count: 0...10),
            "conditions": FieldRule(note: "All hold for the visit, such as its page.", standard: [], count: 0...10),
            "outcome": FieldRule(.identifier, note: "The outcome whose score counts.", references: "site-outcomes"),
            "scoreDrop": FieldRule(
                .number(0.01...1, step: 0.01), note: "The score is at least this far below its peak in the visit."),
            "minimumScore": FieldRule(.number(0...1, step: 0.01)),
            "maximumScore": FieldRule(.number(0...1, step: 0.01)),
        ]

        let segments: [String]
        let events: [EventFilter]
        let conditions: [VisitCondition]
        let outcome: String?
        let scoreDrop: Double?
        let minimumScore: Double?
        let maximumScore: Double?

        func isMet(by visit: Visit, after event: VisitEvent) -> Bool {
            guard segments.isEmpty || segments.contains(where: visit.segments.contains),
                events.isEmpty || events.contains(where: { $0.matches(event) }),
                conditions.isEmpty || conditions.hold(for: visit.fields)
            else { return false }
            guard let outcome else { return true }
            guard let score = visit.scores[outcome] else { return false }
            return score.peak - score.value >= scoreDrop ?? 0 && score.value >= minimumScore ?? 0
                && score.value <= maximumScore ?? 1
        }
    }

    struct OfferRoute: APIModel {
        static let rules = [
            "conditions": FieldRule(
                note: "On the visit, or with routeByClaim on the customer, as customer.segment.", count: 1...10),
            "queue": FieldRule(.identifier, references: "queues"),
        ]

        let conditions: [VisitCondition]
        let queue: String
    }

    struct LeadInput: APIModel {
        enum Source: String, Choice {
            case email, phone, name, segments, score, page, utmSource, utmCampaign, actionMap
        }

        static let rules = ["input": FieldRule(.text(1...64), note: "An input of the data action.")]

        let input: String
        let source: Source
    }

    package static let info = KindInfo.engagement(
        "action-maps", "Action maps", "action map",
        "Offer a chat, a bot or content at the right moment, send a lead, or run a flow.")
    static let limit = 100
    static let usualRunsPerHour = 1_000
    static let dimension = EngagementReports.actionMap
    package static let dependentFields = ["action", "inputs", "inputs/*/input"]
    package static let rules = [
        "name": FieldRule(.text(1...100)), "site": siteRule, "enabled": FieldRule(standard: true),
        "priority": FieldRule(.integer(0...100), note: "The highest of the possible offers is shown.", standard: 50),
        "title": FieldRule(.text(1...100), standard: .text(CustomerText("Can we help?").english)),
        "text": FieldRule(.text(0...500), standard: "", widget: .multiline),
        "button": FieldRule(.text(1...40), note: "The label of the button that accepts."),
        "link": FieldRule(.text(1...2_000), note: "For content: an https address, or a path of the site."),
        "queue": FieldRule(.identifier, note: "For a chat, and for a bot that hands over.", references: "queues"),
        "skills": FieldRule(.identifier, standard: [], count: 0...20, unique: "", references: "skills"),
        "routes": FieldRule(note: "The first that matches replaces the queue.", standard: [], count: 0...20),
        "routeByClaim": FieldRule(
            title: "Route by typed addresses",
            note: "Lets routes and the flow read the record of any customer whose address or number a visitor types."),
        "maxWaitSeconds": FieldRule(
            .integer(0...3_600), title: "Longest expected wait (seconds)", note: "A chat is not offered beyond it.",
            standard: 60),
        "flow": FieldRule(
            .identifier, note: "The published flow of a bot, or the flow for site visits to run.", references: "flows"),
        "maxRunsPerHour": FieldRule(
            .integer(1...100_000), title: "Most runs in an hour", note: "For a flow. Further runs fail. Default: 1,000."
        ),
        "dataAction": FieldRule(.identifier, note: "For a lead: creates it in the CRM.", references: "data-actions"),
        "inputs": FieldRule(standard: [], count: 0...20, unique: "input"),
        "offersPerVisit": FieldRule(.integer(1...10), standard: 1),
        "coolingMinutes": FieldRule(
            .integer(0...525_600), title: "Pause between offers (minutes)", note: "Also across visits.", standard: 5),
        "goal": FieldRule(
            .identifier, note: "The outcome that the offer should bring about.", references: "site-outcomes"),
        "controlPercent": FieldRule(
            .integer(0...50), title: "Control group (%)",
            note: "These visitors get no offer, which shows what it adds.",
            standard: 0),
        "startsAt": FieldRule(.time), "endsAt": FieldRule(.time), "division": divisionRule,
        "translations": .translations,
    ]

    let name: String
    let site: String
    let enabled: Bool
    let priority: Int
    let trigger: OfferTrigger
    let action: Action
    let title: String
    let text: String
    let button: String?
    let link: String?
    let queue: String?
    let skills: [String]
    let routes: [OfferRoute]
    let routeByClaim: Bool?
    let maxWaitSeconds: Int
    let flow: String?
    let maxRunsPerHour: Int?
    let dataAction: String?
    let inputs: [LeadInput]
    let offersPerVisit: Int
    let coolingMinutes: Int
    let goal: String?
    let controlPercent: Int
    let startsAt: Date?
    let endsAt: Date?
    let translations: Translations?
    package let division: String?

    var opensChat: Bool { action == .chat || action == .bot }

    /// Whether a lead can be sent for a visitor who has submitted only a phone number.
    var sendsPhone: Bool { inputs.contains { $0.source == .phone } }

    /// The lists of conditions on the visit, each with its pointer.
    private var visitConditions: [(String, [VisitCondition])] {
        [("/trigger/conditions", trigger.conditions)]
            + routes.enumerated().map { ("/routes/\($0)/conditions", $1.conditions) }
    }

    package var newValues: [String] {
        let own: [String] = action == .flow ? ["/action"] : maxRunsPerHour == nil ? [] : ["/maxRunsPerHour"]
        let conditions: [String] = visitConditions.flatMap { $1.newValues(at: $0) }
        return own + conditions + trigger.events.newValues(at: "/trigger/events") + (sendsPhone ? ["/inputs"] : [])
    }

    func isActive(at now: Date) -> Bool { enabled && startsAt ?? now <= now && now < endsAt ?? .distantFuture }

    package static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        try await new?.register(as: id, services, in: transaction)
    }

    package func problems() -> [FieldProblem] {
        let usesScore = [trigger.scoreDrop, trigger.minimumScore, trigger.maximumScore].contains { $0 != nil }
        let hasTrigger = usesScore || trigger.segments.count + trigger.events.count + trigger.conditions.count > 0
        let checks: [(Bool, String, String)] = [
            (hasTrigger, "/trigger", "needs a segment, an event, a condition or a score"),
            (
                usesScore == (trigger.outcome != nil), "/trigger/outcome",
                "and a limit for its score are needed together"
            ),
            (trigger.minimumScore ?? 0 <= trigger.maximumScore ?? 1, "/trigger/maximumScore", "is below the minimum"),
            (!opensChat || queue != nil, "/queue", "is required for a chat or a bot"),
            (action != .bot || flow != nil, "/flow", "is required for a bot"),
            (action != .flow || flow != nil, "/flow", "is required"),
            (action != .lead || dataAction != nil, "/dataAction", "is required for a lead"),
            (
                link.map { $0.wholeMatch(of: /(https?:\/\/[^\s\/\\]|\/(?![\/\\]))\S*/) != nil } ?? true, "/link",
                "must begin with https:// or with one /"
            ),
            (controlPercent == 0 || goal != nil, "/goal", "is required with a control group"),
            (startsAt ?? .distantPast < endsAt ?? .distantFuture, "/endsAt", "must be after the start"),
        ]
        let routeFields = Visit.fieldNames + ["segment.", "customer."]
        let own: [FieldProblem] = checks.filter { !$0.0 }.map { FieldProblem($0.1, $0.2) } + translations.problems()
        return own + trigger.events.problems(at: "/trigger/events")
            + trigger.conditions.problems(at: "/trigger/conditions", known: Visit.fieldNames)
            + routes.enumerated().flatMap { $1.conditions.problems(at: "/routes/\($0)/conditions", known: routeFields) }
    }

    package func problems(checkedWith services: Services) async throws -> [FieldProblem] {
        var checks = try await siteChecks(services)
        for problem in visitConditions.flatMap({ $1.placeProblems(at: $0, services) }) {
            checks.expect(false, problem.pointer, problem.detail)
        }
        let segments = ConfigurationStore<VisitorSegment>(services)
        let outcomes = ConfigurationStore<SiteOutcome>(services)
        for (index, id) in trigger.segments.enumerated() {
            let isOwn = try await segments.document(id)?.site == site
            checks.expect(isOwn, "/trigger/segments/\(index)", "names no segment of this site")
        }
        for case (let pointer, let id?) in [("/trigger/outcome", trigger.outcome), ("/goal", goal)] {
            checks.expect(try await outcomes.document(id)?.site == site, pointer, "names no outcome of this site")
        }
        if action == .lead, let dataAction { try await checkLead(dataAction, &checks) }
        if action == .flow, let flow {
            let isUsable = try await FlowLibrary(services).program(flow, of: .visit, for: division) != nil
            checks.expect(isUsable, "/flow", "must be a published flow for site visits, shared or in the same division")
        }
        guard opensChat else { return checks.problems }
        let widget = try await ConfigurationStore<TrackingSite>(services).document(site)?.deployment
        guard
            let deployment = try await ConfigurationStore<WebDeployment>(services).document(widget, usableIn: division)
        else {
            return checks.problems + [FieldProblem("/action", "needs a chat widget on the site")]
        }
        var references = RouteReferences(division: division, mediaType: deployment.mediaType, services)
        references.add("/queue", kind: "queues", id: queue)
        for (index, skill) in skills.enumerated() { references.add("/skills/\(index)", kind: "skills", id: skill) }
        for (index, route) in routes.enumerated() {
            references.add("/routes/\(index)/queue", kind: "queues", id: route.queue)
        }
        return try await checks.problems + references.problems(flow: action == .bot ? flow : nil, at: "/flow")
    }

    private func checkLead(_ id: String, _ checks: inout KindChecks) async throws {
        guard let contract = try await DataActionRunner(checks.services).contract(of: id, from: division) else {
            return checks.expect(false, "/dataAction", "names no data action that is shared or in the same division")
        }
        for (index, given) in inputs.enumerated() {
            let isKnown = contract.inputs.contains { $0.name == given.input }
            checks.expect(isKnown, "/inputs/\(index)/input", "is no input of the data action")
        }
        for field in contract.inputs where field.isRequired {
            checks.expect(inputs.contains { $0.input == field.name }, "/inputs", "needs the input \(field.name)")
        }
    }
}
