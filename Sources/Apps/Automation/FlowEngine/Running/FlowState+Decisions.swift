import JSONDocuments

/// Tracks which table's outputs each variable has, for the receipt of a transfer.
extension FlowState {
    /// The key of the newest decision of a flow that has returned. No variable has this key.
    private static let returnedKey = "/"

    /// Separates the variables of a called flow from those of its callers.
    private var keyPrefix: String { callers.isEmpty ? "" : "\(callers.count)/" }

    mutating func setDecision(_ decision: JSONValue?, for variable: String) {
        decisions = decisions.setting(keyPrefix + variable, to: decision)
    }

    /// Returns the decision of the first variable that has one.
    func decision(readBy reads: [Step.Read]) -> JSONValue? {
        reads.compactMap { decisions[keyPrefix + $0.variable.name] }.first
    }

    /// Enters a called flow. Its inputs inherit the decisions that they are computed from.
    mutating func call(_ called: Frame, from step: Step) {
        let inherited: [JSONValue.Member] = (called.variables.members ?? []).compactMap { input in
            decision(readBy: step.reads(below: "inputs/\(input.name.pointerEscaped)")).map { .init(input.name, $0) }
        }
        callers.append(frame)
        frame = called
        let keyed: [JSONValue.Member] = inherited.map { .init(keyPrefix + $0.name, $0.value) }
        decisions = .object(keyed + (decisions.members ?? []))
    }

    /// Leaves a called flow. Of its decisions, only the run's newest remains.
    mutating func returnToCaller() {
        let all = decisions.members ?? []
        let prefix = keyPrefix
        decisions = .object(all.filter { !$0.name.hasPrefix(prefix) })
        if let newest = all.last, newest.name.hasPrefix(prefix) {
            decisions = decisions.setting(Self.returnedKey, to: nil).setting(Self.returnedKey, to: newest.value)
        }
        frame = callers.removeLast()
    }
}
