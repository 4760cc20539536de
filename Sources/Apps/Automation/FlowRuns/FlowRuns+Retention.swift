import AppCore
import Database

extension FlowRuns {
    package static let storedData: [DataKind] = [
        DataKind(
            "flow-runs", "Flow runs", "The steps and outcomes of ended runs.",
            period: .init(400, minimum: 7)
        ).expiring(
            ExpiryRule("flow_runs", heldBy: [.conversation()]) {
                "started_at < \($0) AND (ended_at IS NOT NULL OR conversation IS NULL)"
            },
            with: ["flow_run_steps", "flow_run_states"]),
        .working.tables("flow_run_inputs", bound: "1 day"),
    ]
}
