import Accounts
import AppCore
import Database
import Foundation
import JSONDocuments
import NIOPosix
import Planning

/// Generates a schedule's shifts, and corrects the need by replays. Nothing is stored before the end, so a run can be
/// repeated or cancelled.
struct SolveJob: Sendable {
    private struct Round {
        let draft: ScheduleDraft
        let corrections: [[Double]]
        /// The sum of the groups' distances from their goals.
        let miss: Double
        let paidMinutes: Int
    }

    private struct Outcome {
        /// Nil if the shifts were only checked.
        let draft: ScheduleDraft?
        let corrections: [[Double]]
        /// Nil without a replay.
        let counts: [ReplayCounts]?
    }

    static let name = "workforce.solve"
    private static let attempts = 3
    private static let seconds = 3 * 3_600.0
    /// Replays vary, so a round must beat its goal by this much to count as meeting it.
    private static let margin = 0.01

    let services: Services
    private var schedules: ScheduleStore { ScheduleStore(database: services.database) }

    var kind: JobKind {
        // The further attempts only record the failure.
        JobKind(
            Self.name, .atLeastOnce(attempts: Self.attempts + 10), ownSlots: 2, timeLimit: Self.seconds,
            isInteractive: true
        ) { job in
            do {
                guard job.attempt <= Self.attempts else {
                    throw Problem.conflict(
                        "The run was interrupted \(Self.attempts) times. The server's log has the cause.")
                }
                try await withThrowingTaskGroup { group in
                    group.addTask { try await solve(job.key) }
                    group.addTask {
                        let checks = services.scheduler.loop("schedule run", every: .seconds(1), waitsFirst: true)
                        while await checks.next(), try await schedules.isRunning(job.key) {}
                        try Task.checkCancellation()
                    }
                    try await group.next()
                    group.cancelAll()
                }
            } catch let problem as Problem where problem.status < 500 {
                try await schedules.failRun(job.key, error: problem.detail)
            }
            return .done
        }
    }

    private func solve(_ run: String) async throws {
        let database = services.database
        guard let (schedule, request) = try await schedules.find(run: run) else { return }
        let unit = try await PlanningUnit(schedule.businessUnit, services, in: database)
        let staff = try await Staff(services, division: unit.business.division)
        let (workloads, stored) = try await schedule.demand(of: unit, in: database)
        var draft = try await ScheduleDraft(schedule, request, unit, staff, services)
        let replay = ScheduleReplay(
            unit: unit, setup: staff.setup.keeping(queues: unit.groups.map(\.document.queue)), workloads: workloads,
            timeline: draft.history.timeline)
        let stages = request.generates ? (request.replays > 0 ? 2 * request.replays + 3 : 1) : 1
        func reporter(_ stage: Int, _ step: String) -> (Double) async throws -> Void {
            { share in
                try Task.checkCancellation()
                try await schedules.setProgress(
                    percent: Int(100 * (Double(stage) + share) / Double(stages)), step: step, of: run)
            }
        }
        var corrections = request.generates && request.replays == 0 ? stored.map { _ in [] } : stored
        var rounds: [Round] = []
        for round in 0...request.replays where request.generates {
            let need = try await NIOThreadPool.singleton.runIfActive { [corrections, draft] in
                request.fills == true
                    ? draft.fillingNeed(isOpen: workloads.map(\.isOpen))
                    : zip(workloads, corrections).map { $0.need(corrections: $1) }
            }
            let suffix = request.replays > 0 ? ", round \(round + 1) of \(request.replays + 1)" : ""
            try await reporter(2 * round, "Choosing shifts\(suffix)")(0)
            try await draft.generate(
                need: need, isFilling: request.fills == true, progress: reporter(2 * round, "Choosing shifts\(suffix)"))
            guard request.replays > 0 else { break }
            let agenda = draft.agenda
            let counts = try await replay.run(
                agenda, draft.teams, seed: UInt64(round + 1), progress: reporter(2 * round + 1, "Replaying\(suffix)"))
            let miss = zip(workloads, counts).map { workload, counts in
                counts.service.map { max(0, workload.miss($0) + Self.margin) } ?? 0
            }.sum
            rounds.append(
                Round(
                    draft: draft, corrections: corrections, miss: miss,
                    paidMinutes: draft.generated.reduce(0) { $0 + $1.paidMinutes(unit.codes) }))
            guard round < request.replays else { break }
            corrections = try await NIOThreadPool.singleton.runIfActive { [corrections, teams = draft.teams] in
                let staffed = teams.coverage(need: need, on: replay.timeline, times: agenda.queueTimes).staffed
                return workloads.indices.map { group in
                    workloads[group].corrections(
                        from: corrections[group], staffed: staffed[group], counted: counts[group].counted,
                        inTime: counts[group].inTime, margin: 2 * Self.margin)
                }
            }
        }
        if let best = rounds.min(by: { ($0.miss, $0.paidMinutes) < ($1.miss, $1.paidMinutes) }) {
            draft = best.draft
            corrections = best.corrections
        }
        // The chosen round was lucky with its traffic, so the figures come from new traffic.
        let isChecked = !request.generates || request.replays > 0
        let counts =
            isChecked
            ? try await replay.run(
                draft.agenda, draft.teams, seed: 0, progress: reporter(stages - 1, "Checking by replay")) : nil
        let outcome = Outcome(draft: request.generates ? draft : nil, corrections: corrections, counts: counts)
        try await store(outcome, of: run, schedule, unit)
    }

    private func store(_ outcome: Outcome, of run: String, _ schedule: Schedule, _ unit: PlanningUnit) async throws {
        try await services.database.transaction { transaction in
            let store = ScheduleStore(database: transaction)
            try await unit.lock(transaction)
            guard let current = try await store.lock(run: run) else { return }
            guard current.revision == schedule.revision else {
                throw Problem.conflict("Agents traded shifts or left during the run. Start it again.")
            }
            if let draft = outcome.draft {
                let shifts = ShiftStore(database: transaction)
                try await shifts.delete(fromDraftOf: schedule.id, of: draft.agents, from: draft.from)
                try await EditedShifts(database: transaction).delete(
                    in: schedule.id, of: draft.agents, during: draft.from..<schedule.dates.upperBound)
                let leavers = try await Leavers(in: transaction).names(among: draft.agents)
                try await shifts.insert(
                    draft.generated.filter { leavers[$0.agent] == nil }, into: schedule.id, isPublished: false)
                try await store.setResult(draft.result, of: schedule.id)
            }
            try await store.deleteGroups(of: schedule.id)
            for (index, group) in unit.groups.enumerated() {
                try await store.addGroup(
                    group.id, corrections: outcome.corrections[index], replay: outcome.counts?[index], to: schedule.id)
            }
            try await store.finishRun(of: schedule.id, isChecked: outcome.counts != nil)
        }
    }
}
