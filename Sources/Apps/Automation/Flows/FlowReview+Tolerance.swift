import AppCore
import FlowEngine

/// The errors with which a flow is published all the same.
extension FlowReview {
    /// The findings that a change of another document can cause, and with which a flow is safe to run.
    private static let inheritedCodes: Set<FlowFinding.Code> = [
        .type, .unknownReference, .unknownAgent, .unpublished, .division, .contract, .unknownVariable,
    ]
    /// Reads what any author can.
    private static let checker = Principal(
        id: "apps:references", name: "references", clusterRoles: [.integration], divisions: ["*"], permissions: [])

    /// Checks a published flow without its tests, and regardless of any user's rights.
    func findings(ofLive program: FlowProgram) async throws -> [FlowFinding] {
        let targets = try await FlowTargets(self, for: Self.checker).read(for: program, checksMembers: false)
        return FlowChecker(program, targets: targets).findings
    }

    /// Marks the errors that are forced, and those that are live already, which must not hold up a change elsewhere.
    func tolerate(
        _ findings: inout [FlowFinding], of program: FlowProgram, for user: Principal, hasStrictTypes: Bool
    ) async throws {
        if !hasStrictTypes || ChangeMode.allowsTypeMistakes {
            for index in findings.indices where findings[index].code == .type { findings[index].isTolerated = true }
        }
        // A list that was cut short may lack an error.
        guard findings.count < FlowLimits.findings else { return }
        if ChangeMode.allowsBrokenDocuments(by: user) {
            let references = FlowStore.references(in: program.flow.document)
            let impossible = Set(try await services.impossibleReferences(among: references).map(\.pointer))
            for (index, finding) in findings.enumerated() where !impossible.contains(finding.pointer) {
                guard Self.inheritedCodes.contains(finding.code) || finding.code == .testFailed else { continue }
                findings[index].isTolerated = true
            }
        }
        let open = findings.indices.filter { findings[$0].isError && Self.inheritedCodes.contains(findings[$0].code) }
        guard !open.isEmpty, let live = try await library.program(program.root.id), user.sees(live.flow.division)
        else { return }
        var known = try await self.findings(ofLive: live)
        for index in open {
            let finding = findings[index]
            guard let match = known.firstIndex(where: { $0.step == finding.step && $0.detail == finding.detail })
            else { continue }
            known.remove(at: match)
            findings[index].isTolerated = true
        }
    }
}
