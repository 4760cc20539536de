import Foundation
import Planning
import Primitives
import Testing

@Suite struct StaffingTests {
    /// Simulates a queue that serves in the order of arrival.
    private func simulated(
        rate: Double, handle: Double, patience: Double?, servers: Int
    ) -> (level: Double, abandons: Double) {
        var random = SeededRandom(seed: 7)
        func exponential(_ mean: Double) -> Double { -mean * log(1 - Double.random(in: 0..<1, using: &random)) }
        var (free, time, inTime, abandons) = ([Double](repeating: 0, count: servers), 0.0, 0.0, 0.0)
        let count = 60_000
        for _ in 0..<count {
            time += exponential(1 / rate)
            let first = free.firstIndex(of: free.min() ?? 0) ?? 0
            let wait = max(0, free[first] - time)
            guard wait <= patience.map(exponential) ?? .infinity else {
                abandons += 1
                continue
            }
            free[first] = time + wait + exponential(handle)
            if wait <= 20 { inTime += 1 }
        }
        return (inTime / Double(count), abandons / Double(count))
    }

    @Test(arguments: [(nil, 6), (60, 5), (200, 3)] as [(Double?, Int)])
    func theFormulasAgreeWithASimulation(patience: Double?, servers: Int) {
        let service = QueueModel(perSecond: 0.04, handleSeconds: 100, patienceSeconds: patience).service(
            servers: Double(servers), within: 20)
        let seen = simulated(rate: 0.04, handle: 100, patience: patience, servers: servers)
        #expect(abs(service.level - seen.level) < 0.02 && abs(service.abandonRate - seen.abandons) < 0.01)
    }

    @Test func theCapConcurrencyAndShrinkageChangeTheNeed() {
        // Ten erlangs need 14 agents for 80 % in 20 s.
        var workload = Workload(offered: [50, 0], handleSeconds: [180, 180])
        #expect(workload.need == [14, 0])
        workload.maximumOccupancy = 0.5
        #expect(workload.need == [20, 0])
        workload.concurrency = 2
        #expect(workload.need == [10, 0])
        workload.shrinkage = 0.2
        #expect(workload.need == [13, 0])
    }

    @Test func workThatArrivesAtNightIsSpreadOverTheOpenHours() {
        var workload = Workload(
            offered: (0..<192).map { $0 == 4 ? 64 : 0 }, handleSeconds: Array(repeating: 900, count: 192))
        (workload.isOpen, workload.targetSeconds) = ((0..<192).map { (32..<64).contains($0 % 96) }, 86_400)
        #expect(workload.need == (0..<192).map { (32..<64).contains($0) ? 2 : 0 })
    }

    @Test(arguments: [(0.5, true), (0.97, false)])
    func aReplayMovesTheNeedTowardsTheGoal(level: Double, rises: Bool) {
        let workload = Workload(offered: Array(repeating: 50, count: 8), handleSeconds: Array(repeating: 180, count: 8))
        let corrections = workload.corrections(
            from: [], staffed: workload.need, counted: workload.offered, inTime: workload.offered.map { $0 * level },
            margin: 0)
        #expect(zip(workload.need(corrections: corrections), workload.need).allSatisfy { rises ? $0 > $1 : $0 < $1 })
    }

    @Test func anAgentWithTwoSkillsMovesToMakeRoom() {
        var coverage = Coverage(need: [[1], [1]], teams: [[0, 1], [0], [1]])
        coverage.change(0, at: 0, adds: true)
        coverage.change(1, at: 0, adds: true)
        #expect(coverage.staffed == [[1], [1]])
        coverage.change(0, at: 0, adds: false)
        #expect(coverage.staffed == [[1], [0]])
    }
}
