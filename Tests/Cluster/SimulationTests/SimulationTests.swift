import Dispatch
import Primitives
import Simulation
import Testing

/// Whole nodes under virtual time. Long runs are commands of their own: `tandem-lab simulate`, `planted`, `boundaries`.
/// Debug builds are some twenty times slower and play only a part of it.
@Suite struct SimulationTests {
    #if DEBUG
        private static let seeds: ClosedRange<UInt64> = 1...1
        private static let planted: [PlantedBug] = [.agentClock, .unseen]
        private static let boundaries = BoundarySweep.pairs(below: 1).filter { $0[0].action == $0[1].action }
    #else
        private static let seeds: ClosedRange<UInt64> = 1...3
        private static let planted: [PlantedBug] = [
            .agentClock, .unseen, .late, .forgetOutbox, .forgetfulFollower, .feedSkipsFiles,
        ]
        private static let boundaries = BoundarySweep.pairs(below: 1)
    #endif

    /// Half a minute of faults.
    private static var brief: SimulationRun.Settings {
        var settings = SimulationRun.Settings()
        settings.faults = .seconds(30)
        return settings
    }

    @Test func `a fault-free run of three nodes ends every conversation`() async {
        let report = await onThread { SimulationRun(seed: 1, settings: .init(isFaultFree: true)).run() }
        #expect(report.violation == nil, "\(report.trace.suffix(60).joined(separator: "\n"))")
        #expect(report.ended == ["completed": 40])
        #expect(report.accepted == 40)
    }

    @Test func `the promises hold under faults`() async {
        var stored: UInt64 = 0
        for seed in Self.seeds {
            let report = await onThread { SimulationRun(seed: seed, settings: Self.brief).run() }
            #expect(report.violation == nil, "seed \(seed): \(report.trace.suffix(60).joined(separator: "\n"))")
            #expect(report.faults.values.reduce(0, +) > 0, "seed \(seed) had no fault")
            stored += report.snapshots["stored"] ?? 0
        }
        #expect(stored > 0)
    }

    @Test func `the same seed gives the same trace, another seed another`() async {
        let hashes = await onThread { [7, 7, 8].map { SimulationRun(seed: $0, settings: Self.brief).run().traceHash } }
        #expect(hashes[0] == hashes[1])
        #expect(hashes[0] != hashes[2])
    }

    @Test func `the use cases keep their guarantees under faults, with the same trace each time`() async {
        let reports = await onThread {
            var settings = Self.brief
            settings.hasUseCases = true
            return [7, 7].map { SimulationRun(seed: $0, settings: settings).run() }
        }
        #expect(reports[0].violation == nil)
        #expect(reports[0].traceHash == reports[1].traceHash)
    }

    @Test(arguments: planted)
    func `a planted bug is caught`(_ bug: PlantedBug) async {
        let caught = await onThread {
            (1...UInt64(6)).contains { seed in
                SimulationRun(seed: seed, settings: .init(planted: bug)).run().violation != nil
            }
        }
        #expect(caught, "\(bug) was not caught by 6 seeds")
    }

    @Test func `something at each of the first message boundaries harms nothing`() async {
        for steps in Self.boundaries {
            let report = await onThread { BoundarySweep(steps).run() }
            #expect(report.violation == nil, "\(steps)")
            // After a crash another node leads, and fewer messages cross between nodes.
            #expect(report.boundaries > (steps.contains { $0.action == .crash } ? 0 : 2))
        }
    }
}

/// `tandem-lab` shrinks only what has failed, so that no build that passes would try it.
@Suite struct ShrinkingTests {
    #if !DEBUG
        @Test func `a failing seed is cut to a few faults, which repeat it`() async throws {
            let settings = SimulationRun.Settings(planted: .skipFsync)
            let found = try #require(
                await onThread {
                    (1...UInt64(20)).lazy.map { SimulationRun(seed: $0, settings: settings).run() }
                        .first { $0.violation != nil && $0.strikes.count >= 4 }
                })
            let (smaller, strikes) = await onThread {
                let shrunk = Shrinking(found, settings: settings)
                return (shrunk.report, shrunk.strikes)
            }
            // A sync that was left out shows only after a crash.
            #expect((1..<found.strikes.count).contains(strikes.count))
            let again = await onThread { [settings] in
                var settings = settings
                settings.strikes = strikes
                return SimulationRun(seed: found.seed, settings: settings).run()
            }
            #expect(again.violation != nil && again.traceHash == smaller.traceHash)
        }
    #endif
}

/// The last seconds of a run have checks of their own, beside those that go on all the time.
@Suite struct LastSecondsTests {
    @Test(arguments: [TimeSpan.seconds(15), .microseconds(1)])
    func `a violation shortly before the end is reported`(_ before: TimeSpan) async {
        let (sound, broken) = await onThread {
            let settings = SimulationRun.Settings(isFaultFree: true)
            let sound = SimulationRun(seed: 1, settings: settings).run()
            let run = SimulationRun(seed: 1, settings: settings)
            run.plant("promise 4: planted", after: sound.virtualTime - before)
            return (sound.violation, run.run().violation)
        }
        #expect(sound == nil)
        #expect(broken == "promise 4: planted")
    }
}

@Suite struct IdleAgentTests {
    @Test(arguments: [false, true])
    func `an idle agent with ten queues costs at most 40 bytes a second`(isUpgraded: Bool) async {
        let agents = 60
        let (empty, staffed) = await onThread {
            (
                IdleCentre(agents: 0, isUpgraded: isUpgraded).measureMinute(),
                IdleCentre(agents: agents, isUpgraded: isUpgraded).measureMinute()
            )
        }
        let bytes = (staffed.bytes - empty.bytes) / agents / 60
        #expect(bytes <= 40)
        let each = staffed.commands.filter { $0.key.hasPrefix("agent") || $0.key.hasPrefix("queue") }
            .mapValues { Double($0) / Double(agents) }
        #expect(each == ["agent command due": 1, "agent command here": 4, "queue command available": 10])
    }

    @Test(arguments: IdleCentre.Fault.allCases)
    func `a lost announcement is repeated long before the sweep`(_ fault: IdleCentre.Fault) async throws {
        let time = try #require(await onThread { IdleCentre(agents: 1).timeToOffer(after: fault) })
        #expect(time <= .seconds(4))
    }

    #if !DEBUG
        @Test func `an announcement that is lost unnoticed misses the deadline of I5`() async {
            let isCaught = await onThread {
                (1...UInt64(20)).contains { seed in
                    let settings = SimulationRun.Settings(planted: .loseAnnouncement)
                    return SimulationRun(seed: seed, settings: settings).run().violation?.hasPrefix("I5") == true
                }
            }
            #expect(isCaught)
        }
    #endif
}

/// Runs one long computation on a thread of its own: on the shared pool it would hold up every test beside it.
private func onThread<Result: Sendable>(_ work: @escaping @Sendable () -> Result) async -> Result {
    await withCheckedContinuation { continuation in
        queue.async { continuation.resume(returning: work()) }
    }
}

/// One after the other: decisions of all simulated queues report violations to one place.
private let queue = DispatchQueue(label: "simulation")
