import AppCore
import Database
import Foundation
import JSONDocuments
import MessageCampaigns

/// What happens to the interactions that meet some criteria.
struct QualityPolicy: ConfigurationKind {
    struct Retention: APIModel {
        static let schemaName = "PolicyRetention"
        static let rules = [
            "days": FieldRule(
                .integer(1...36_500), title: "Delete after (days)",
                note: "By default never. The longest period of all matching policies applies."),
            "archiveAfterDays": FieldRule(.integer(0...36_500), title: "Archive after (days)"),
        ]
        let days: Int?
        let archiveAfterDays: Int?
    }

    struct Screens: APIModel {
        static let schemaName = "PolicyScreens"
        static let rules = [
            "monitors": FieldRule(.integer(1...4), standard: 1),
            "includesWrapUp": FieldRule(title: "Record wrap-up", standard: false),
            "days": FieldRule(.integer(1...3_650), title: "Delete after (days)", standard: 30),
            "automatic": FieldRule(
                title: "Start automatically", note: "A managed browser then records without the agent's action."),
            "alertsIfMissing": FieldRule(title: "Alert if a recording is missing"),
        ]
        let monitors: Int
        let includesWrapUp: Bool
        let days: Int
        let automatic: Bool?
        let alertsIfMissing: Bool?
    }

    struct Assignment: APIModel {
        enum Period: String, Choice {
            case day, week, month
        }

        static let schemaName = "PolicyAssignment"
        static let rules = [
            "form": FieldRule(.identifier, references: "evaluation-forms"),
            "evaluators": FieldRule(.identifier, count: 1...50, unique: "", references: "evaluators"),
            "count": FieldRule(
                .integer(1...1_000),
                note:
                    "Drawn at random at the end of each period: evaluations for each agent, calibrations in all. By "
                    + "default every interaction is assigned at once."
            ),
            "per": FieldRule(standard: "week"),
        ]
        let form: String
        let evaluators: [String]
        let count: Int?
        let per: Period
    }

    struct Scoring: APIModel {
        static let schemaName = "PolicyScoring"
        static let rules = [
            "form": FieldRule(.identifier, references: "evaluation-forms"),
            "showsAgents": FieldRule(
                title: "Agents see their scores", note: "And can ask for a review. Switch it off for a trial.",
                standard: true),
        ]
        let form: String
        let showsAgents: Bool
    }

    struct Survey: APIModel {
        static let schemaName = "PolicySurvey"
        static let rules = [
            "form": FieldRule(.identifier, references: "survey-forms"),
            "account": FieldRule(
                .text(3...130), note: "The sender, as mailboxes/ID, smpp-numbers/ID or twilio-numbers/ID.",
                references: ReferenceField.anyAccount),
            "template": FieldRule(
                .identifier, note: "The invitation, with {{surveyUrl}} and optionally {{contact.name}}.",
                references: "notification-templates"),
            "linkDays": FieldRule(.integer(1...365), title: "The link works for (days)", standard: 14),
            "quietDays": FieldRule(.integer(0...365), title: "Days between a customer's invitations", standard: 7),
            "onlyIfRequested": FieldRule(
                title: "Only if a flow invites", note: "The customer must have passed a Survey invitation step."),
        ]
        let form: String
        let account: String
        let template: String?
        let linkDays: Int
        let quietDays: Int
        let onlyIfRequested: Bool?

        var needsFlow: Bool { onlyIfRequested == true }
    }

    static let timeZonePath = ["timeZone"]
    static let lastingChanges: LastingChanges = .changeAndDeletion
    static let info = KindInfo.quality(
        "quality-policies", "Policies", "policy",
        "Which interactions are retained, deleted, exported, evaluated and surveyed.")
    static let rules = [
        "name": FieldRule(.text(1...200)), "enabled": FieldRule(standard: true),
        "order": FieldRule(
            .integer(0...10_000), note: "Of several surveys, that of the lowest order is sent.", standard: 100),
        "criteria": FieldRule(standard: [:]),
        "delete": FieldRule(
            note: "Deletes the recordings at the end, and stops the actions of all other policies.", standard: false),
        "export": FieldRule(note: "Copies recordings and transcript to the export store.", standard: false),
        "scoring": FieldRule(note: "Scores each agent's part automatically."),
        "confirmsDeletion": FieldRule(note: "Required to switch on a policy that deletes.", standard: false),
        "timeZone": FieldRule.timeZone("Of the periods."),
        "division": FieldRule(.identifier),
    ]
    private static let limit = 200

