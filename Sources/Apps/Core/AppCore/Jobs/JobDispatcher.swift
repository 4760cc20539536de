import Database
import Foundation
import Synchronization

/// Wakes this instance's ``JobWorker``s: after the commit of a job, at its time, and for the jobs of other instances.
final class JobDispatcher: Sendable {
    /// The longest delay that a lost signal or the crash of another instance causes.
    private static let surveyInterval: TimeInterval = 2
    /// Jobs that are due again at once, and many timers, cost one survey in this time.
    private static let surveySpacing = Duration.milliseconds(500)
    /// Covers the rounding of a stored time.
    private static let slack: TimeInterval = 0.002
    private static let standingInterval = Duration.seconds(600)

    private let hub: Hub
    private let clock: AppClock
    /// One query finds the due kinds for all workers, so that an idle instance costs little.
    private let survey: Loop
    /// By kind. Empty until the jobs run.
    private let workers = Mutex<[String: JobWorker]>([:])

    init(hub: Hub, clock: AppClock, scheduler: Scheduler) {
        self.hub = hub
        self.clock = clock
        survey = scheduler.loop(
            "job survey", every: .seconds(Self.surveyInterval), spacing: Self.surveySpacing, followsClock: true
        ).woken(by: Hub.databaseTopic, on: hub)
    }

    /// Other instances hear of a job only if this one cannot start it, so that they do not compete for each.
    @Sendable func didCommit(_ kind: String, dueAt time: Date) {
        let delay = time.timeIntervalSince(clock.now)
        let worker = workers.withLock { $0[kind] }
        if worker != nil, delay > 0 { return wakeSurvey(at: time) }
        if let worker, worker.hasFreeSlot { return worker.loop.wake() }
        if delay < Self.surveyInterval { hub.publish(Signal("due", on: Self.topic(kind))) }
    }

    /// Runs one worker for each kind that has its own slots, and one for all others, until the task is cancelled.
    func run(_ kinds: [JobKind], _ services: Services) async {
        var subscriptions: [Hub.Subscription] = []
        defer { withExtendedLifetime(subscriptions) {} }
        await withDiscardingTaskGroup { group in
            for kinds in Dictionary(grouping: kinds, by: { $0.ownSlots == nil ? "" : $0.name }).values {
                let worker = JobWorker(queue: services.jobs, kinds: kinds, scheduler: services.scheduler)
                for kind in kinds {
                    workers.withLock { $0[kind.name] = worker }
                    subscriptions.append(subscribe(worker, to: kind))
                }
                // A job's end can make it due again, or the next job of its conversation.
                group.addTask { await worker.run(services.nodeClocks) { self.survey.wake() } }
            }
            group.addTask { await self.keepStanding(kinds, services) }
            group.addTask { await self.survey.run { try await self.wakeDueWorkers(services.jobs) } }
        }
    }

    /// Returns this instance's kinds that have a due or running job, other than those that listen.
    func unfinishedKinds(in queue: JobQueue) async throws -> [String] {
        let workers = workers.withLock { $0 }
        return try await queue.unfinishedKinds().filter { workers[$0]?.kinds[$0]?.listens == false }
    }

    private static func topic(_ kind: String) -> String { "jobs/\(kind)" }

    /// After lost signals, the survey alone finds out which workers have jobs.
    private func subscribe(_ worker: JobWorker, to kind: JobKind) -> Hub.Subscription {
        hub.subscribe(to: Self.topic(kind.name)) { [survey] update in
            guard case .signal = update else { return }
            worker.loop.wake()
            survey.wake()
        }
    }

    private func wakeSurvey(at time: Date) {
        survey.wake(after: .seconds(min(Self.surveyInterval * 2, time.timeIntervalSince(clock.now)) + Self.slack))
    }

    private func wakeDueWorkers(_ queue: JobQueue) async throws {
        let workers = workers.withLock { $0 }
        for outlook in try await queue.outlook(seconds: Self.surveyInterval * 2) {
            guard let worker = workers[outlook.kind] else { continue }
            if outlook.isDue { worker.loop.hurry() }
            if let next = outlook.next { wakeSurvey(at: next) }
        }
    }

    /// A restored backup can lack a standing job, so scheduling it once is not enough.
    private func keepStanding(_ kinds: [JobKind], _ services: Services) async {
        let loop = services.scheduler.loop("standing jobs", every: Self.standingInterval)
        await loop.woken(by: Restores.signal.topic, on: hub).run {
            for kind in kinds where kind.isStanding {
                guard let interval = kind.interval else { continue }
                try await services.jobs.ensure(kind.name, dueBy: clock.now + interval)
            }
        }
    }
}
