import AppCore
import DataActions
import Database
import Drafts
import JSONDocuments

/// Pages that guide an agent through a conversation.
struct AgentScript: DraftedKind {
    static let info = KindInfo(
        path: "agent-scripts", title: "Scripts", singular: "script",
        description: "Pages that guide agents through a conversation.", read: .manageScripts, write: .manageScripts)
    static let rules = [
        "name": FieldRule(.text(0...100)), "division": FieldRule(.identifier), "queues": QueueAssignments.rule,
        "pages": FieldRule(note: "The script starts on the first.", count: 1...30),
    ]

    let name: String
    let division: String?
    let queues: [String]
    let pages: [ScriptPage]

    var blocks: [ScriptBlock] { pages.flatMap(\.blocks) }
    var fields: [ScriptBlock] { blocks.filter { $0.type == .field } }

    func action(of button: String?) -> String? { blocks.first { $0.type == .button && $0.name == button }?.action }

    var newValues: [String] {
        pages.enumerated().flatMap { number, page in
            page.blocks.indices.filter { page.blocks[$0].payment != nil }.map {
                "/pages/\(number)/blocks/\($0)/payment"
            }
        }
    }

    func check(_ services: Services) async throws -> ScriptCheck {
        let contracts = try await contracts(services)
        let terms = try await ScriptPaymentActions(services: services).terms(of: self, in: division)
        return ScriptCheck(self, contracts: contracts, terms: terms)
    }

    /// Returns the contracts of the data actions that the script names and may use.
    func contracts(_ services: Services) async throws -> [String: DataActionContract] {
        let actions = DataActionRunner(services)
        var found: [String: DataActionContract] = [:]
        for id in Set(blocks.compactMap(\.action)) { found[id] = try await actions.contract(of: id, from: division) }
        return found
    }

    func problems(checkedWith services: Services) async throws -> [FieldProblem] {
        try await QueueAssignments.problems(of: queues, in: division, services)
            + check(services).problems
    }

    func typeProblems(_ services: Services) async throws -> [FieldProblem] {
        try await check(services).typeProblems
    }

    static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        try await QueueAssignments.script.assign(new?.queues ?? [], to: id, in: transaction)
        if new == nil { try await discardDraft(id, in: transaction) }
    }
}

struct ScriptPage: APIModel {
    static let rules = [
        "id": FieldRule(.identifier), "title": FieldRule(.text(0...100)),
        "blocks": FieldRule(standard: [], count: 0...40),
    ]

    let id: String
    let title: String
    let blocks: [ScriptBlock]
}

/// One item of a page. ``ScriptCheck`` lists the members that each type takes.
struct ScriptBlock: APIModel {
    enum Kind: String, Choice {
        case text, notice, data, link, field, button
    }

    enum Input: String, Choice {
        case text, multiline, number, date, email, choice, checkbox
    }

    private static let source = Schema.text(0...2_000)
    private static let short = FieldRule(.text(0...200))
    static let rules: [String: FieldRule] = [
        "when": FieldRule(source, note: "An expression. The block appears only while it is true."),
        "text": FieldRule(source, note: "A template."), "url": FieldRule(source, note: "A template."),
        "name": FieldRule(.text(0...64), note: "Expressions read fields.NAME and results.NAME."),
        "label": short, "hint": short, "message": short, "options": FieldRule(.text(0...200), count: 0...100),
        "initial": FieldRule(source, note: "A template for the value until the agent changes it."),
        "check": FieldRule(source, note: "An expression over value. If it is false, the agent sees the message."),
        "sensitive": FieldRule(note: "The value is passed to data actions, and never stored."),
        "action": FieldRule(.identifier, references: "data-actions"),
        "payment": FieldRule(
            .identifier, note: "In place of an action: a secure flow that takes a card payment.", references: "flows"),
        "inputs": FieldRule(source, note: "A template for each input of the action or flow.", count: 0...50),
        "page": FieldRule(.identifier), "failurePage": FieldRule(.identifier),
        "skipChecks": FieldRule(note: "Leaves the page even if its fields are not valid."),
    ]

    let type: Kind
    let when: String?
    let name: String?
    let label: String?
    let text: String?
    let url: String?
    let input: Input?
    let hint: String?
    let options: [String]?
    let initial: String?
    let required: Bool?
    let sensitive: Bool?
    let check: String?
    let message: String?
    let action: String?
    let payment: String?
    let inputs: [String: String]?
    let page: String?
    let failurePage: String?
    let skipChecks: Bool?

    /// The name, which every saved field and button has.
    var key: String { name ?? "" }
}
