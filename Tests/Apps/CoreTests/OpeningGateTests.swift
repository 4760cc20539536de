import TandemSDK
import Testing

struct OpeningGateTests {
    private let gate = OpeningGate(limit: 1)

    private func waiter() async -> Task<Bool, Never> {
        let before = gate.waiting
        let task = Task { await gate.enter(within: .seconds(3_600)) }
        while gate.waiting == before { await Task.yield() }
        return task
    }

    @Test func aPlacePassesToTheOldestCallerThatStillWaits() async {
        #expect(await gate.enter(within: .zero))
        let cancelled = await waiter()
        let first = await waiter()
        let second = await waiter()
        cancelled.cancel()
        #expect(await !cancelled.value)

        gate.leave()
        #expect(await first.value)
        #expect(gate.waiting == 1)
        gate.leave()
        #expect(await second.value)
    }

    @Test func aCallerThatTimesOutTakesNoPlace() async {
        #expect(await gate.enter(within: .zero))
        #expect(await !gate.enter(within: .zero))
        gate.leave()
        #expect(await gate.enter(within: .zero))
        #expect(await !gate.enter(within: .zero))
    }
}
