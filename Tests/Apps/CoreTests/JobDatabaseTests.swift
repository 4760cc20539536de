import AppCore
import AppsTestSupport
import Database
import Foundation
import Synchronization
import Testing

@Suite(.serialized, .timeLimit(.minutes(5))) struct JobDatabaseTests {
    private struct Failure: Error {}

    private let clock = AppClock()

    private func withQueue(_ body: (JobQueue, Database) async throws -> Void) async throws {
        try await withPostgres { database in
            try await Migrations.apply(
                [Migrations(feature: "jobs", [JobQueue.schema, JobQueue.tracing])], to: database)
            try await body(JobQueue(database: database, clock: clock) { _, _ in }, database)
        }
    }

    @Test func `a job that is scheduled with its cause does not deadlock with a transaction`() async throws {
        try await withQueue { queue, database in
            try await database.query("CREATE TABLE causes AS SELECT 0 AS count")
            let cause: SQL = "UPDATE causes SET count = count + 1"
            let now = clock.now
            let statement = try await database.transaction { transaction in
                try await transaction.query(cause)
                let statement = Task { try await queue.schedule("send", key: "a", at: now, with: cause) }
                try await database.waitForRow("SELECT FROM pg_locks WHERE NOT granted")
                try await queue.schedule("send", key: "a", at: now, in: transaction)
                return statement
            }
            try await statement.value
            #expect(try await database.query("SELECT FROM causes WHERE count = 2").count == 1)

            try await queue.schedule("send", key: "b", at: now, with: "DELETE FROM causes WHERE count = 0")
            #expect(try await queue.claim(kinds: ["send"], limit: 100).map(\.key).sorted() == ["a", "b"])
        }
    }

    @Test func `jobs are announced once for each kind, and only after their commit`() async throws {
        try await withQueue { _, database in
            let announced = Mutex<[String]>([])
            let queue = JobQueue(database: database, clock: clock) { kind, _ in announced.withLock { $0.append(kind) } }
            try? await database.transaction { transaction in
                try await queue.schedule("undone", key: "a", at: clock.now, in: transaction)
                throw Failure()
            }
            try await database.enclosingTransaction { transaction in
                try await queue.schedule("send", keys: ["a", "b"], at: clock.now, in: transaction)
                try await queue.schedule("send", key: "c", at: clock.now)
                #expect(announced.withLock { $0 } == [])
            }
            try await queue.schedule("alone", key: "a", at: clock.now)
            #expect(announced.withLock { $0 } == ["send", "alone"])
        }
    }

    @Test func `a recurring job runs again after its interval, also if it keeps failing`() {
        let (kind, now) = (JobKind("a", every: 30) { _ in .recur }, Date(timeIntervalSince1970: 0))
        #expect(kind.nextRun(after: .recur, endedAt: now) == now + 30)
        #expect(kind.nextRun(after: .done, endedAt: now) == nil)
        let pauses = [1, 5_000].map { kind.afterFailure(attempt: $0, now: now, jitter: 0) }
        #expect(pauses == [2, 30].map { .retry(at: now + $0) })
    }

    @Test func `jobs are claimed once, when due, and in order within a conversation`() async throws {
        try await withQueue { queue, _ in
            func claim() async throws -> [Job] { try await queue.claim(kinds: ["send"], limit: 100) }
            for key in ["first", "second"] {
                try await queue.schedule("send", key: key, at: clock.now, conversation: "c")
            }
            try await queue.schedule("send", key: "timer", at: clock.now + 9_000)
            try await queue.schedule("send", key: "timer", at: clock.now + 5_000)
            try await queue.schedule("other", key: "not ours", at: clock.now)
            async let (one, other) = (claim(), claim())
            let stale = try await one + other
            #expect(stale.map(\.key) == ["first"])

            // The lease lapses, and its former holder can no longer finish the job.
            clock.move(toOffset: JobQueue.lease + 1)
            let again = try #require(try await claim().first)
            #expect(again.key == "first" && again.attempt == 2)
            try await queue.finish(stale[0])
            #expect(try await claim().isEmpty)
            try await queue.finish(again)
            let second = try #require(try await claim().first)
            #expect(second.key == "second")
            try await queue.finish(second)

            // A timer that is scheduled again while it runs is not lost.
            clock.move(toOffset: 5_001)
            let timer = try #require(try await claim().first)
            try await queue.schedule("send", key: "timer", at: clock.now)
            try await queue.finish(timer)
            try await queue.finish(try #require(try await claim().first), next: clock.now + 1_000)
            #expect(try await claim().isEmpty)
            clock.move(toOffset: 6_500)
            #expect(try await claim().map(\.key) == ["timer"])
        }
    }

    @Test func `a failing job is retried and then dead, and an interrupted at-most-once job is never repeated`()
        async throws
    {
        try await withQueue { queue, _ in
            let runs = Mutex<[String]>([])
            @Sendable func fail(_ job: Job) throws -> JobKind.Outcome {
                runs.withLock { $0.append("\(job.kind) \(job.attempt)") }
                throw Failure()
            }
            let kinds = [
                JobKind("webhook", .atLeastOnce(attempts: 3), run: fail), JobKind("dial", .atMostOnce, run: fail),
            ]
            let worker = JobWorker(queue: queue, kinds: kinds, scheduler: .silent())
            try await queue.schedule("dial", key: "a", at: clock.now)
            #expect(try await queue.claim(kinds: ["dial"], limit: 1).count == 1)
            try await queue.schedule("webhook", key: "b", at: clock.now)
            for round in 1...5 {
                clock.move(toOffset: Double(round) * 100)
                for job in try await queue.claim(kinds: ["webhook", "dial"], limit: 10) { await worker.perform(job) }
            }
            #expect(runs.withLock { $0 } == ["webhook 1", "webhook 2", "webhook 3"])
            #expect(try await queue.counts() == ["pending": 0, "dead": 1, "unknown": 1])
        }
    }

    @Test func `a long job renews its lease, and stops once another worker has taken it over`() async throws {
        try await withQueue { queue, database in
            let (starts, start) = AsyncStream.makeStream(of: Void.self)
            let kind = JobKind("export", .atLeastOnce(attempts: 3), ownSlots: 1, timeLimit: 900) { _ in
                start.finish()
                try await Task.sleep(for: .seconds(800))
                return .done
            }
            let worker = JobWorker(queue: queue, kinds: [kind], scheduler: .silent())
            try await queue.schedule("export", key: "a", at: clock.now)
            let job = try #require(try await queue.claim(kinds: ["export"], limit: 1).first)
            async let run: Void = worker.perform(job)
            for await _ in starts {}
            clock.move(toOffset: 50)
            try await database.waitForRow("SELECT FROM jobs WHERE lease_until > \(clock.now + 30)")

            // One transaction, so that no renewal comes between the lapse and the claim.
            let taken = try await database.enclosingTransaction { transaction in
                try await transaction.query("SELECT FROM jobs FOR UPDATE")
                clock.move(toOffset: 50 + JobQueue.lease + 1)
                #expect(try await queue.claim(kinds: ["export"], limit: 1, running: [job.id]).isEmpty)
                return try await queue.claim(kinds: ["export"], limit: 1)
            }
            await run
            try await queue.finish(#require(taken.first))
            #expect(try await queue.counts()["pending"] == 0)
        }
    }

    @Test func `the back-off doubles up to an hour`() {
        let (kind, now) = (JobKind("a", .atLeastOnce(attempts: 50)) { _ in .done }, Date(timeIntervalSince1970: 0))
        let pauses = [1, 2, 3, 40].map { kind.afterFailure(attempt: $0, now: now, jitter: 0) }
        #expect(pauses == [2, 4, 8, 3_600].map { .retry(at: now + $0) })
        #expect(kind.afterFailure(attempt: 3, now: now, jitter: 1) == .retry(at: now + 10))
    }
}
