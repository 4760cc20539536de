import HTTPServing

extension HealthCheck {
    /// Reports recent refusals. It does not gate readiness: the other instances would get this one's load too.
    static func overload(of gate: AdmissionGate) -> HealthCheck {
        HealthCheck(
            "overload", "Load", group: .machines, scope: .instance,
            advice: "Requests arrive faster than they finish. Look for a slow database or node; otherwise add "
                + "processors or an instance."
        ) {
            let policy = gate.policy
            func hasRefused(_ lane: AdmissionPolicy.Lane) -> Bool {
                lane.lastRefusal.map { .now < $0 + .seconds(60) } ?? false
            }
            if hasRefused(policy.newWork) {
                return [HealthReading(.warning, "New work was refused in the last minute.")]
            }
            guard hasRefused(policy.background) else { return [HealthReading(.ok, "No request is refused.")] }
            return [HealthReading(.notice, "Tracking, reports or bulk requests were refused in the last minute.")]
        }
    }
}
