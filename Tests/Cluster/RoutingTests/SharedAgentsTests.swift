import Primitives
import Routing
import Testing

/// Queues that share agents keep out of each other's way (docs/decisions/0034-spoken-for.md).
@Suite struct SharedAgentsTests {
    private let help = QueueID("help")
    private var queue = Bench.queue("ann", "ben")

    /// - Returns: the sequence of its word.
    @discardableResult
    private mutating func free(_ agent: String, idle: Int64, chats: Int = 1) -> Instant {
        let word = queue.snapshot(agent, free: [.chat: chats], idle: idle)
        queue.give(.available(word, awards: 0, queues: [sales, help]))
        queue.wait(ProtocolTiming.bidWindow)
        return word.sequence
    }

    @Test func `an agent with room tells each of several queues of all, and one queue of none`() {
        func told(_ queues: [QueueID], onQueue: Bool = true) -> [[QueueID]] {
            var agent = Bench.agent(onQueue: onQueue, queues: queues)
            return agent.give(.announce(sales)).softToQueues.compactMap {
                if case .available(_, _, let all) = $0.command { all } else { nil }
            }
        }
        #expect(told([help, sales]) == [[help, sales]])
        #expect(told([sales]) == [[]])
        #expect(told([help, sales], onQueue: false) == [[]])
    }

    @Test mutating func `a push that fills an agent is told to its other queues`() {
        let sequence = free("ann", idle: 1)
        #expect(queue.enqueue("c1").softToQueues == [To("help", .spokenFor(ann, .chat, sequence: sequence))])
    }

    @Test mutating func `a push that leaves room is told to nobody`() {
        free("ann", idle: 1, chats: 2)
        let said = queue.enqueue("c1")
        #expect(said.offered(to: "ann") != nil && said.softToQueues.isEmpty)
    }

    @Test mutating func `who is spoken for comes last, and is in no receipt as passed`() throws {
        let sequence = free("ann", idle: 1)
        free("ben", idle: 2)
        #expect(queue.give(.spokenFor(ann, .chat, sequence: sequence)).saysNothing)
        #expect(queue.enqueue("c1").offered(to: "ben") != nil)
        #expect(queue.ticket("c1")?.receipt?.value.candidates.map(\.agent) == [ben])
        #expect(queue.ticket("c1")?.receipt?.value.crew?.free == 1)
        #expect(queue.enqueue("c2").offered(to: "ann") != nil, "nothing waits because of that")
        #expect(try queue.audited().flaws.isEmpty)
    }

    @Test(arguments: [(MediaType.email, "ann"), (.voice, "ben")])
    mutating func `another medium keeps work away only where it rings alone`(media: MediaType, chosen: String) {
        let sequence = free("ann", idle: 1)
        free("ben", idle: 2)
        queue.give(.spokenFor(ann, media, sequence: sequence))
        #expect(queue.enqueue("c1").offered(to: chosen) != nil)
    }

    @Test mutating func `of several who are spoken for the best is taken`() {
        let sequences = [ben: free("ben", idle: 2), ann: free("ann", idle: 1)]
        for (agent, sequence) in sequences { queue.give(.spokenFor(agent, .chat, sequence: sequence)) }
        #expect(queue.enqueue("c1").offered(to: "ann") != nil)
        #expect(queue.ticket("c1")?.receipt?.value.candidates.map(\.agent) == [ann, ben])
    }

    @Test(arguments: [true, false]) mutating func `a later word of the agent counts more`(isToldFirst: Bool) {
        let sequence = free("ann", idle: 1)
        free("ben", idle: 2)
        if isToldFirst { queue.give(.spokenFor(ann, .chat, sequence: sequence)) }
        free("ann", idle: 1)
        if !isToldFirst { queue.give(.spokenFor(ann, .chat, sequence: sequence)) }
        #expect(queue.enqueue("c1").offered(to: "ann") != nil)
    }

    @Test mutating func `a queue's word holds against the agent's that it has overtaken`() {
        free("ann", idle: 1)
        free("ben", idle: 2)
        let word = queue.snapshot("ann", idle: 1)
        queue.give(.spokenFor(ann, .chat, sequence: word.sequence))
        queue.give(.available(word, awards: 0))
        #expect(queue.enqueue("c1").offered(to: "ben") != nil)
    }
}
