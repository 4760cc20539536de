import AppCore
import ConfigurationBatches
import DataActions
import Expressions
import FlowEngine
import Flows
import JSONDocuments
import TandemSDK
import Webhooks

extension Trigger {
    func problems(checkedWith services: Services) async throws -> [FieldProblem] {
        var problems = expressionProblems
        let actions: KeyValuePairs<String, String?> = ["/url": url, "/dataAction": dataAction, "/flow": flow]
        let given = actions.filter { $0.value != nil }.map(\.key)
        if given.isEmpty {
            problems.append(FieldProblem("/url", "is required, unless there is a dataAction or a flow"))
        }
        problems += given.dropFirst().map { FieldProblem($0, "cannot be combined with \(given[0].dropFirst())") }
        if let url {
            problems += SignedEndpoint.problems(url: url, at: "/url", secret: secret, at: "/secret", services)
            if inputs?.isEmpty == false { problems.append(FieldProblem("/inputs", "do not apply to a url")) }
        } else if attributes?.isEmpty == false {
            problems.append(FieldProblem("/attributes", "apply only to a url"))
        }
        return try await problems + contractProblems(services) + worktypeProblems(services)
    }

    var expressionProblems: [FieldProblem] {
        var sources: [(pointer: String, text: String)] = condition.map { [("/condition", $0)] } ?? []
        for (name, text) in (inputs ?? [:]).sorted(by: <) { sources.append(("/inputs/\(name.pointerEscaped)", text)) }
        return sources.flatMap { pointer, text -> [FieldProblem] in
            do throws(ExpressionErrors) {
                let test = pointer == "/condition" ? try CELExpression(text) : nil
                if let constant = test?.constant, constant.flag == nil {
                    return [FieldProblem(pointer, "must be true or false")]
                }
                let references = if let test { test.references } else { try TextTemplate(text).references }
                return references.compactMap { FlowKind.workItem.problem(ofPath: $0.path) }
                    .map { FieldProblem(pointer, $0) }
            } catch {
                return error.errors.map { FieldProblem(pointer, $0.description) }
            }
        }
    }

    func typeProblems(_ services: Services) async throws -> [FieldProblem] {
        typeReports.sorted { $0.key < $1.key }.flatMap { pointer, report in
            report.fatalMistakes.map { FieldProblem(pointer, $0) }
        }
    }

    /// The checks of the condition and the inputs, by their pointers.
    var typeReports: [String: TypeReport] {
        let types = FlowKind.workItem.type(ofVariable:)
        var reports: [String: TypeReport] = [:]
        reports["/condition"] = try? condition.map { try CELExpression($0).checkCondition(types) }
        for (name, text) in inputs ?? [:] {
            reports["/inputs/\(name.pointerEscaped)"] = try? TextTemplate(text).check(types)
        }
        return reports
    }

    private func contractProblems(_ services: Services) async throws -> [FieldProblem] {
        let owner = "of the trigger's division, or a shared one"
        let (known, required): ([String], [String])
        if let dataAction {
            guard let contract = try await DataActionRunner(services).contract(of: dataAction, from: division) else {
                return [FieldProblem("/dataAction", "must be a data action \(owner)")]
            }
            known = contract.inputs.map(\.name)
            required = contract.inputs.filter(\.isRequired).map(\.name)
        } else if let flow {
            guard let program = try await FlowLibrary(services).program(flow, of: .workItem, for: division) else {
                return [FieldProblem("/flow", "must be a published task flow \(owner)")]
            }
            known = program.flow.inputs
            required = []
        } else {
            return []
        }
        let given = Set((inputs ?? [:]).keys)
        return given.subtracting(known).union(Set(required).subtracting(given)).sorted().map {
            FieldProblem(
                "/inputs/\($0.pointerEscaped)", given.contains($0) ? "is not one of its inputs" : "is required")
        }
    }

    private func worktypeProblems(_ services: Services) async throws -> [FieldProblem] {
        let cluster = services.triggerClient
        var problems = [FieldProblem]()
        var declared = Set<String>()
        for (index, id) in (worktypes ?? []).enumerated() {
            var worktype = try await cluster.documentIfPresent(.configuration(.worktypes, id))
            if let planned = cluster.plannedChanges.first(where: { $0.name == "worktypes/\(id)" }) {
                worktype = planned.outcome == .deleted ? nil : planned.document ?? .object([])
            }
            guard let worktype, division == nil || [nil, division].contains(worktype["division"]?.text) else {
                problems.append(FieldProblem("/worktypes/\(index)", "must be a task type of the trigger's division"))
                continue
            }
            declared.formUnion(worktype["attributes"]?.list?.compactMap { $0["name"]?.text } ?? [])
        }
        for (index, name) in (attributes ?? []).enumerated() where !declared.isEmpty && !declared.contains(name) {
            problems.append(FieldProblem("/attributes/\(index)", "is not an attribute of the trigger's task types"))
        }
        return problems
    }
}
