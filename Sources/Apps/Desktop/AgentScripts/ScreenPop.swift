import AppCore
import Database
import JSONDocuments

/// The link to a customer's record in a CRM, and the details that offers show.
struct ScreenPop: ConfigurationKind {
    static let info = KindInfo(
        path: "screen-pops", title: "Screen pops", singular: "screen pop",
        description: "Open the customer's record in a CRM, and show its details in the offer.", read: .manageScripts,
        write: .manageScripts)
    static let rules = [
        "name": FieldRule(.text(1...100)), "division": FieldRule(.identifier), "queues": QueueAssignments.rule,
        "url": FieldRule(
            .text(1...2_000), title: "Record address", note: "As https://crm.example/contacts/{{attributes.crmId}}."),
        "openOnAccept": FieldRule(
            note: "Opens the record in a new tab. Otherwise the agent gets a link.", standard: false),
        "details": FieldRule(
            note: "Shown in the offer. A value is a template, as {{attributes.tier}}.", standard: [], count: 0...8),
    ]

    let name: String
    let division: String?
    let queues: [String]
    let url: String?
    let openOnAccept: Bool
    let details: [ScreenPopDetail]

    func problems(checkedWith services: Services) async throws -> [FieldProblem] {
        let sources = SourceCheck()
        var problems = try await QueueAssignments.problems(of: queues, in: division, services)
        problems += sources.problems(of: url, as: .url, at: "/url")
        return problems
            + details.enumerated().flatMap { sources.problems(of: $1.value, as: .template, at: "/details/\($0)/value") }
    }

    static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        try await QueueAssignments.screenPop.assign(new?.queues ?? [], to: id, in: transaction)
    }

    /// Leaves out the details that have no value.
    func details(_ scope: GuidanceScope) -> [ScreenPopDetail] {
        details.map {
            ScreenPopDetail(
                label: $0.label,
                value: String(((try? scope.sentence($0.value)) ?? "").prefix(ScreenPopDetail.valueLimit)))
        }.filter { !$0.value.isEmpty }
    }
}

struct ScreenPopDetail: APIModel {
    static let valueLimit = 500
    static let rules = ["label": FieldRule(.text(1...60)), "value": FieldRule(.text(1...valueLimit))]

    let label: String
    let value: String
}
