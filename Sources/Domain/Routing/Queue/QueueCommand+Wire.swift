public import Primitives

extension QueueCommand {
    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .enqueue(let entry):
            writer.write(UInt8(1))
            writer.write(entry)
        case .withdraw(let ticket, let kind):
            writer.write(UInt8(2))
            writer.write(ticket)
            writer.write(kind)
        case .ringing(let ticket, let attempt, let agent): write(3, ticket, attempt, agent, into: &writer)
        case .refused(let ticket, let attempt, let snapshot):
            writer.write(UInt8(4))
            writer.write(ticket)
            writer.write(attempt)
            writer.write(snapshot)
        case .award(let ticket, let reservation, let media, let snapshot, let beaten):
            writer.write(UInt8(5))
            writer.write(ticket)
            writer.write(reservation)
            writer.write(media)
            writer.write(snapshot)
            writer.write(beaten)
        case .release(let ticket, let attempt, let agent): write(6, ticket, attempt, agent, into: &writer)
        case .decline(let ticket, let attempt, let agent, let why):
            write(7, ticket, attempt, agent, into: &writer)
            writer.write(why)
        case .available(let snapshot, let awards, let queues):
            writer.write(UInt8(queues.isEmpty ? 8 : 30))
            writer.write(snapshot)
            writer.write(UInt8(clamping: awards))
            if !queues.isEmpty { writer.write(queues) }
        case .spokenFor(let agent, let media, let sequence):
            writer.write(UInt8(31))
            writer.write(agent)
            writer.write(media)
            writer.write(sequence)
        case .status(let ticket, let attempt, let agent): write(9, ticket, attempt, agent, into: &writer)
        case .acceptOffer(let offer, let agent):
            writer.write(UInt8(10))
            writer.write(offer)
            writer.write(agent)
        case .declineOffer(let offer, let agent):
            writer.write(UInt8(11))
            writer.write(offer)
            writer.write(agent)
        case .waiting(let limit):
            writer.write(UInt8(12))
            writer.write(limit)
        case .ticket(let ticket):
            writer.write(UInt8(13))
            writer.write(ticket)
        case .configure(let settings):
            writer.write(UInt8(14))
            writer.write(settings)
        case .due: writer.write(UInt8(15))
        case .recovered(let shard):
            writer.write(UInt8(16))
            writer.write(shard.number)
        case .change(let ticket, let routing, let callsBack):
            writer.write(UInt8(17))
            writer.write(ticket)
            writer.write(routing)
            writer.write(callsBack)
        case .failed(let ticket, let attempt, let retryAt):
            writer.write(UInt8(18))
            writer.write(ticket)
            writer.write(attempt)
            writer.write(retryAt)
        case .worked(let work, let ticket, let agent):
            writer.write(UInt8(19))
            writer.write(work)
            writer.write(ticket)
            writer.write(agent)
        case .measure(let queue):
            writer.write(UInt8(20))
            writer.write(queue)
        case .measured(let queue, let metrics):
            writer.write(UInt8(21))
            writer.write(queue)
            writer.write(metrics)
        case .expectedWait(let media, let skills):
            writer.write(UInt8(22))
            writer.write(media)
            writer.write(skills)
        case .figures: writer.write(UInt8(23))
        case .claim(let number, let conversation):
            writer.write(UInt8(24))
            writer.write(number)
            writer.write(conversation)
        case .openTickets: writer.write(UInt8(25))
        case .whyWaiting(let ticket):
            writer.write(UInt8(26))
            writer.write(ticket)
        case .coded(let work, let before):
            writer.write(UInt8(27))
            writer.write(work)
            writer.write(before)
        case .assign(let ticket, let agent, let approach):
            writer.write(UInt8(28))
            writer.write(ticket)
            writer.write(agent)
            writer.write(approach)
        case .interactions(let conversation, let limit):
            writer.write(UInt8(29))
            writer.write(conversation)
            writer.write(limit)
        }
    }

    private func write(
        _ tag: UInt8, _ ticket: Ticket, _ attempt: UInt32, _ agent: AgentID, into writer: inout ByteWriter
    ) {
        writer.write(tag)
        writer.write(ticket)
        writer.write(attempt)
        writer.write(agent)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 1: self = .enqueue(try reader.read())
        case 2: self = .withdraw(try reader.read(), try reader.read())
        case 3: self = .ringing(try reader.read(), attempt: try reader.read(UInt32.self), try reader.read())
        case 4: self = .refused(try reader.read(), attempt: try reader.read(UInt32.self), try reader.read())
        case 5:
            self = .award(
                try reader.read(), reservation: try reader.read(UInt64.self), media: try reader.read(),
                try reader.read(), beaten: try reader.readList(limit: Receipt.othersListed))
        case 6: self = .release(try reader.read(), attempt: try reader.read(UInt32.self), try reader.read())
        case 7:
            self = .decline(
                try reader.read(), attempt: try reader.read(UInt32.self), try reader.read(), why: try reader.read())
        case 8: self = .available(try reader.read(), awards: Int(try reader.read(UInt8.self)))
        case 9: self = .status(try reader.read(), attempt: try reader.read(UInt32.self), try reader.read())
        case 10: self = .acceptOffer(try reader.read(), try reader.read())
        case 11: self = .declineOffer(try reader.read(), try reader.read())
        case 12: self = .waiting(limit: try reader.read(UInt32.self))
        case 13: self = .ticket(try reader.read())
        case 14: self = .configure(try reader.read())
        case 15: self = .due
        case 16: self = .recovered(ShardID(try reader.read(UInt32.self)))
        case 17: self = .change(try reader.read(), try reader.read(), callsBack: try reader.readOptional())
        case 18:
            self = .failed(
                try reader.read(), attempt: try reader.read(UInt32.self), retryAt: try reader.readOptional())
        case 19: self = .worked(try reader.read(), try reader.read(), try reader.read())
        case 20: self = .measure(for: try reader.read())
        case 21: self = .measured(try reader.read(), try reader.read())
        case 22: self = .expectedWait(try reader.read(), try reader.readList(limit: RoutingRequest.skillLimit))
        case 23: self = .figures
        case 24: self = .claim(number: try reader.readString(), try reader.read())
        case 25: self = .openTickets
        case 26: self = .whyWaiting(try reader.read())
        case 27: self = .coded(try reader.read(), insteadOf: try reader.readOptional())
        case 28: self = .assign(try reader.read(), to: try reader.read(), try reader.read())
        case 29: self = .interactions(after: try reader.readOptional(), limit: try reader.read(UInt32.self))
        case 30:
            self = .available(
                try reader.read(), awards: Int(try reader.read(UInt8.self)),
                queues: try reader.readList(limit: SharedAgents.queueLimit))
        case 31: self = .spokenFor(try reader.read(), try reader.read(), sequence: try reader.readInstant())
        case let tag: throw .unknownTag("queue command", Int(tag))
        }
    }
}

