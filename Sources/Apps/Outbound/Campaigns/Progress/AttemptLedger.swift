import AppCore
import Channels
import Database
import Foundation
import JourneyEvents

/// Starts attempts, each at most once.
///
/// `take` commits an attempt for a contact. `clear` passes it through the gate again and marks it as placed, just
/// before it leaves. After a crash, an attempt that is not placed is released, and a placed one without
/// a result becomes `unknown`. For a call, `clear` also stores an ``AttemptClaim``.
package struct AttemptLedger: Sendable {
    package typealias Taken = (attempt: NewAttempt, candidate: Candidate)

    private static let pageLimit = 500
    /// The pages that one call reads. The next call goes on from there.
    private static let pages = 4

    package let stores: CampaignStores
    var services: Services { stores.services }

    package init(_ stores: CampaignStores) { self.stores = stores }

    /// Starts attempts for the first contacts that the gate admits, and records its verdicts on those before them.
    /// - Parameter started: runs in the transaction that commits the attempts.
    package func take(
        _ wanted: Int, of plan: CampaignPlan, like model: NewAttempt,
        started: ([Taken], Transaction) async throws -> Void = { _, _ in }
    ) async throws -> [Taken] {
        let queue = ContactQueue(campaign: plan.id)
        var taken: [Taken] = []
        for page in 0..<Self.pages where taken.count < wanted {
            let limit = page == 0 ? min(Self.pageLimit, wanted + 5) : Self.pageLimit
            let candidates = try await queue.first(limit, in: plan.lanes, of: plan, services.database)
            guard !candidates.isEmpty else { break }
            let blocks = try await plan.gate.blocks(of: candidates, except: "", services, in: nil)
            let verdicts: [Gate.Verdict]
            do {
                verdicts = try await plan.gate.decide(candidates, wanted: wanted - taken.count, known: blocks, stores)
            } catch let failure as ProviderFailure {
                try await CampaignRuns(services).hold(plan.id, seconds: failure.pause, because: "\(failure)")
                break
            }
            var isBlocked = false
            taken += try await services.database.transaction { transaction in
                let decided = try await plan.gate.withoutOvertaken(
                    zip(candidates, verdicts).map { (candidate: $0, verdict: $1) },
                    missing: Set(blocks.filter(\.value.lacksConsent).keys), services, in: transaction)
                let changed = try await queue.apply(decided, from: .ready, in: transaction)
                isBlocked = changed.isEmpty
                let new = decided.filter { changed.contains($0.candidate.contact) }.compactMap {
                    plan.attempt(like: model, for: $0.candidate, $0.verdict)
                }
                try await NewAttempt.insert(new.map(\.attempt), now: services.now, in: transaction)
                let open = new.filter { $0.attempt.skip == nil }
                try await started(open, transaction)
                return open
            }
            if candidates.count < limit || isBlocked { break }
        }
        return taken
    }

    /// Returns who is to make the attempt for the first ready contact that the dialer or one of these agents can take.
    /// - Parameter agents: in the order in which they get previews.
    package func nextMaker(of plan: CampaignPlan, agents: [String]) async throws -> Gate.Maker? {
        let isPreview = plan.campaign.dialing?.mode == .preview
        let lanes = agents.isEmpty ? (isPreview ? [] : [""]) : ["", ContactQueue.previewLane] + agents
        let lane: String? = try await services.database.query(
            """
            SELECT wanted FROM unnest(\(lanes)::text[]) AS wanted, LATERAL (
                SELECT rank FROM campaign_contacts WHERE campaign = \(plan.id) AND state = 'ready' AND lane = wanted
                ORDER BY rank LIMIT 1) AS first
            ORDER BY rank LIMIT 1
            """
        ).first?.get("wanted")
        guard let lane else { return nil }
        return lane.isEmpty && !isPreview ? .dialer : .preview(by: agents.contains(lane) ? lane : agents[0])
    }

    package func candidate(of attempt: Attempt, _ plan: CampaignPlan) async throws -> Candidate? {
        try await ContactQueue(campaign: plan.id).candidate(attempt.contact, of: plan, in: services.database)
    }

    /// Makes the last check of a campaign's attempt. Unless the verdict is an attempt, call `release` with it.
    package func clear(
        _ attempt: Attempt, _ plan: CampaignPlan?, by claim: AttemptClaim? = nil
    ) async throws -> Gate.Verdict {
        guard let plan, let address = attempt.address, var candidate = try await candidate(of: attempt, plan) else {
            return .skip(.noAddress, "The contact or its campaign was deleted, or cannot be read.")
        }
        let isRunning = try await CampaignRuns(services).isRunning(plan.id, in: services.database)
        guard isRunning, try plan.isScheduled(at: services.now) else {
            return .wait(until: services.now, .withdrawn, "The campaign is not running.")
        }
        let again = Gate.Verdict.wait(until: services.now, .spacing, "The contact has changed.")
        guard candidate.addresses.contains(address) else { return again }
        let hasOthers = candidate.addresses.count > 1
        candidate.chosen = address
        do {
            let verdict = try await clear(attempt, for: candidate, through: plan.gate, by: claim)
            // The next selection tries the contact's other numbers.
            return hasOthers && verdict.refusal != nil
                ? .wait(until: services.now, .spacing, verdict.refusal) : verdict
        } catch let failure as ProviderFailure {
            try await CampaignRuns(services).hold(plan.id, seconds: failure.pause, because: "\(failure)")
            return .wait(until: services.now, .withdrawn, "\(failure)")
        }
    }

    /// Marks the attempt as placed if the gate admits it now.
    /// - Throws: ``ProviderFailure``.
    package func clear(
        _ attempt: Attempt, for candidate: Candidate, through gate: Gate, by claim: AttemptClaim? = nil
    ) async throws -> Gate.Verdict {
        let verdict = try await gate.decide([candidate], wanted: 1, except: attempt.id, stores)[0]
        guard case .attempt(let address) = verdict else { return verdict }
        return try await services.database.transaction { transaction in
            let countsPeople = gate.limits?.perPersonPerWeek != nil || gate.duplicates != .allowed
            for identifier in countsPeople ? candidate.identifiers : [address] {
                try await transaction.lock("attempts/\(identifier)")
            }
            let blocks = try await gate.blocks(of: [candidate], except: attempt.id, services, in: transaction)
            let verdict = gate.decide(candidate, blocks: blocks, now: services.now)
            let now = services.now
            guard case .attempt = verdict else { return verdict }
            let rows = try await transaction.query(
                """
                UPDATE campaign_attempts SET is_placed = true, began = \(now), updated = \(now),
                    call_token = \(claim?.token), machine = \(claim?.machine)
                WHERE id = \(attempt.id) AND ended_at IS NULL
                    AND (call_token IS NULL OR (call_token = \(claim?.token) AND machine = \(claim?.machine)))
                RETURNING 1
                """)
            guard !rows.isEmpty else { return .wait(until: now, .withdrawn, "The attempt has ended.") }
            try await AttemptWindow.mark(attempt.id, to: address, of: candidate, now: now, in: transaction)
            return verdict
        }
    }

    /// Ends an attempt of which nothing has left, so that it does not count. One with another claim stays open.
    package func release(
        _ id: String, _ verdict: Gate.Verdict, as result: AttemptResult = .withdrawn, by claim: AttemptClaim? = nil,
        replacesSent: Bool = false
    ) async throws {
        try await end(id, replacesSent: replacesSent) { attempt, plan, transaction in
            if let stored = try await AttemptStore(transaction).claim(on: id), stored != claim { return }
            var result = result
            if case .skip(let reason, _) = verdict { result = reason }
            if result == .withdrawn, attempt.conversation == nil, attempt.campaign != nil {
                try await transaction.query("DELETE FROM campaign_attempts WHERE id = \(id)")
            }
            try await transaction.query(
                """
                UPDATE campaign_attempts SET is_placed = false, ended_at = \(services.now), result = \(result.rawValue),
                    detail = \(verdict.refusal)
                WHERE id = \(id)
                """)
            guard let plan,
                let candidate = try await ContactQueue(campaign: plan.id).candidate(
                    attempt.contact, of: plan, in: transaction)
            else { return }
            try await ContactQueue(campaign: plan.id).apply([(candidate, verdict)], from: .inProgress, in: transaction)
        }
    }

    /// Stores the result, and decides on the contact's next attempt. A repetition has no effect.
    /// - Parameter isReached: whether the contact has had the message or an agent, whatever the result.
    package func settle(
        _ id: String, as result: AttemptResult, detail: String? = nil, isReached: Bool = false,
        replacesSent: Bool = false
    ) async throws {
        try await end(id, replacesSent: replacesSent) { attempt, plan, transaction in
            // A delivery receipt can come first.
            let now = services.now
            let result = result == .sent ? attempt.result ?? result : result
            try await transaction.query(
                """
                UPDATE campaign_attempts SET ended_at = \(now), result = \(result.rawValue),
                    detail = CASE WHEN address IS NOT NULL THEN coalesce(\(detail?.storable(500)), detail) END
                WHERE id = \(id)
                """)
            try await transaction.query(
                """
                INSERT INTO contact_results AS old (contact, attempts, last_result, last_code, last_attempt_at)
                SELECT id, 1, \(result.rawValue), \(attempt.wrapUpCode), \(now) FROM contacts
                WHERE id = \(attempt.contact)
                ON CONFLICT (contact) DO UPDATE SET attempts = old.attempts + 1, last_result = excluded.last_result,
                    last_code = excluded.last_code, last_attempt_at = excluded.last_attempt_at
                """)
            try await JourneyInbox.add(
                attempt.journeyEvents(for: result, campaignName: plan?.campaign.name, at: now), in: transaction)
            if attempt.conversation == nil || attempt.channel == .voice {
                try await services.jobs.schedule(UnansweredAttempts.jobName, key: id, at: now, in: transaction)
            }
            guard let plan else { return }
            if result == .machine { try await countAsPersonIfDue(id, of: plan, in: transaction) }
            var candidate = try await ContactQueue(campaign: plan.id).subject(of: attempt, plan, in: transaction)
            candidate.lastResult = result.rawValue
            candidate.lastCode = attempt.wrapUpCode
            candidate.history.append(.init(address: attempt.address ?? "", result: result))
            var followUp = FollowUp(
                attempt: attempt, candidate: candidate, plan: plan, stores: stores, transaction: transaction)
            followUp.pause = isReached ? nil : plan.campaign.dialing?.pause(after: result)
            if result == .limited { followUp.pause = Gate.limitPause * Double(candidate.history.count) }
            try await followUp.applyRules(.afterAttempt)
            if attempt.wrapUpCode != nil { try await followUp.applyRules(.afterWrapUp) }
            try await followUp.store(result, detail: detail?.storable(500))
            if result == .unknown, attempt.channel != .voice, followUp.pause == nil {
                try await MissedMessages(campaign: plan.id, services: services).count(in: plan.campaign, transaction)
            }
        }
    }

    /// Stores what is known of an attempt that has not ended. A late note removes no time.
    /// - Parameter token: of the call's ``AttemptClaim``.
    package func note(_ id: String, _ change: AttemptChange, by token: String? = nil) async throws {
        try await services.database.query(
            """
            UPDATE campaign_attempts SET conversation = coalesce(\(change.conversation), conversation),
                agent = coalesce(\(change.agent), agent),
                answered_at = coalesce(\(change.answeredAt), answered_at),
                waiting_at = coalesce(\(change.waitingAt), waiting_at), flow_at = coalesce(\(change.flowAt), flow_at),
                parts = \(change.parts),
                result = coalesce(\(change.result?.rawValue), result)
            WHERE id = \(id) AND ended_at IS NULL AND (call_token IS NULL OR call_token = \(token))
            """)
    }

    /// Puts an address on the campaign's opt-out list, or else on the suppression list. Both revoke its consent.
    package func optOut(_ address: String, on channel: OutboundChannel, of campaign: String?) async throws {
        let settings = try await stores.campaigns.document(campaign ?? "", in: services.database)
        try await services.database.transaction {
            try await Self.optOut(address, on: channel, of: campaign, settings, services, in: $0)
        }
    }

    static func optOut(
        _ address: String, on channel: OutboundChannel, of campaign: String?, _ settings: Campaign?,
        _ services: Services,
        in transaction: Transaction
    ) async throws {
        let source = campaign.map { "campaign:\($0)" } ?? "customer"
        guard let list = settings?.optOutList else {
            return try await Consents(services, in: transaction).set(
                .optedOut, for: address, on: channel.rawValue, source: source)
        }
        try await DoNotContactStore(list: list, database: transaction).add(
            [(address, nil)], source: source, services)
        guard let purpose = settings?.consentPurpose, let channel = ConsentChannel(rawValue: channel.rawValue) else {
            return
        }
        let revocation = ConsentRecords.Entry(.revoked, to: purpose, on: channel, address: address, at: services.now)
        try await ConsentRecords(services, in: transaction).add([revocation], by: source, at: services.now)
    }

    /// - Parameter replacesSent: the attempt has ended as `sent`, and a receipt has shown that result to be wrong.
    private func end(
        _ id: String, replacesSent: Bool, _ body: (Attempt, CampaignPlan?, Transaction) async throws -> Void
    ) async throws {
        guard let known = try await AttemptStore(services.database).attempt(id), known.endedAt == nil || replacesSent
        else { return }
        let plan = known.campaign == nil ? nil : try await stores.plan(known.campaign ?? "")
        try await services.database.transaction { transaction in
            if replacesSent, try await !reopen(id, in: transaction) { return }
            guard let attempt = try await AttemptStore(transaction).lockOpen(id) else { return }
            try await body(attempt, plan, transaction)
        }
    }
}

