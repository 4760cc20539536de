import Synchronization

/// Applies an ``AdmissionPolicy`` to the requests of one server.
package final class AdmissionGate: Sendable {
    /// A request was refused before it had any effect.
    package struct Refusal: Error {
        let kind: RequestClass

        package var retryAfterSeconds: Int { kind == .background ? 5 : 2 }
        package var detail: String {
            "The server is busy, and serves open conversations before "
                + (kind == .background ? "tracking, reports and bulk requests" : "new work")
                + ". Nothing changed. Try again in \(retryAfterSeconds) s."
        }
    }

    /// Counts one request as in progress, until the first call of ``end()``.
    package final class Pass: Sendable {
        private let gate: AdmissionGate
        private let hasEnded = Atomic(false)

        fileprivate init(_ gate: AdmissionGate) { self.gate = gate }

        package func end() {
            if !hasEnded.exchange(true, ordering: .relaxed) { gate.finish() }
        }
    }

    private struct State {
        var policy: AdmissionPolicy
        /// Each is resumed with whether its request may start.
        var waiters: [UInt64: CheckedContinuation<Bool, Never>] = [:]
    }

    private let state: Mutex<State>

    package init(capacity: Int) { state = Mutex(State(policy: AdmissionPolicy(capacity: capacity))) }

    /// The present counts.
    package var policy: AdmissionPolicy { state.withLock { $0.policy } }

    /// Returns when the request may start, after ``AdmissionPolicy/longestWait`` at most.
    /// - Throws: ``Refusal``.
    package func enter(_ kind: RequestClass) async throws -> Pass {
        let mayStart: Bool = await withCheckedContinuation { caller in
            let decision = state.withLock { state in
                let decision = state.policy.admit(kind, at: .now)
                if case .wait(let number) = decision { state.waiters[number] = caller }
                return decision
            }
            guard case .wait = decision else { return caller.resume(returning: decision == .start) }
            let deadline = ContinuousClock.now + AdmissionPolicy.longestWait
            Task {
                try? await Task.sleep(until: deadline)
                expire(at: deadline)
            }
        }
        guard mayStart else { throw Refusal(kind: kind) }
        return Pass(self)
    }

    package func write(prefix: String, into text: inout PrometheusText) {
        let policy = policy
        text.single(
            "\(prefix)_admission_in_progress", .gauge, "Requests that count towards api.concurrentRequests.",
            Double(policy.inProgress))
        let lanes = [("new_work", policy.newWork), ("background", policy.background)]
        let (waiting, refused) = ("\(prefix)_admission_waiting", "\(prefix)_admission_refused_total")
        text.family(waiting, .gauge, "Requests that wait to start.")
        for (name, lane) in lanes { text.sample(waiting, ["class": name], Double(lane.waiting)) }
        text.family(refused, .counter, "Requests refused because of overload.")
        for (name, lane) in lanes { text.sample(refused, ["class": name], Double(lane.refused)) }
    }

    private func finish() {
        let next = state.withLock { state in state.policy.finish().flatMap { state.waiters.removeValue(forKey: $0) } }
        next?.resume(returning: true)
    }

    private func expire(at now: ContinuousClock.Instant) {
        let overdue = state.withLock { state in
            state.policy.expire(at: now).compactMap { state.waiters.removeValue(forKey: $0) }
        }
        for caller in overdue { caller.resume(returning: false) }
    }
}
