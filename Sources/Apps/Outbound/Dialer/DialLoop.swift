import AppCore
import CallControl
import Campaigns
import Foundation
import Pacing
import TandemSDK
import Calls

/// Shares the free agents among the running campaigns, and starts their calls. It works only on the leader.
actor DialLoop {
    private static let interval = Duration.milliseconds(250)
    private static let idleInterval = Duration.milliseconds(750)
    /// A call rings at least this long, even if no agent is left.
    private static let shortestRing: TimeInterval = 15
    /// A campaign that dials ahead keeps its agents this long before another of the same priority gets them.
    private static let turn: TimeInterval = 120
    private static let longestCall: TimeInterval = 4 * 3_600
    /// A round that has waited longer, for example for a provider, places no more calls for agents.
    private static let rosterLifetime = Duration.seconds(3)
    /// The most agents that the cluster excludes from an interaction, before and after its upgrade to this release.
    private static let exclusionLimits = (earlier: 100, present: 5_000)
    private static let exclusionPause: TimeInterval = 60

    let calls: CampaignCalls
    /// The calls at the start of this round, and those that it has placed.
    private var current: [CampaignCall] = []
    private var rosters: [String: Roster] = [:]
    /// Of the queues that the last round or this one has used.
    private var readings: [String: MemberReading] = [:]
    private var agentsInPreview: [String] = []
    private var exclusionLimit = exclusionLimits.earlier
    private var roundStart = ContinuousClock.now
    /// The agents whom an earlier campaign of this round uses or waits for.
    var taken: Set<String> = []
    private var noted: [String: AttemptChange] = [:]
    /// When each conversation reached its agent.
    private var connections: [String: Date] = [:]
    private var servedAt: [String: Date] = [:]
    private var turnStarts: [String: Date] = [:]
    /// The calls a second of the trunk that each campaign has used last, if that has a limit.
    private var rates: [String: Double] = [:]
    var previewedAt: [String: Date] = [:]
    var placements = Placements()

    init(calls: CampaignCalls) { self.calls = calls }

    var ledger: AttemptLedger { calls.ledger }
    var now: Date { calls.services.now }

    func run() async {
        let loop = calls.services.scheduler.loop(
            "dialer", every: Self.idleInterval, spacing: Self.interval, waitsFirst: true)
        await loop.run {
            if calls.line.isLeader, try await round() { loop.wake() }
        }
    }

    func reporting(_ work: () async throws -> Void) async {
        do { try await work() } catch {
            if !Task.isCancelled { calls.services.failures.report("the dialer failed, and tries again", error) }
        }
    }

    func roster(_ queue: String) async throws -> Roster {
        if let known = rosters[queue] { return known }
        var reading = readings[queue] ?? MemberReading(of: queue)
        try await reading.update(including: agentsInPreview, calls)
        return store(reading)
    }

    /// Confirms a roster only if the campaign has a contact to call.
    private func roster(_ queue: String, for plan: CampaignPlan) async throws -> Roster {
        let roster = try await roster(queue)
        guard !roster.isConfirmed, var reading = readings[queue],
            try await ledger.nextMaker(of: plan, agents: roster.staff.map(\.id)) != nil
        else { return roster }
        try await reading.confirm(calls)
        return store(reading)
    }

    private func store(_ reading: MemberReading) -> Roster {
        let roster = Roster(reading, calls)
        readings[reading.queue] = reading
        rosters[reading.queue] = roster
        return roster
    }

    /// Returns the agents' ids, or holds the campaign and returns nil if the cluster cannot exclude all those on queue.
    func exclusions(of agents: [AgentActivity], from campaign: String) async throws -> [String]? {
        if exclusionLimit < min(agents.count, Self.exclusionLimits.present),
            try await calls.services.activity.index() != nil
        {
            exclusionLimit = Self.exclusionLimits.present
        }
        func readiness(_ agent: AgentActivity) -> ExclusionList.Readiness {
            !agent.takesOffers ? .offQueue : agent.freeFor.contains(.voice) ? .free : .busy
        }
        let list = ExclusionList(agents.map { ($0.id, readiness($0)) }, limit: exclusionLimit)
        if list.omitted == 0 { return list.agents }
        let problem =
            """
            A call must be kept from \(exclusionLimit + list.omitted) agents on queue who have no phone or do not own \
            its contact, and the limit is \(exclusionLimit). Give the campaign a queue with fewer members.
            """
        // An upgrade must not stop a campaign that the earlier release ran.
        guard exclusionLimit == Self.exclusionLimits.present else {
            calls.services.failures.report("the dialer needs version floor 3", Problem.conflict(problem))
            return list.agents
        }
        try await CampaignRuns(calls.services).hold(campaign, seconds: Self.exclusionPause, because: problem)
        return nil
    }

    /// Returns whether there is work.
    /// Calls are read before agents, so that a call that connects meanwhile counts twice, not never.
    private func round() async throws -> Bool {
        current = try await calls.line.calls()
        readings = readings.filter { rosters[$0.key] != nil }
        rosters = [:]
        taken = []
        roundStart = .now
        for call in current where noted[call.attempt] != call.change { try await calls.note(call) }
        noted = Dictionary(current.map { ($0.attempt, $0.change) }) { first, _ in first }
        connections = connections.filter { now < $0.value + Self.longestCall }
        for progress in current.map(\.progress) {
            if let id = progress.conversation { connections[id] = progress.connectedAt }
        }
        guard calls.services.nodeClocks.allowsCampaignCalls else { return false }

        let open = try await AttemptStore(calls.services.database).openCalls(calls.services)
        let starting = placements.unseen(beside: current, open: open.map(\.id), now: .now)
        current += starting
        let known = Set(current.map(\.attempt))
        agentsInPreview = open.filter { $0.isPreview && !$0.placed }.compactMap(\.agent)
        for attempt in open where !known.contains(attempt.id) && !calls.line.hasCall(for: attempt.id) {
            await reporting { try await follow(attempt) }
        }
        var plans: [CampaignPlan] = []
        for id in try await CampaignRuns(calls.services).active() {
            await reporting {
                if let plan = try await calls.plan(id), try plan.isScheduled(at: now) { plans.append(plan) }
            }
        }
        func order(_ plan: CampaignPlan) -> (Int, Date, String) {
            (-(plan.campaign.dialing?.priority ?? 0), servedAt[plan.id] ?? .distantPast, plan.id)
        }
        for plan in plans.sorted(by: { order($0) < order($1) }) { await reporting { try await serve(plan) } }
        return !plans.isEmpty || !open.isEmpty
    }

    /// Looks after an attempt that has no call: a preview, or one that a crash has left.
    private func follow(_ known: Attempt) async throws {
        guard calls.line.isLeader else { return }
        if known.isPreview, !known.placed { return try await followPreview(known) }
        // A call saves its file before it is marked as placed, and stores its result before it deletes the file.
        guard known.placed else {
            guard try await !calls.line.findsCall(for: known.id) else { return }
            return try await withdraw(known.id)
        }
        let machine = try await AttemptStore(calls.services.database).claim(on: known.id)?.machine ?? ""
        guard calls.line.knowsCalls(placedOn: machine) || now > known.startedAt + Self.longestCall,
            try await !calls.line.findsCall(for: known.id)
        else { return }
        try await ledger.settle(known.id, as: .unknown, detail: "The call's record was lost.")
    }

    private func serve(_ plan: CampaignPlan) async throws {
        guard let dialing = plan.campaign.dialing else { return }
        let own = current.filter { $0.campaign == plan.id }
        // Its result, which is being stored, may pause the campaign.
        guard !own.contains(where: { $0.isAbandoned && $0.progress.endedAt != nil }) else { return }
        let lines = (dialing.lines ?? .max) - own.count
        let room = min(lines, trunkRoom(for: plan.id, beside: own))
        guard let queue = plan.campaign.queue, dialing.mode != .agentless else {
            _ = try await place(min(room, 100), of: plan, roster: nil)
            return
        }
        let roster = try await roster(queue, for: plan)
        let waiting = own.filter(\.isUnassigned)
        for call in waiting where roster.staff.isEmpty && now > call.startedAt + Self.shortestRing {
            await reporting { try await calls.line.cancel(call.attempt) }
        }
        var promised = dialing.reservedAgents
        for call in current where call.isUnassigned && call.campaign != plan.id {
            if let other = call.queue, try await self.roster(other).overlaps(roster) { promised += 1 }
        }
        var free = roster.free.filter { !taken.contains($0) }.sorted {
            (previewedAt[$0] ?? .distantPast, $0) < (previewedAt[$1] ?? .distantPast, $1)
        }
        var maker = roster.isConfirmed ? try await ledger.nextMaker(of: plan, agents: free) : nil
        while case .preview(let agent) = maker, free.count > promised + waiting.count,
            try await startPreview(of: plan, for: agent)
        {
            free.removeAll { $0 == agent }
            servedAt[plan.id] = now
            maker = try await ledger.nextMaker(of: plan, agents: free)
        }
        var fallback: Pacer.Fallback?
        if maker == .dialer {
            let decision = try await decide(plan, dialing, roster, waiting: waiting, free: free.count - promised)
            fallback = decision.fallback
            if try await place(min(room, decision.calls), of: plan, roster: roster) {
                let start = turnStarts[plan.id] ?? now
                let isOver = dialing.mode == .progressive || fallback != nil || now > start + Self.turn
                (turnStarts[plan.id], servedAt[plan.id]) = isOver ? (nil, now) : (start, servedAt[plan.id])
            }
        }
        // Later campaigns wait while this one has contacts and lines for these agents.
        let isKeptBack = dialing.reservedAgents > 0 && free.count <= dialing.reservedAgents && waiting.isEmpty
        if maker != nil, lines > 0, !isKeptBack { taken.formUnion(roster.staff.map(\.id)) }
        try await CampaignRuns(calls.services).show(
            plan.id, pacing: fallback?.rawValue, agents: roster.staff.count, idle: roster.free.count)
    }

    /// Returns how many more calls may wait for a trunk that has a rate: those of about two seconds.
    private func trunkRoom(for campaign: String, beside own: [CampaignCall]) -> Int {
        let asked = own.filter { $0.progress.callsPerSecond != nil || $0.progress.legs > 0 }
        if let latest = asked.map(\.startedAt).max() {
            rates[campaign] = asked.filter { $0.startedAt > latest - 1 }.compactMap(\.progress.callsPerSecond).min()
        }
        guard let rate = rates[campaign] else { return .max }
        return Int(2 * rate) - own.count { $0.progress.legs == 0 && $0.progress.endedAt == nil }
    }

    private func decide(
        _ plan: CampaignPlan, _ dialing: DialingSettings, _ roster: Roster, waiting: [CampaignCall], free: Int
    ) async throws -> Pacer.Decision {
        let mode: Pacer.Mode =
            switch dialing.mode {
            case .power: .power
            case .predictive: .predictive
            case .progressive, .preview, .agentless: .progressive
            }
        let now = now
        let staff = roster.staff.filter { !taken.contains($0.id) }
        var situation = Pacer.Situation()
        situation.freeAgents = max(0, free)
        situation.staff = staff.count
        situation.ringingFor = waiting.filter { $0.progress.answeredAt == nil }.map {
            now.timeIntervalSince($0.startedAt)
        }
        situation.answered = waiting.count - situation.ringingFor.count
        var history = CallHistory(attempts: [], handleTimes: [])
        if mode != .progressive {
            let recent = try await calls.recent.value(for: plan.id, now: now) { [calls] in
                try await RecentCalls(of: plan, count: CallHistory.length, now: now, in: calls.services.database)
            }
            history = CallHistory(attempts: recent.delays, handleTimes: recent.handleTimes)
            situation.liveAnswers = recent.liveAnswers
            situation.abandoned = recent.abandoned
        }
        if mode == .predictive, free >= 0, try await free > 0 ? true : !roster.hasWaitingCallers(calls) {
            situation.busyFor = staff.flatMap(\.inHand).compactMap {
                connections[$0.conversation].map(now.timeIntervalSince)
            }
        }
        return Pacer(mode, abandonCap: dialing.abandonPercent / 100, minimumAgents: dialing.minimumAgents).decide(
            situation, history)
    }

    /// Returns whether it has placed any call.
    private func place(_ count: Int, of plan: CampaignPlan, roster: Roster?) async throws -> Bool {
        guard count > 0, canPlaceCalls, let dialing = plan.campaign.dialing else { return false }
        guard let withoutPhone = try await exclusions(of: roster?.withoutPhone ?? [], from: plan.id) else {
            return false
        }
        let started = try await ledger.take(count, of: plan, like: NewAttempt(dialing, mode: dialing.mode))
        if !calls.line.isLeader || (roster != nil && .now > roundStart + Self.rosterLifetime) {
            for (attempt, _) in started {
                try await ledger.release(attempt.id, .wait(until: now, .withdrawn, "The agents may have changed."))
            }
            return false
        }
        var new: [CampaignCall] = []
        for (attempt, candidate) in started {
            var call = CampaignCall(attempt: attempt.id, to: attempt.address ?? "", of: plan, now: now)
            (call.onPerson, call.onMachine, call.abandonMessage) = try dialing.treatments(
                of: candidate, at: call.number)
            call.attributes = plan.attributes(of: candidate, attempt: attempt.id)
            call.agentsWithoutPhone = withoutPhone
            new.append(call)
        }
        current += try await spread(new)
        return !started.isEmpty
    }
}

extension NewAttempt {
    init(_ dialing: DialingSettings, mode: DialingSettings.Mode) {
        self.init(.voice, mode: mode.rawValue)
        sender = dialing.callerId
        senderName = dialing.callerName
    }
}