extension QueueReply {
    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .done: writer.write(UInt8(0))
        case .accepted(let ticket):
            writer.write(UInt8(1))
            writer.write(ticket)
        case .gone: writer.write(UInt8(2))
        case .waiting(let total, let tickets):
            writer.write(UInt8(3))
            writer.write(total)
            writer.write(tickets)
        case .ticket(let view):
            writer.write(UInt8(4))
            writer.write(view)
        case .wait(let wait, let told):
            writer.write(UInt8(5))
            writer.write(wait)
            writer.write(told)
        case .figures(let figures, let waiting):
            writer.write(UInt8(6))
            writer.write(figures)
            writer.write(waiting)
        case .taken(let conversation):
            writer.write(UInt8(7))
            writer.write(conversation)
        case .openTickets(let count):
            writer.write(UInt8(8))
            writer.write(count)
        case .reason(let reason):
            writer.write(UInt8(9))
            writer.write(reason)
        case .interactions(let tickets, let next):
            writer.write(UInt8(10))
            writer.write(tickets)
            writer.write(next)
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 0: self = .done
        case 1: self = .accepted(try reader.read())
        case 2: self = .gone
        case 3: self = .waiting(total: try reader.read(UInt32.self), try reader.readList(limit: 1_000))
        case 4: self = .ticket(try reader.readOptional())
        case 5: self = .wait(try reader.readOptional(), try reader.readOptional())
        case 6: self = .figures(try reader.read(), waiting: try reader.read(UInt32.self))
        case 7: self = .taken(try reader.read())
        case 8: self = .openTickets(try reader.read(UInt32.self))
        case 9: self = .reason(try reader.readOptional())
        case 10: self = .interactions(try reader.readList(limit: 1_000), next: try reader.readOptional())
        case let tag: throw .unknownTag("queue reply", Int(tag))
        }
    }
}
