import AppCore
import FlowEngine
import JSONDocuments

/// Checks a document against the centre's configuration, and runs its tests.
struct FlowReview: Sendable {
    struct Report {
        var findings: [FlowFinding]
        var tests: [FlowTest.Result] = []
        var variables: [String] = []
    }

    private struct PlannedTable: Error {
        let id: String
    }

    static let strictTypes = Schema.Field.optional(
        "strictTypes", .flag, "With false, new mistakes of type are warnings. Default: true.")
    /// The table evaluations, bot turns and searches of all tests of one flow.
    private static let evaluationLimit = 1_000
    /// No further test starts after this many steps.
    private static let stepLimit = 10_000

    let library: FlowLibrary
    let lookups: FlowLookups
    let services: Services

    /// Refuses a document that cannot be stored even as a draft. Returns it without its `id`.
    static func admit(_ document: JSONValue) throws -> JSONValue {
        guard document.members != nil else { throw Problem.invalid("", "must be an object") }
        let division = document["division"].map(Schema.identifier.problems) ?? []
        let problems =
            division.map { FieldProblem("/division", $0.detail) } + document.nulCharacters(at: "")
            + Flow.sizeProblems(of: document)
        guard problems.isEmpty else { throw Problem.invalid(problems) }
        return document.setting("id", to: nil)
    }

    /// Returns the pointers of the values that the ``PreviousRelease`` cannot run.
    static func newValues(in document: JSONValue) -> [String] {
        let variables = [
            "organization.timeZone", "organization.country", "customer.timeZone", "customer.verified",
            "conversation.queue",
        ]
        func isNew(_ field: JSONValue.Member, of type: String?) -> Bool {
            switch field.name {
            case "answer" where type == "ask": ["amount", "time", "dateTime"].contains(field.value.text ?? "")
            case "language" where type == "ask" || type == "menu" || type == "survey": true
            case "type":
                ["createTask", "cards", "cardMenu", "queueStatus", "recording", "surveyInvitation", "consent"].contains(
                    type)
            case _ where Flow.isNewRouting(field, of: type): true
            case "waitingFlow", "afterAgentFlow": true
            case "speech", "ambiguousText", "verified": true
            default: variables.contains { field.value.encodedText.contains($0) }
            }
        }
        if [.waiting, .afterAgent, .visit].contains(FlowKind(of: document)) { return ["/kind"] }
        return (document["steps"]?.list ?? []).enumerated().flatMap { index, step -> [String] in
            var fields = (step.members ?? []).filter { isNew($0, of: step["type"]?.text) }.map(\.name)
            if step["type"] == "hours", step["serviceLine"] == nil { fields.append("serviceLine") }
            return fields.map { "/steps/\(index)/\($0)" }
        }
    }

    func program(
        of document: JSONValue, id: String, for user: Principal, pinnedBy state: FlowState? = nil
    ) async throws -> FlowProgram {
        let flow = Flow(try Self.admit(document))
        if flow.division != nil { try user.requireOwningFlows(of: flow.division) }
        var program = try await library.link(flow, as: FlowVersion(id: id, version: 0), pinnedBy: state)
        program.limitRehearsals()
        return program
    }

    /// - Parameter hasStrictTypes: false makes warnings of all mistakes of type.
    func report(
        on program: FlowProgram, for user: Principal, runsTests: Bool, hasStrictTypes: Bool
    ) async throws -> Report {
        let targets = FlowTargets(self, for: user)
        let checker = FlowChecker(program, targets: try await targets.read(for: program))
        var report = Report(findings: checker.findings, variables: checker.variablePaths)
        if runsTests, program.flow.obstacles.isEmpty { try await test(program, targets, into: &report) }
        try await tolerate(&report.findings, of: program, for: user, hasStrictTypes: hasStrictTypes)
        return report
    }

    private func test(_ program: FlowProgram, _ targets: FlowTargets, into report: inout Report) async throws {
        var evaluations = 0
        func resolve(_ request: FlowRequest) async throws -> FlowResult? {
            guard case .lookup(let lookup) = request else {
                return await lookups.names.rehearse(request, division: program.flow.division)
            }
            switch lookup {
            case .hours, .queue, .dataAction: return request.assumedResult
            case .table(let id, let version, _):
                if targets.isPlanned(FlowReference(.tables, id, version: version)) { throw PlannedTable(id: id) }
            case .bot, .knowledge: break
            }
            evaluations += 1
            guard evaluations <= Self.evaluationLimit else { return nil }
            return await lookups.perform(
                lookup, division: program.flow.division, cluster: targets.cluster, rehearsalTime: services.now)
        }
        for (index, test) in program.flow.tests.enumerated() {
            guard report.tests.map(\.path.count).reduce(0, +) <= Self.stepLimit else {
                report.findings.append(FlowFinding(.testFailed, "/tests", "run more than \(Self.stepLimit) steps"))
                break
            }
            await Task.yield()
            do {
                let result = try await test.run(program, now: services.now, resolve: resolve)
                report.tests.append(result)
                report.findings += result.failures.map {
                    FlowFinding(
                        .testFailed, "/tests/\(index)\($0.pointer)", "the test \"\(result.name)\" fails: \($0.detail)")
                }
            } catch let table as PlannedTable {
                let detail =
                    "the test was not run, because the decision table \"\(table.id)\" changes in the same batch"
                report.findings.append(FlowFinding(.testSkipped, "/tests/\(index)", detail))
            }
        }
    }
}
