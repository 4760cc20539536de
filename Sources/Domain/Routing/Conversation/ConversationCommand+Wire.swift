public import Primitives

extension ConversationCommand {
    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .connected(let ticket, let connection, let attempts):
            writer.write(UInt8(1))
            writer.write(ticket)
            writer.write(connection)
            writer.write(attempts)
        case .withdrawn(let ticket, let wasConnected, let triedDirect, let attempts):
            writer.write(UInt8(2))
            writer.write(ticket)
            writer.write(wasConnected)
            writer.write(triedDirect)
            writer.write(attempts)
        case .tooLate(let ticket):
            writer.write(UInt8(3))
            writer.write(ticket)
        case .codeAwaited(let ticket, let agent):
            writer.write(UInt8(39))
            writer.write(ticket)
            writer.write(agent)
        case .wrapUpTimedOut(let ticket, let attempt, let code):
            writer.write(UInt8(4))
            writer.write(ticket)
            writer.write(attempt)
            writer.write(code)
        case .create(let work):
            writer.write(UInt8(5))
            writer.write(work)
        case .end(let agent):
            writer.write(UInt8(6))
            writer.write(agent)
        case .abandon: writer.write(UInt8(7))
        case .wrapUp(let segment, let code, let notes, let agent):
            writer.write(UInt8(8))
            writer.write(segment)
            writer.write(code)
            writer.write(notes)
            writer.write(agent)
        case .view: writer.write(UInt8(9))
        case .due: writer.write(UInt8(10))
        case .recovered(let shard):
            writer.write(UInt8(11))
            writer.write(shard.number)
        case .change(let change):
            writer.write(UInt8(12))
            writer.write(change)
        case .claimKey: writer.write(UInt8(13))
        case .identify(let customer):
            writer.write(UInt8(28))
            writer.write(customer)
        case .leaveQueue(let ticket, let way):
            writer.write(UInt8(14))
            writer.write(ticket)
            writer.write(way)
        case .transfer(let transfer):
            writer.write(UInt8(15))
            writer.write(transfer)
        case .handle(let change, let agent):
            writer.write(UInt8(16))
            writer.write(change)
            writer.write(agent)
        case .agentLost(let ticket, let attempt, let then):
            writer.write(UInt8(17))
            writer.write(ticket)
            writer.write(attempt)
            writer.write(then)
        case .consult(let transfer):
            writer.write(UInt8(18))
            writer.write(transfer)
        case .changeConsult(let change, let agent):
            writer.write(UInt8(19))
            writer.write(change)
            writer.write(agent)
        case .connectFailed(let agent):
            writer.write(UInt8(20))
            writer.write(agent)
        case .callBack(let callback, let boost):
            writer.write(UInt8(21))
            writer.write(callback)
            writer.write(boost)
        case .dialled(let outcome, let rules, let agent):
            writer.write(UInt8(22))
            writer.write(outcome)
            writer.write(rules)
            writer.write(agent)
        case .finish(let reason, let agent):
            writer.write(UInt8(23))
            writer.write(reason)
            writer.write(agent)
        case .join(let participation, let agent):
            writer.write(UInt8(24))
            writer.write(participation)
            writer.write(agent)
        case .leave(let segment, let agent):
            writer.write(UInt8(25))
            writer.write(segment)
            writer.write(agent)
        case .locate: writer.write(UInt8(26))
        case .requestWrapUp(let segment, let agent):
            writer.write(UInt8(27))
            writer.write(segment)
            writer.write(agent)
        case .erase(let customer):
            writer.write(UInt8(29))
            writer.write(customer)
        case .follow(let work, let window):
            writer.write(UInt8(30))
            writer.write(work)
            writer.write(window.microseconds)
        case .add(let id, let media, let queue, let over, let agent):
            writer.write(UInt8(33))
            writer.write(id)
            writer.write(media)
            writer.write(queue)
            writer.write(over)
            writer.write(agent)
        case .giveReason(let reason):
            writer.write(UInt8(35))
            writer.write(reason)
        case .transferOut(let number, let agent):
            writer.write(UInt8(36))
            writer.write(number)
            writer.write(agent)
        case .refer(let id):
            writer.write(UInt8(34))
            writer.write(id)
        case .post(let content):
            writer.write(UInt8(37))
            writer.write(content)
        case .putAside(let items):
            writer.write(UInt8(38))
            writer.write(items)
        case .copy: writer.write(UInt8(31))
        case .restore(let state):
            writer.write(UInt8(32))
            writer.write(bytes: state)
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 1:
            self = .connected(try reader.read(), try reader.read(), attempts: try reader.readList(limit: 1_000))
        case 2:
            self = .withdrawn(
                try reader.read(), wasConnected: try reader.readFlag(), triedDirect: try reader.readFlag(),
                attempts: try reader.readList(limit: 1_000))
        case 3: self = .tooLate(try reader.read())
        case 4:
            self = .wrapUpTimedOut(
                try reader.read(), attempt: try reader.read(UInt32.self), code: try reader.readOptional())
        case 5: self = .create(try reader.read())
        case 6: self = .end(by: try reader.readOptional())
        case 7: self = .abandon
        case 8:
            self = .wrapUp(
                try reader.read(), code: try reader.readString(), notes: try reader.readString(),
                by: try reader.readOptional())
        case 9: self = .view
        case 10: self = .due
        case 11: self = .recovered(ShardID(try reader.read(UInt32.self)))
        case 12: self = .change(try reader.read())
        case 13: self = .claimKey
        case 28: self = .identify(try reader.read())
        case 14: self = .leaveQueue(try reader.read(), try reader.read())
        case 15: self = .transfer(try reader.read())
        case 16: self = .handle(try reader.read(), by: try reader.readOptional())
        case 17: self = .agentLost(try reader.read(), attempt: try reader.read(UInt32.self), try reader.read())
        case 18: self = .consult(try reader.read())
        case 19: self = .changeConsult(try reader.read(), by: try reader.readOptional())
        case 20: self = .connectFailed(by: try reader.readOptional())
        case 21: self = .callBack(try reader.read(), boost: try reader.read(Int32.self))
        case 22: self = .dialled(try reader.read(), try reader.read(), by: try reader.readOptional())
        case 23: self = .finish(try reader.read(), by: try reader.readOptional())
        case 24: self = .join(try reader.read(), by: try reader.readOptional())
        case 25: self = .leave(try reader.read(), by: try reader.readOptional())
        case 26: self = .locate
        case 27: self = .requestWrapUp(try reader.read(), by: try reader.readOptional())
        case 29: self = .erase(try reader.readOptional())
        case 30: self = .follow(try reader.read(), within: Span(microseconds: try reader.read(Int64.self)))
        case 33:
            self = .add(
                try reader.read(), try reader.read(), try reader.read(), after: try reader.readOptional(),
                by: try reader.readOptional())
        case 34: self = .refer(try reader.readOptional())
        case 35: self = .giveReason(try reader.read())
        case 36: self = .transferOut(try reader.readString(), by: try reader.readOptional())
        case 37: self = .post(try reader.read())
        case 38: self = .putAside(try reader.readList(limit: CustomerState.toldLimit))
        case 39: self = .codeAwaited(try reader.read(), by: try reader.read())
        case 31: self = .copy
        case 32: self = .restore(try reader.readBytes())
        case let tag: throw .unknownTag("conversation command", Int(tag))
        }
    }
}