/// The progress of an attempt.
package struct AttemptChange: Equatable, Sendable {
    package var conversation: String?
    package var agent: String?
    package var answeredAt: Date?
    /// When it began to need an agent.
    package var waitingAt: Date?
    package var flowAt: Date?
    package var parts: Int?
    /// The result so far, for the abandon rate and the dashboard.
    package var result: AttemptResult?

    package init(conversation: String? = nil) { self.conversation = conversation }
}

extension CampaignPlan {
    fileprivate var lanes: [String]? {
        switch gate.maker {
        case .sender, .agentless: nil
        case .dialer: [""]
        case .preview(let agent): [agent, ContactQueue.previewLane] + (campaign.dialing?.mode == .preview ? [""] : [])
        }
    }

    /// Contacts that the campaign was never meant for leave no record.
    fileprivate func attempt(
        like model: NewAttempt, for candidate: Candidate, _ verdict: Gate.Verdict
    ) -> AttemptLedger.Taken? {
        var attempt = model
        attempt.id = Signer.randomID()
        attempt.campaign = id
        attempt.division = campaign.division
        attempt.queue = campaign.queue
        attempt.list = campaign.list
        attempt.contact = candidate.contact
        switch verdict {
        case .attempt(let address): attempt.address = address
        case .skip(let reason, let detail) where ![.filtered, .attemptLimit].contains(reason):
            attempt.address = candidate.addresses.first
            attempt.agent = nil
            attempt.skip = (reason, detail)
        default: return nil
        }
        return (attempt, candidate)
    }

    /// Returns the attributes of an attempt's conversation: the contact's values, and the campaign's.
    package func attributes(of candidate: Candidate, attempt: String) -> [String: String] {
        var attributes = candidate.values.filter { $0.key != campaign.messaging?.messageColumn }
        attributes["campaign"] = id
        attributes["campaignName"] = campaign.name
        attributes["campaignAttempt"] = attempt
        attributes["contactId"] = "\(candidate.contact)"
        attributes["script"] = campaign.script ?? attributes["script"]
        return attributes
    }
}
