import AppCore
import CallControl
import Campaigns
import Foundation

import TandemSDK
import PhoneSetup
import Calls

/// Connects calls with their attempts: the last check, the progress, and the result.
final class CampaignCalls: CallSource {
    /// This many failed or abandoned calls in a row pause a campaign.
    private static let streakLimits = (failures: 5, abandons: 3)
    private static let failurePause: TimeInterval = 30
    private static let abandonPause: TimeInterval = 300

    let line: OutboundLine
    let ledger: AttemptLedger
    let cluster: TandemClient
    /// Cleared by each abandoned call.
    let recent = ExpiringCache<String, RecentCalls>(lifetime: 2, capacity: 1_000)
    private let doNotCall: DoNotCallCache

    init(line: OutboundLine, ledger: AttemptLedger) {
        self.line = line
        self.ledger = ledger
        cluster = ledger.stores.services.cluster.client(forChannel: Dialer.name)
        doNotCall = DoNotCallCache(ledger.stores.services)
    }

    var services: Services { ledger.stores.services }

    func run() async {
        async let copying: Void = doNotCall.run()
        await DialLoop(calls: self).run()
        await copying
    }

    /// Returns a voice campaign whose gate also refuses what cannot be dialled or spoken.
    func plan(_ id: String?) async throws -> CampaignPlan? {
        guard let id, var plan = try await ledger.stores.plan(id), let dialing = plan.campaign.dialing else {
            return nil
        }
        let routes = try await line.plan()
        let divisions = plan.campaign.division.map { [$0] } ?? []
        plan.gate.maker = dialing.mode == .agentless ? .agentless : .dialer
        plan.gate.objection = { candidate, number in
            guard case .outside = routes.destination(of: number, from: divisions) else {
                return .skip(.noRoute, "No outbound route allows calls to the number.")
            }
            do { _ = try dialing.treatments(of: candidate, at: number) } catch {
                return .skip(.missingValue, "\(error)")
            }
            return nil
        }
        return plan
    }

    func refusal(ofCallTo number: String, in divisions: [String], requestedAt: Date?) async -> String? {
        await AgentGate(services).refusal(
            ofCallTo: number, in: divisions, requestedAt: requestedAt, fallback: doNotCall)
    }

    func refusal(of call: CampaignCall) async throws -> String? {
        guard let attempt = try await AttemptStore(services.database).attempt(call.attempt), attempt.endedAt == nil
        else {
            return "The attempt has ended."
        }
        if call.progress.isLost, try await AttemptStore(services.database).claim(on: call.attempt) != nil {
            return "The contact may have been called before a failure."
        }
        var plan = try await plan(attempt.campaign)
        if call.isPreview { plan?.gate.maker = .preview(by: attempt.agent ?? "") }
        let verdict = try await ledger.clear(attempt, plan, by: claim(of: call))
        if verdict.refusal != nil { try await ledger.release(attempt.id, verdict, by: claim(of: call)) }
        return verdict.refusal
    }

    func preview(_ id: String, in conversation: String, by agent: String) async throws -> CampaignCall? {
        let attempt = try await AttemptStore(services.database).attempt(id)
        if attempt?.isPreview == false { return nil }
        guard services.nodeClocks.allowsCampaignCalls else {
            throw Problem.conflict("The server's clock is wrong, so campaigns cannot call. Tell an administrator.")
        }
        guard let attempt, attempt.endedAt == nil, !attempt.placed, attempt.agent == agent,
            attempt.conversation ?? conversation == conversation,
            let number = attempt.address, let plan = try await plan(attempt.campaign)
        else { throw Problem.conflict("This preview is over, or belongs to another agent.") }
        var call = CampaignCall(attempt: id, to: number, of: plan, now: services.now)
        call.isPreview = true
        return call
    }

    func optOut(_ number: String, of campaign: String?) async throws {
        try await ledger.optOut(number, on: .voice, of: campaign)
    }