    let name: String
    let enabled: Bool
    let order: Int
    let criteria: PolicyCriteria
    let delete: Bool
    let retain: Retention?
    let export: Bool
    let screens: Screens?
    let evaluation: Assignment?
    let calibration: Assignment?
    let scoring: Scoring?
    let survey: Survey?
    let confirmsDeletion: Bool
    let timeZone: String
    let division: String?

    var newValues: [String] {
        let uses: KeyValuePairs = [
            "/survey/onlyIfRequested": survey?.needsFlow == true, "/scoring": scoring != nil,
            "/screens/automatic": screens?.automatic == true,
            "/screens/alertsIfMissing": screens?.alertsIfMissing == true,
        ]
        return uses.filter(\.value).map(\.key)
    }

    func problems() -> [FieldProblem] {
        var problems = TimeZone.problems(ofName: timeZone, at: "/timeZone")
        let hasOthers =
            export || retain != nil || screens != nil || evaluation != nil || calibration != nil || survey != nil
            || scoring != nil
        if delete == hasOthers {
            problems.append(
                FieldProblem(
                    "/delete",
                    delete
                        ? "cannot be combined with another action" : "is required unless the policy has another action")
            )
        }
        if retain?.archiveAfterDays ?? -1 >= retain?.days ?? .max {
            problems.append(FieldProblem("/retain/archiveAfterDays", "must be before the deletion"))
        }
        if calibration?.evaluators.count == 1 {
            problems.append(FieldProblem("/calibration/evaluators", "must have at least two"))
        }
        return problems
    }

    func problems(checkedWith services: Services) async throws -> [FieldProblem] {
        var checks = KindChecks(services, division: division)
        try await criteria.check(&checks)
        for case (let field, let assignment?) in [("evaluation", evaluation), ("calibration", calibration)] {
            try await checks.expectDocument("evaluation-forms", assignment.form, at: "/\(field)/form")
            for (index, id) in assignment.evaluators.enumerated() {
                let user = try await services.sessions.currentPrincipal(id)
                checks.expect(
                    user?.has(.evaluate) == true && user?.sees(division) == true, "/\(field)/evaluators/\(index)",
                    "names no user who may evaluate in this division")
            }
        }
        if let scoring {
            try await checks.expectDocument("evaluation-forms", scoring.form, at: "/scoring/form")
            let form = try await ConfigurationStore<EvaluationForm>(services).document(scoring.form, usableIn: division)
            checks.expect(
                form?.questions.contains { $0.assistance != nil } != false, "/scoring/form",
                "has no question that a rule or a model answers")
        }
        if let survey {
            try await checks.expectDocument("survey-forms", survey.form, at: "/survey/form")
            try await SystemMessages(services).check(
                account: survey.account, template: survey.template, using: SurveyInvitation.linkName, at: "/survey",
                &checks)
        }
        if enabled, delete || retain?.days != nil, !confirmsDeletion {
            let count = try await InteractionStore(services).countLastWeek(criteria, in: division)
            checks.expect(
                false, "/confirmsDeletion",
                "must be true, because this policy deletes. It would have matched \(count) of the last week's "
                    + "interactions"
            )
        }
        return checks.problems
    }

    static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        if new == nil { try await CandidateStore(services, in: transaction).deleteAll(of: id) }
        guard old == nil, try await ConfigurationStore<Self>(services).count(in: transaction) > limit else {
            return
        }
        throw Problem.conflict("There can be at most \(limit) policies.")
    }
}

extension QualityStores {
    /// Returns the enabled policies that an interaction meets, in order.
    func policies(matching subject: InteractionStore.Subject) async throws -> [(id: String, document: QualityPolicy)] {
        let all = try await policies.documents(in: services.database).filter {
            $0.document.enabled && (!subject.isOpen || $0.document.screens != nil || $0.document.delete)
        }
        guard !all.isEmpty else { return [] }
        let found = try await InteractionStore(services).policyIDs(among: all, matching: subject)
        return all.filter { found.contains($0.id) }.sorted {
            ($0.document.order, $0.id) < ($1.document.order, $1.id)
        }
    }
}