extension ConversationReply {
    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .done: writer.write(UInt8(0))
        case .unknown: writer.write(UInt8(1))
        case .created(let view, let isNew):
            writer.write(UInt8(2))
            writer.write(view)
            writer.write(isNew)
        case .view(let view):
            writer.write(UInt8(3))
            writer.write(view)
        case .alreadyConnected: writer.write(UInt8(4))
        case .alreadyEnded: writer.write(UInt8(5))
        case .notOwner: writer.write(UInt8(6))
        case .unknownSegment: writer.write(UInt8(7))
        case .segmentOpen: writer.write(UInt8(8))
        case .notConnected: writer.write(UInt8(9))
        case .leaving: writer.write(UInt8(10))
        case .agentOffQueue: writer.write(UInt8(11))
        case .handledOtherwise(let handling):
            writer.write(UInt8(12))
            writer.write(handling)
        case .consulting: writer.write(UInt8(13))
        case .notConsulting: writer.write(UInt8(14))
        case .isCallback: writer.write(UInt8(15))
        case .dialing: writer.write(UInt8(16))
        case .notDialing: writer.write(UInt8(17))
        case .crowded: writer.write(UInt8(18))
        case .located(let ticket, let queue):
            writer.write(UInt8(19))
            writer.write(ticket)
            writer.write(queue)
        case .copy(let state):
            writer.write(UInt8(20))
            writer.write(bytes: state)
        case .mediumOpen: writer.write(UInt8(21))
        case .referred(let id):
            writer.write(UInt8(22))
            writer.write(id)
        case .posted(let number, let time):
            writer.write(UInt8(23))
            writer.writeVariable(number)
            writer.write(time)
        case .notWritten: writer.write(UInt8(24))
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 0: self = .done
        case 1: self = .unknown
        case 2: self = .created(try reader.read(), isNew: try reader.readFlag())
        case 3: self = .view(try reader.read())
        case 4: self = .alreadyConnected
        case 5: self = .alreadyEnded
        case 6: self = .notOwner
        case 7: self = .unknownSegment
        case 8: self = .segmentOpen
        case 9: self = .notConnected
        case 10: self = .leaving
        case 11: self = .agentOffQueue
        case 12: self = .handledOtherwise(try reader.read())
        case 13: self = .consulting
        case 14: self = .notConsulting
        case 15: self = .isCallback
        case 16: self = .dialing
        case 17: self = .notDialing
        case 18: self = .crowded
        case 19: self = .located(try reader.read(), try reader.read())
        case 20: self = .copy(try reader.readBytes())
        case 21: self = .mediumOpen
        case 22: self = .referred(try reader.readOptional())
        case 23: self = .posted(try reader.readVariable(), at: try reader.readInstant())
        case 24: self = .notWritten
        case let tag: throw .unknownTag("conversation reply", Int(tag))
        }
    }
}
