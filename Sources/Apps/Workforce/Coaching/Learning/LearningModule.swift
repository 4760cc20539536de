import AppCore
import Database
import Foundation
import JSONDocuments
import Planning

/// Something to learn, with an optional test.
struct LearningModule: ConfigurationKind {
    struct Section: APIModel {
        static let schemaName = "LearningSection"
        static let rules = [
            "title": FieldRule(.text(1...200)),
            "text": FieldRule(.text(1...20_000), note: "Markdown.", widget: .multiline),
            "link": FieldRule(.text(1...2_000)),
            "file": FieldRule(.identifier, note: "From POST /development-files."),
        ]
        let title: String?
        let text: String?
        let link: String?
        let file: String?
    }

    struct Question: APIModel {
        static let schemaName = "LearningQuestion"
        static let rules = [
            "text": FieldRule(.text(1...1_000)), "options": FieldRule(.text(1...500), count: 2...10),
            "correct": FieldRule(.integer(0...9), note: "The position of the right option, from 0."),
        ]
        let text: String
        let options: [String]
        let correct: Int
    }

    static let timeZonePath = ["timeZone"]
    static let info = KindInfo(
        path: "learning-modules", title: "Learning modules", singular: "learning module",
        description: "Material for employees to work through, with an optional test.",
        read: .assignLearning, write: .manageLearning)
    static let lossOnDeletion: String? = "Its open assignments were withdrawn. Assign it again."
    static let rules = [
        "name": FieldRule(.text(1...200)), "description": FieldRule(.text(1...2_000), widget: .multiline),
        "content": FieldRule(standard: [], count: 0...50),
        "questions": FieldRule(standard: [], count: 0...50),
        "passPercent": FieldRule(.integer(0...100), title: "Pass mark (%)", standard: 80),
        "published": FieldRule(standard: false),
        "rule": FieldRule(
            title: "Assign automatically", note: "At publishing, and each night for changed memberships."),
        "dueDays": FieldRule(.integer(0...730), title: "Due after (days)"),
        "timeZone": FieldRule.timeZone("Of the due dates, and of the nightly run at 02:00."),
        "division": FieldRule(.identifier),
    ]
    private static let jobName = "performance.assignModule"
    private static let nightlyMinute = 120

    let name: String
    let description: String?
    let content: [Section]
    let questions: [Question]
    let passPercent: Int
    let published: Bool
    let rule: StaffRule?
    let dueDays: Int?
    let timeZone: String
    let division: String?

    func zone() throws -> TimeZone { try TimeZone(stored: timeZone, of: "\(Self.info.singular) '\(name)'") }

    func problems() -> [FieldProblem] {
        var problems = TimeZone.problems(ofName: timeZone, at: "/timeZone")
        if content.isEmpty, questions.isEmpty {
            problems.append(FieldProblem("/content", "must not be empty in a module without questions"))
        }
        for (index, section) in content.enumerated() {
            if section.text?.allSatisfy(\.isWhitespace) != false, section.link == nil, section.file == nil {
                problems.append(FieldProblem("/content/\(index)", "needs a text, a link or a file"))
            }
            if section.link?.isWebAddress == false {
                problems.append(FieldProblem("/content/\(index)/link", "must be an http or https address"))
            }
        }
        return problems
            + questions.enumerated().filter { $1.correct >= $1.options.count }.map {
                FieldProblem("/questions/\($0.offset)/correct", "names no option")
            }
    }

    func problems(checkedWith services: Services) async throws -> [FieldProblem] {
        var checks = KindChecks(services, division: division)
        try await rule?.check(at: "/rule", &checks)
        let known = try await DevelopmentFileStore(services).files(content.compactMap(\.file)).map(\.id)
        for (index, section) in content.enumerated() {
            checks.expect(section.file.map(known.contains) ?? true, "/content/\(index)/file", "names no uploaded file")
        }
        return checks.problems
    }

    static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        guard let new else {
            let store = AssignmentStore(services, in: transaction)
            guard try await !store.hasCompleted(module: id) else {
                throw Problem.conflict(
                    "Employees have completed this module, and their record would be lost. Unpublish it instead.")
            }
            try await store.withdraw(module: id)
            return
        }
        try await LearningAssignment.dimension.setName(new.name, of: id, division: new.division, in: transaction)
        guard new.published, try old?.published != true || old?.rule?.json() != new.rule?.json() else { return }
        try await services.jobs.schedule(jobName, key: id, at: services.now, in: transaction)
    }

    /// Assigns a module by its rule, and withdraws the rule's untouched assignments from those whom it no longer
    /// selects.
    static func ruleJob(_ services: Services) -> JobKind {
        JobKind(jobName, .atLeastOnce(attempts: 1_000), ownSlots: 1, timeLimit: 600, isInteractive: true) { job in
            guard let module = try await ConfigurationStore<Self>(services).document(job.key, in: services.database),
                module.published, let rule = module.rule
            else { return .done }
            let agents = try await rule.agents(in: module.division, services)
            try await services.database.transaction { transaction in
                let store = AssignmentStore(services, in: transaction)
                try await store.withdrawUntouched(module: job.key, except: Array(agents.keys))
                _ = try await store.assign(module, id: job.key, to: agents, due: nil, by: nil)
            }
            let zone = try module.zone()
            let today = LocalDate(of: services.now, in: zone)
            let nights = [today, today + 1].map {
                $0.time(atMinute: nightlyMinute, in: zone) ?? $0.start(in: zone) + 60
                    * Double(nightlyMinute)
            }
            return .again(at: nights[0] > services.now ? nights[0] : nights[1])
        }
    }
}
