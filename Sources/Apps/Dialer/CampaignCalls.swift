import AppCore
import CallControl
import Campaigns
import Foundation
import Synchronization
import TandemSDK
import Telephony
import Voice

/// Connects calls with their attempts: the last check, the progress, and the result.
final class CampaignCalls: CallSource {
    /// After this many calls in a row have failed, a campaign pauses, so that an outage does not use up its list.
    private static let failureLimit = 5
    private static let failurePause: TimeInterval = 30

    let line: OutboundLine
    let ledger: AttemptLedger
    let cluster: TandemClient
    /// Cleared by each abandoned call.
    let recent = ExpiringCache<String, RecentCalls>(lifetime: 2, capacity: 1_000)
    private let failures = Mutex<[String: Int]>([:])

    init(line: OutboundLine, ledger: AttemptLedger) {
        (self.line, self.ledger, cluster) = (
            line, ledger, ledger.stores.services.cluster.client(forChannel: Dialer.name)
        )
    }

    var services: Services { ledger.stores.services }

    func run() async { await DialLoop(calls: self).run() }

    /// Returns a voice campaign whose gate also refuses what cannot be dialled or spoken.
    func plan(_ id: String?) async throws -> CampaignPlan? {
        guard let id, var plan = try await ledger.stores.plan(id), let dialing = plan.campaign.dialing else {
            return nil
        }
        let (routes, divisions) = (try await line.plan(), plan.campaign.division.map { [$0] } ?? [])
        plan.gate.maker = dialing.mode == .agentless ? .agentless : .dialer
        plan.gate.objection = { candidate, number in
            guard case .outside = routes.destination(of: number, from: divisions) else {
                return .skip(.noRoute, "No outbound route allows calls to the number.")
            }
            do { _ = try dialing.treatments(candidate.values) } catch { return .skip(.missingValue, "\(error)") }
            return nil
        }
        return plan
    }

    func refusal(of call: CampaignCall) async throws -> String? {
        guard let attempt = try await Attempt.read(call.attempt, in: services.database), attempt.endedAt == nil else {
            return "The attempt has ended."
        }
        var plan = try await plan(attempt.campaign)
        if call.isPreview { plan?.gate.maker = .preview(by: attempt.agent ?? "") }
        let verdict = try await ledger.clear(attempt, plan)
        if verdict.refusal != nil { try await ledger.release(attempt.id, verdict) }
        return verdict.refusal
    }

    func preview(_ id: String, in conversation: String, by agent: String) async throws -> CampaignCall? {
        let attempt = try await Attempt.read(id, in: services.database)
        if attempt?.isPreview == false { return nil }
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
        try await ledger.note(call.attempt, call.change)
        if call.isAbandoned { recent.removeAll() }
    }

    func finish(_ call: CampaignCall) async throws {
        let progress = call.progress
        guard let attempt = try await Attempt.read(call.attempt, in: services.database), attempt.endedAt == nil else {
            return
        }
        if progress.hasOptedOut { try await optOut(call.number, of: call.campaign) }
        try await note(call)
        if attempt.conversation == nil, progress.connectedAt != nil { try await catchUpOnCode(of: call) }
        if progress.legs == 0 {
            let detail =
                progress.refusal ?? (progress.isCleared ? "No trunk was available." : "The call was not started.")
            try await ledger.release(call.attempt, .wait(until: services.now + Self.failurePause, .withdrawn, detail))
        } else {
            let detail = call.isAbandoned && progress.hasOptedOut ? "The contact has opted out." : nil
            try await ledger.settle(
                call.attempt, as: call.result ?? .unknown, detail: detail, isReached: call.isReached)
        }
        guard progress.isCleared else { return }
        let isBroken = failures.withLock { counts in
            counts[call.campaign] = call.result == .failed ? counts[call.campaign, default: 0] + 1 : nil
            return counts[call.campaign] ?? 0 >= Self.failureLimit
        }
        if isBroken {
            let problem =
                "The last \(Self.failureLimit) calls have failed: the trunks are down or full, or the carrier refuses the calls."
            try await CampaignRuns(services).hold(call.campaign, seconds: Self.failurePause, because: problem)
        }
    }

    /// The feed's event can have passed before the attempt knew its conversation.
    private func catchUpOnCode(of call: CampaignCall) async throws {
        guard let id = call.progress.conversation,
            let code = try? await cluster.conversation(id).segments.compactMap(\.wrapUpCode).last
        else { return }
        try await services.database.transaction { try await ledger.wrapUp(id, code: code, plan: nil, in: $0) }
    }
}
