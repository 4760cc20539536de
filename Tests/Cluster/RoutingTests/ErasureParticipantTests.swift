import Primitives
import Routing
import Testing

@Suite struct ErasureParticipantTests {
    private var list = Bench<ErasureState>("all")

    private mutating func awaited(_ number: UInt64) -> [String] {
        list.give(.find(number)).reply.participants.map(\.id)
    }

    @Test mutating func `a purged erasure waits until each participant has confirmed or is unregistered`() {
        for id in ["apps", "crm"] { list.give(.register(id, owner: id)) }
        list.give(.ask([Samples.zoe]))
        #expect(list.give(.confirm(1, participant: "apps", owner: "apps")).events.isEmpty, "too early")
        #expect(list.give(.note(1, .purging, openConversations: 0)).notices.isEmpty)
        #expect(list.give(.note(1, .done, openConversations: 0)).notices.map(\.name) == ["erasure.purged"])
        list.give(.register("late", owner: "late"))
        #expect(list.give(.register("apps", owner: "crm")).reply.participants.map(\.owner) == ["apps"])
        list.give(.confirm(1, participant: "apps", owner: "crm"))
        #expect(awaited(1) == ["apps", "crm"])

        list.give(.confirm(1, participant: "apps", owner: "apps"))
        #expect(awaited(1) == ["crm"])
        list.give(.unregister("crm"))
        let released = list.now
        #expect(awaited(1).isEmpty)
        #expect(list.give(.find(1)).reply.erasures.map(\.changed) == [released])
    }

    @Test mutating func `the number of participants is limited, and without any the state has its released encoding`() {
        let released = list.state.stateBytes
        let ids = (0..<ErasureParticipant.limit).map { "p\($0)" }
        for id in ids { list.give(.register(id, owner: "a")) }
        #expect(list.give(.register("more", owner: "a")).reply.participants.isEmpty)
        for id in ids { list.give(.unregister(id)) }
        #expect(list.state.stateBytes == released)
    }

    @Test mutating func `identifiers are retained until the last confirmation, and then need another purge`() throws {
        list.give(.ask([Samples.zoe]))
        let retain = ErasureCommand.retain(1, Samples.zoe, Samples.contacts)
        #expect(list.give(retain).events.isEmpty, "no participant needs them")
        for id in ["apps", "crm"] { list.give(.register(id, owner: id)) }
        for _ in 0..<2 { list.give(retain) }
        list.give(.note(1, .purging, openConversations: 0))
        let firstPurge = try #require(list.give(.pending).reply.erasures.first).step
        list.give(.note(1, .done, openConversations: 0))
        list.give(.confirm(1, participant: "apps", owner: "apps"))
        #expect(list.give(.retained([], after: "")).reply.retained.map(\.identifiers) == [Samples.contacts])
        #expect(list.give(.retained([], after: Samples.zoe.key)).reply.retained.isEmpty)
        var reader = ByteReader(list.state.stateBytes)
        #expect(try ErasureState(key: "all", decodingState: &reader) == list.state)

        list.give(.unregister("crm"))
        #expect(list.give(.retained([Samples.zoe], after: "")).reply.retained.isEmpty)
        list.give(.identifiersPurged(firstPurge))
        let waiting = try #require(list.give(.find(1)).reply.retained.first)
        #expect(waiting.identifiers.isEmpty)
        list.give(.identifiersPurged(try #require(waiting.released)))
        #expect(list.give(.find(1)).reply.retained.isEmpty)
    }

    @Test mutating func `retention waits only for the applications, until their protections are complete`() throws {
        list.give(.register("crm", owner: "a"))
        #expect(list.give(.pending).reply.awaitsProtections == false)
        list.give(.register("tandem-apps", owner: "a"))
        #expect(list.give(.pending).reply.awaitsProtections == true)
        list.give(.setProtectionsComplete(false, revision: nil))
        #expect(list.give(.setProtectionsComplete(true, revision: 0)).reply.protectionRevision == 1)
        #expect(list.give(.pending).reply.awaitsProtections == true)
        list.give(.setProtectionsComplete(true, revision: 1))
        #expect(list.give(.pending).reply.awaitsProtections == false)
        var reader = ByteReader(list.state.stateBytes)
        #expect(try ErasureState(key: "all", decodingState: &reader) == list.state)
    }

    @Test mutating func `an erasure keeps conversations unless a whole one is requested too`() throws {
        list.give(.askKeepingConversations([Samples.zoe]))
        #expect(list.give(.askKeepingConversations([Samples.zoe])).reply.erasures.map(\.number) == [1])
        #expect(list.give(.pending).reply.keepingConversations == [Samples.zoe])
        #expect(list.give(.ask([Samples.zoe])).reply.erasures.map(\.number) == [2])
        #expect(list.give(.pending).reply.keepingConversations.isEmpty)
        var reader = ByteReader(list.state.stateBytes)
        #expect(try ErasureState(key: "all", decodingState: &reader) == list.state)
    }

    @Test func `an unconfirmed erasure outlasts the limit on finished ones`() throws {
        var (state, soft) = (ErasureState(key: "all"), ErasureState.freshSoft())
        var context = DecisionContext(now: list.now, random: SeededRandom(seed: 1), shardCount: 1)
        state.apply(.registered("apps", owner: "a"), at: list.now)
        // Each erasure takes two numbers: its own, and that of its last stage.
        for number in stride(from: 1 as UInt64, through: 2_009, by: 2) {
            state.apply(.asked([Samples.zoe]), at: list.now)
            state.apply(.noted(number, .done, openConversations: 0), at: list.now)
            if number > 1 { state.apply(.confirmed(number, participant: "apps"), at: list.now) }
        }
        #expect([1, 3].map { state.decide(.find($0), soft: &soft, in: &context).reply.erasures.count } == [1, 0])
    }
}