    func note(_ call: CampaignCall) async throws {
        try await ledger.note(call.attempt, call.change, by: claim(of: call).token)
        if call.isAbandoned { didAbandonCall() }
    }

    func didAbandonCall() { recent.removeAll() }

    func finish(_ call: CampaignCall) async throws {
        let progress = call.progress
        guard let attempt = try await AttemptStore(services.database).attempt(call.attempt), attempt.endedAt == nil
        else {
            return
        }
        if progress.hasOptedOut { try await optOut(call.number, of: call.campaign) }
        let own = claim(of: call)
        let stored = try await AttemptStore(services.database).claim(on: call.attempt)
        if let stored, stored.token != own.token { return }
        if progress.legs == 0, stored != nil, stored != own || progress.isLost {
            // The machine can have dialled after the last state that is known of the call.
            return try await ledger.settle(call.attempt, as: .unknown, detail: "The call's voice machine has failed.")
        }
        try await note(call)
        if call.isAbandoned { await line.reportAbandonedCall() }
        if attempt.conversation == nil, progress.connectedAt != nil { try await catchUpOnCode(of: call) }
        if progress.legs == 0, let refusal = progress.carrierRefusal {
            try await ledger.postpone(call.attempt, because: refusal.text, by: own)
        } else if progress.legs == 0 {
            let detail =
                progress.refusal ?? (progress.isCleared ? "No trunk was available." : "The call was not started.")
            try await ledger.release(
                call.attempt, .wait(until: services.now + Self.failurePause, .withdrawn, detail), by: own)
        } else {
            let response = [.failed, .badNumber].contains(call.result) ? progress.carrierRefusal?.text : nil
            let detail = call.isAbandoned && progress.hasOptedOut ? "The contact has opted out." : response
            try await ledger.settle(
                call.attempt, as: call.result ?? .unknown, detail: detail, isReached: call.isReached)
        }
        if progress.isCleared { try await holdIfNeeded(after: call) }
    }

    private func claim(of call: CampaignCall) -> AttemptClaim {
        AttemptClaim(token: call.token ?? "", machine: line.machine)
    }

    /// Pauses a campaign whose calls keep failing, or that keeps abandoning calls above its cap.
    private func holdIfNeeded(after call: CampaignCall) async throws {
        let runs = CampaignRuns(services)
        let limits = Self.streakLimits
        if try await runs.count(isBad: call.result == .failed, in: .failures, of: call.campaign) >= limits.failures {
            let cause =
                call.progress.carrierRefusal?.text ?? "The trunks are down or full, or the calls' flow cannot start."
            let problem = "The last \(limits.failures) calls have failed. \(cause)"
            try await runs.hold(call.campaign, seconds: Self.failurePause, because: problem)
        }
        guard call.progress.waitingSince != nil || call.isAbandoned,
            try await runs.count(isBad: call.isAbandoned, in: .abandons, of: call.campaign) >= limits.abandons,
            let plan = try await ledger.stores.plan(call.campaign), let dialing = plan.campaign.dialing
        else { return }
        let day = try await RecentCalls(of: plan, count: 0, now: services.now, in: services.database)
        guard 100 * Double(day.abandoned) > dialing.abandonPercent * Double(day.liveAnswers) else { return }
        let problem =
            """
            The last \(limits.abandons) people who answered got no agent in time, and the day is above its abandon cap. \
            Check that agents' phones answer at once.
            """
        try await runs.hold(call.campaign, seconds: Self.abandonPause, because: problem)
    }

    /// The feed's event can have passed before the attempt knew its conversation.
    private func catchUpOnCode(of call: CampaignCall) async throws {
        guard let id = call.progress.conversation,
            let code = try? await cluster.conversation(id).segments.compactMap(\.wrapUpCode).last
        else { return }
        try await services.database.transaction { try await ledger.wrapUp(id, code: code, plan: nil, in: $0) }
    }
}
