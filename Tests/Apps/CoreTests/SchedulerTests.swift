import AppCore
import AppsTestSupport
import Testing

struct LoopTimingTests {
    private var timing = LoopTiming(interval: .seconds(60), spacing: .seconds(2))

    @Test(arguments: [
        (500, 1_000, 1_500), (500, 1_240, 1_500), (500, 1_260, 2_000), (2_000, 4_100, 6_000), (10_000, 3_700, 14_000),
    ])
    func `a periodic round begins on the nearest shared tick`(interval: Int, end: Int, next: Int) {
        var timing = LoopTiming(interval: .milliseconds(interval), spacing: .zero)
        timing.end(now: .milliseconds(end))
        #expect(timing.due == .milliseconds(next))
    }

    @Test mutating func `a wake-up keeps the spacing, and hurrying does not`() {
        timing.end(now: .seconds(10))
        timing.wake(at: .seconds(30))
        #expect(timing.due == .seconds(30))
        timing.wake(at: .seconds(10))
        #expect(timing.due == .seconds(12))
        timing.hurry(at: .seconds(11))
        #expect(timing.due == .seconds(11))
        let isHurried = timing.begin(now: .seconds(11))
        timing.end(now: .seconds(11))
        #expect(isHurried && timing.due == .seconds(71))
    }

    @Test mutating func `a wake-up during a round causes another`() {
        let isHurried = timing.begin(now: .zero)
        timing.wake(at: .seconds(1))
        timing.end(now: .seconds(5))
        #expect(!isHurried && timing.due == .seconds(7))
    }

    @Test mutating func `another interval and spacing apply once`() {
        (timing.nextInterval, timing.nextSpacing) = (.seconds(1), .zero)
        timing.end(now: .zero)
        #expect(timing.due == .seconds(1))
        timing.end(now: .seconds(1))
        timing.wake(at: .seconds(1))
        #expect(timing.due == .seconds(3))
    }
}

@Suite(.timeLimit(.minutes(5))) struct SchedulerTests {
    private struct Failure: Error {}

    private static let never = Duration.seconds(86_400)

    private let scheduler = Scheduler.silent()

    @Test func `a loop continues after a failure and beside one that hangs, until it is cancelled`() async {
        let hanging = scheduler.loop("hanging", every: .milliseconds(1))
        let failing = scheduler.loop("failing", every: .milliseconds(1))
        let (rounds, round) = AsyncStream.makeStream(of: Void.self)
        await withDiscardingTaskGroup { group in
            group.addTask { await hanging.run { try await Task.sleep(for: Self.never) } }
            group.addTask {
                await failing.run {
                    round.yield()
                    throw Failure()
                }
            }
            let count = await rounds.prefix(3).reduce(0) { count, _ in count + 1 }
            #expect(count == 3)
            group.cancelAll()
        }
    }

    @Test func `a delayed wake-up brings the timer forward`() async {
        let idle = scheduler.loop("idle", every: Self.never, waitsFirst: true)
        async let _: Bool = idle.next()
        let loop = scheduler.loop("woken", every: Self.never, waitsFirst: true)
        loop.wake(after: .milliseconds(20))
        #expect(await loop.next())
        #expect(!loop.isHurried)
    }

    @Test func `a jump of the clock hurries only its followers, and their rounds are reported until they end`() async {
        let follower = scheduler.loop("follower", every: Self.never, spacing: Self.never, followsClock: true)
        let other = scheduler.loop("other", every: Self.never)
        _ = await follower.next()
        _ = await other.next()
        let unfinished = scheduler.hurryClockFollowers()
        #expect(await follower.next())
        #expect(follower.isHurried && unfinished() == ["follower"])
        follower.hurry()
        _ = await follower.next()
        #expect(unfinished() == [])
    }
}
