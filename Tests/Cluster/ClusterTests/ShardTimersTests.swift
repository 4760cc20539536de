import Cluster
import Primitives
import Testing

@Suite struct ShardTimersTests {
    @Test func `a backlog of paced timers fires in order, a slice in each period, and delays no other timer`() {
        var timers = ShardTimers(shard: ShardID(1), of: 4)
        let (start, alert) = (Instant.zero + .seconds(32), EntityID(.queue, "q"))
        let items = (10..<60).map { EntityID(.conversation, "\($0)") }
        for item in items { timers.set(item, due: start, isPaced: true) }
        timers.set(alert, due: start + .milliseconds(20), isPaced: false)
        var (fired, slices) = ([EntityID](), [String]())
        while let now = timers.next, slices.count < 10 {
            let elapsed = (now - start).milliseconds
            let slice = timers.fire(at: now, isBusy: elapsed == 40)
            for entity in slice { timers.set(entity, due: nil, isPaced: entity != alert) }
            fired += slice.filter { $0 != alert }
            slices.append("\(slice.count) at \(elapsed)")
        }
        #expect(fired == items)
        #expect(slices == ["16 at 0", "16 at 8", "1 at 20", "0 at 40", "16 at 72", "2 at 104"])
    }
}
