import Primitives
import Routing
import Testing

@Suite struct LargeQueueTests {
    @Test func `the pieces of a long queue are its state when they were requested`() throws {
        var queue = QueueState(key: "backlog")
        func enqueue(_ numbers: ClosedRange<Int>) {
            for number in numbers {
                let routing = RoutingRequest(priority: Int32(number % 7))
                let entry = Enqueue(ticket: Ticket("w\(number)"), media: .workitem, routing: routing)
                let time = Instant.zero + .seconds(Int64(number))
                queue.apply(.enqueued(entry, waitingSince: time, sequence: UInt64(number)), at: time)
            }
        }
        enqueue(1...2_049)
        let (large, bytes) = (try #require(queue.largeState), queue.stateBytes)
        enqueue(2_050...2_060)
        let pieces = Array(large.pieces)
        #expect(pieces.count == 3 && Array(pieces.joined()) == bytes)

        var reader = ByteReader(bytes)
        let decoded = try QueueState(key: "backlog", decodingState: &reader)
        #expect(decoded.largeState?.sample() == large.sample())
        #expect(queue.largeState?.sample() != large.sample())
        #expect(decoded.tickets.census.waiting == 2_049)
        #expect(decoded.oldestWaitingSince(at: .distantFuture).milliseconds == 1_000)
    }
}
