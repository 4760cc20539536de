import AppCore
import Bots
import ConfigurationBatches
import DataActions
import FlowEngine
import JSONDocuments
import Knowledge
import TandemSDK

/// Reads the documents that a flow names, with the author's rights, and as the current batch will leave them.
struct FlowTargets {
    /// With more pages of 500 agents, members' skills are not checked.
    private static let agentPageLimit = 200
    private static let referenceLimit = 1_000
    /// The versions of a table that the cluster retains.
    private static let tableVersionLimit = 50

    let cluster: TandemClient
    private let review: FlowReview
    private let user: Principal
    private let planned: [String: EntryResult]

    init(_ review: FlowReview, for user: Principal) {
        self.review = review
        self.user = user
        cluster = review.services.cluster.client(for: user)
        planned = Dictionary(cluster.plannedChanges.map { ($0.name, $0) }) { first, _ in first }
    }

    /// Returns whether the cluster does not have this version yet.
    func isPlanned(_ table: FlowReference) -> Bool {
        guard let change = planned[table.name] else { return false }
        return table.version == nil || change.outcome == .deleted || (change.outcome == .created && table.version == 1)
    }

    func read(for program: FlowProgram, checksMembers: Bool = true) async throws -> [FlowReference: FlowTarget] {
        let references = program.flow.references.filter(\.id.isIdentifier)
        guard references.count <= Self.referenceLimit else {
            throw Problem.invalid("/steps", "name more than \(Self.referenceLimit) other documents")
        }
        let agents =
            checksMembers && references.contains { [.skills, .agents].contains($0.kind) } ? try await agents() : nil
        var targets: [FlowReference: FlowTarget] = [:]
        for reference in references {
            switch reference.kind {
            case .flows: targets[reference] = try await flow(reference, in: program)
            case .tables: targets[reference] = try await table(reference)
            case .actions: targets[reference] = try await action(reference.id, from: program.flow.division)
            case .bots:
                targets[reference] = try await review.lookups.bots.target(reference.id, from: program.flow.division)
            case .knowledgeBases:
                targets[reference] = try await knowledgeBase(reference.id, from: program.flow.division)
            case .paymentApplications, .consentPurposes:
                targets[reference] = try await review.services.division(ofDocument: reference.name).map(FlowTarget.init)
            case .queues, .skills, .agents, .serviceLines, .workbins, .worktypes:
                guard let document = try await document(reference) else { continue }
                var target = FlowTarget(division: document["division"]?.text)
                if reference.kind == .serviceLines { target.outputs = FlowLookups.hoursFields.map { .init($0) } }
                if reference.kind == .skills, document != [:] { target.isLanguage = document["kind"] == "language" }
                if reference.kind == .queues {
                    target.members = agents.map { members(of: reference.id, $0) }
                    target.waitsForLastAgent = document["routing"]?["stages"]?["lastAgent"] != nil
                }
                targets[reference] = target
            }
        }
        return targets
    }

    /// An entry that the batch refuses counts as empty, so that its mistake is reported only once.
    private func document(_ reference: FlowReference) async throws -> JSONValue? {
        if let change = planned[reference.name] {
            return change.outcome == .deleted ? nil : change.document ?? .object([])
        }
        return try await read(.configuration(DocumentKind(rawValue: reference.kind.rawValue), reference.id))
    }

    /// Returns nil if the document does not exist or has no published version.
    private func read(_ address: DocumentAddress) async throws -> JSONValue? {
        do {
            return try await cluster.document(address)
        } catch let error as TandemError where error.status == 404 || error.status == 409 {
            return nil
        }
    }

    private func unpublished(in division: String?) -> FlowTarget {
        var target = FlowTarget(division: division)
        target.isPublished = false
        return target
    }

    private func flow(_ reference: FlowReference, in program: FlowProgram) async throws -> FlowTarget? {
        if let called = program.called(reference) { return FlowTarget(called.flow) }
        guard let summary = try await review.library.summary(reference.id), user.sees(summary.division) else {
            return nil
        }
        return unpublished(in: summary.division)
    }

    private func action(_ id: String, from division: String?) async throws -> FlowTarget? {
        guard let contract = try await review.lookups.actions.contract(of: id, from: division) else { return nil }
        var target = FlowTarget(division: division)
        target.inputs = contract.inputs.map { .init($0.name, type: $0.type.rawValue, isRequired: $0.isRequired) }
        target.outputs = contract.outputs.map { .init($0.name, type: $0.type.rawValue, isSensitive: $0.isSensitive) }
        return target
    }

