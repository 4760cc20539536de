import AppCore
import TandemSDK
import Testing

struct ActivityTests {
    private static func changes(
        reset: Bool = false, _ queues: String..., removed: [String] = [], agents: [String] = []
    ) throws -> ActivityChanges {
        let text = """
            {"reset": \(reset), "queues": [\(queues.joined(separator: ","))], "removedQueues": \(removed),
             "agents": \(agents), "configurationVersion": 1, "next": "1.a", "asOf": "2026-03-02T09:00:00Z"}
            """
        return try TandemJSON.decode(from: Array(text.utf8))
    }

    private static func queue(_ name: String, waiting: Int = 0, members: [String]? = nil) -> String {
        """
        {"id": "\(name)", "name": "\(name)", "mediaTypes": [], "waiting": \(waiting),
         "members": \(members?.description ?? "null")}
        """
    }

    private static func agent(_ id: String, _ status: String, _ queues: String...) throws -> AgentActivity {
        let text = """
            {"id": "\(id)", "name": "", "division": "", "queues": \(queues), "presence": "available",
             "routingStatus": "\(status)", "inHand": [], "freeFor": []}
            """
        return try TandemJSON.decode(from: Array(text.utf8))
    }

    private var index = ActivityIndex()

    init() throws {
        index.apply(
            try Self.changes(
                reset: true, Self.queue("Sales", members: ["ann", "bob"]),
                Self.queue("billing", members: ["ann", "cy"])))
    }

    @Test mutating func aNewCountConcernsOnlyTheMembersOfItsQueue() throws {
        index.apply(try Self.changes(Self.queue("Sales", waiting: 2), Self.queue("billing")))

        #expect(index.queues(changedAfter: 1) == ["Sales", "billing"])
        #expect(index.agents(changedAfter: 1) == [])
        #expect(index.agents(withCountsChangedAfter: 1) == ["ann", "bob"])
        #expect(index.queues(of: "ann").map(\.waiting) == [0, 2])
    }

    @Test mutating func aReaderThatSkipsRevisionsLearnsWhoJoinedOrLeft() throws {
        index.apply(try Self.changes(Self.queue("Sales", members: ["ann", "dee"])))
        #expect(index.agents(changedAfter: 1) == ["bob", "dee"])
        index.apply(try Self.changes(removed: ["billing"], agents: ["eve"]))

        #expect(index.agents(changedAfter: 1) == ["ann", "bob", "cy", "dee", "eve"])
        #expect(index.agents(changedAfter: 2) == ["ann", "cy", "eve"])
        #expect(index.queues(of: "ann").map(\.id) == ["Sales"])
        #expect(index.queues(of: "bob") == [])
    }

    @Test mutating func aResetDropsWhatItDoesNotListAndConcernsAll() throws {
        index.apply(try Self.changes(reset: true, Self.queue("Sales", members: ["bob"])))

        #expect(index.agents(changedAfter: 1) == nil)
        #expect(index.queues(changedAfter: 1) == nil)
        #expect(index.agents(changedAfter: 2) == [])
        #expect(index.queues(of: "ann") == [])
    }

    @Test func staffingFollowsChangedAndDeletedAgents() throws {
        var reading = AgentReading(try [Self.agent("ann", "idle", "a", "b"), Self.agent("bob", "idle", "a")])
        reading.replace(
            ["ann", "bob", "cy"], with: try [Self.agent("ann", "offQueue", "a"), Self.agent("cy", "interacting", "b")])

        let staffing = ["a", "b", nil].map { reading.staffing(of: $0, for: SharedActivity.reader) }
        #expect(staffing[0].byStatus == ["available": 1])
        #expect(staffing[1].byStatus == ["interacting": 1])
        #expect(staffing.map(\.onQueue) == [0, 1, 1])
        #expect(staffing[2].total == 2)
    }
}
