import Primitives
import Routing
import Testing

/// What comes back from a backup.
@Suite struct RestoreTests {
    private struct NoCopy: Error {}

    /// What a new cluster has of a conversation.
    private func restored(
        _ media: MediaType, _ prepare: (inout Bench<ConversationState>) -> Void = { _ in }
    ) throws
        -> (before: ConversationState, after: Bench<ConversationState>, said: Said<ConversationState>)
    {
        var old = Bench<ConversationState>("c1")
        old.give(.create(NewConversation(queue: sales, media: media)))
        prepare(&old)
        guard case .copy(let state) = old.give(.copy).reply else { throw NoCopy() }
        var new = Bench<ConversationState>("c1")
        new.wait(.seconds(900))
        let said = new.give(.restore(state))
        #expect(said.reply == .done)
        return (old.state, new, said)
    }

    @Test func `who was on the line is not there any more`() throws {
        for media in [MediaType.voice, .chat] {
            let state = try restored(media).after.state
            #expect(state.endReason == .failed && !state.isOpen)
        }
    }

    @Test func `everything else waits again, at its age`() throws {
        for media in [MediaType.email, .message, .social, .workitem] {
            let (before, after, said) = try restored(media)
            #expect(after.state.isOpen && after.state.waitingSince == before.waitingSince)
            #expect(after.state.ticket == Ticket(before.id, 2))
            #expect(said.toQueues.map(\.key) == [sales.key])
        }
    }

    @Test func `what has ended stays as it was, and nobody is told`() throws {
        let (before, after, said) = try restored(.email) { old in
            old.give(.abandon)
            old.give(.withdrawn(Ticket("c1"), wasConnected: false, triedDirect: false, attempts: []))
        }
        #expect(after.state == before && before.endReason == .abandoned)
        #expect(said.toQueues.isEmpty && said.toCustomers.isEmpty)
    }

    @Test func `a consult that outlived the end is over, so that the conversation can be forgotten`() throws {
        var after = try restored(.voice) { old in
            old.connected()
            old.give(.consult(Transfer(to: .queue(QueueID("experts")), by: ann)))
            old.give(.end(by: ann))
            old.withdrawn(wasConnected: true)
        }.after
        #expect(after.state.endReason == .completed && after.give(.erase(nil)).events == [.erased, .erasureDated])
    }

    @Test func `a contact that was under way is over, and takes no time that nobody knows of`() throws {
        let (_, after, _) = try restored(.voice) { old in
            old.connected(owesCode: true)
        }
        let segment = try #require(after.state.segments.last)
        #expect(segment.state == .completed && segment.ended == segment.connected)
        #expect(after.state.endReason == .completed)
    }

    @Test func `nothing takes the place of what is there, and nonsense is nothing`() throws {
        var bench = try restored(.email).after
        guard case .copy(let state) = bench.give(.copy).reply else { throw NoCopy() }
        guard case .created(_, isNew: false) = bench.give(.restore(state)).reply else {
            Issue.record("it was there")
            return
        }
        var other = Bench<ConversationState>("c2")
        #expect(other.give(.restore(state + [0])).reply == .unknown)
        #expect(other.give(.restore([])).reply == .unknown)
    }

    @Test func `a customer comes back, and then its journey`() throws {
        var old = Bench<CustomerState>(Samples.zoe.key)
        old.give(.create(Samples.profile, Samples.contacts))
        old.give(.tell([], .began(ConversationID("c-9"), treatment: nil)))
        guard case .copy(let state) = old.give(.copy).reply else { throw NoCopy() }
        var new = Bench<CustomerState>(Samples.zoe.key)
        #expect(new.give(.restore(state + [0])).reply == .unknown)
        #expect(new.give(.putAside([Samples.journey[0].archived()])).reply == .unknown, "there is nobody yet")
        let said = new.give(.restore(state))
        #expect(said.reply == .done && said.toIdentifiers.count == Samples.contacts.count)
        #expect(new.state.profile == old.state.profile)
        #expect(new.state.history.open.isEmpty, "conversations tell of themselves")
        #expect(new.give(.putAside([Samples.journey[0].archived()])).reply == .done)
        #expect(new.give(.putAside([Archived(at: new.now, [1])])).reply == .unknown)
    }
}