    private func knowledgeBase(_ id: String, from division: String?) async throws -> FlowTarget? {
        guard try await review.lookups.bots.knowledge.bases.document(id, usableIn: division) != nil else { return nil }
        var target = FlowTarget(division: division)
        target.outputs = FlowLookups.articleFields.map { .init($0, type: $0 == "score" ? "number" : "string") }
        return target
    }

    private func table(_ reference: FlowReference) async throws -> FlowTarget? {
        if isPlanned(reference) {
            guard let table = try await document(reference) else { return nil }
            guard let id = table["schema"]?.text else { return FlowTarget(division: nil) }
            let stored = try await read(.version(.rulesSchemas, id))
            return Self.target(table: table, schema: planned["rules-schemas/\(id)"]?.document ?? stored?["document"])
        }
        let number = reference.version.map { min(max($0, 1), 1_000_000) }
        if let version = try await read(.version(.decisionTables, reference.id, number: number)),
            let table = version["document"], try await !isDisplaced(reference)
        {
            return Self.target(table: table, schema: version["schemaDocument"])
        }
        return try await document(reference).map { unpublished(in: $0["division"]?.text) }
    }

    /// Returns whether the table's planned version takes the place of the fixed one that a step names.
    private func isDisplaced(_ table: FlowReference) async throws -> Bool {
        guard let pinned = table.version, planned[table.name]?.outcome == .changed,
            let latest = try await read(.version(.decisionTables, table.id))?.int(at: "version")
        else { return false }
        return pinned <= latest + 1 - Self.tableVersionLimit
    }

    /// Any attribute without a source is an input, because a cell can compare with one that has no column.
    private static func target(table: JSONValue, schema: JSONValue?) -> FlowTarget {
        var target = FlowTarget(division: table["division"]?.text)
        let outputs: [String] = (table["outputs"]?.list ?? []).compactMap { $0["attribute"]?.text }
        target.outputs = (outputs + ["results"]).map { name in
            let attribute = schema?.items(at: "attributes").first { $0["name"]?.text == name }
            // A count has the name of its column, but not its type.
            guard let type = attribute?["type"]?.text, name != "results", table["hitPolicy"] != "count" else {
                return .init(name)
            }
            return .init(name, type: ["boolean", "integer", "number", "list"].contains(type) ? type : "string")
        }
        let given = schema?["attributes"]?.list?.filter { $0["source"] == nil }
        target.inputs = given?.map { attribute -> FlowTarget.Field in
            let columns: [JSONValue] = (table["inputs"]?.list ?? []).filter { $0["attribute"] == attribute["name"] }
            let hasDefault = (columns + [attribute]).contains { $0["default"] != nil || $0["optional"]?.flag == true }
            let type = attribute["type"]?.text ?? ""
            return FlowTarget.Field(
                attribute["name"]?.text ?? "", type: type == "list" ? "" : type,
                isRequired: !columns.isEmpty && !hasDefault,
                values: type == "enum" ? attribute["values"]?.list?.compactMap(\.text) : nil)
        }
        return target
    }

    private func agents() async throws -> [String: AgentSummary]? {
        var agents: [String: AgentSummary] = [:]
        var cursor: String?
        for _ in 0..<Self.agentPageLimit {
            let page = try await cluster.agents(after: cursor)
            for agent in page.items { agents[agent.id] = agent }
            cursor = page.nextCursor
            if cursor == nil { return agents }
        }
        return nil
    }

    /// A skill without a level counts as 1.
    private func members(of queue: String, _ agents: [String: AgentSummary]) -> [String: [String: Double]] {
        let stored: [String] = agents.filter { $0.value.queues.contains(queue) }.map(\.key)
        let listed: [String]? = planned["members/\(queue)"]?.document?["items"]?.list?.compactMap { $0["agent"]?.text }
        var members: [String: [String: Double]] = [:]
        for id in listed ?? stored {
            let changed: [AgentSkill]? = planned["agents/\(id)"]?.document?.items(at: "skills").map {
                AgentSkill($0.string(at: "skill") ?? "", proficiency: $0["proficiency"]?.number)
            }
            let skills = changed ?? agents[id]?.skills ?? []
            members[id] = Dictionary(skills.map { ($0.skill, $0.proficiency ?? 1) }) { first, _ in first }
        }
        return members
    }
}
