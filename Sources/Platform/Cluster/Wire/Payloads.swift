internal import Primitives

/// The payload of a `call` or `soft` frame: the target entity, the idempotency key and the command.
struct CallPayload: Equatable {
    var entity: EntityID
    var key: RequestKey?
    var command: [UInt8]

    static func encode(entity: EntityID, key: RequestKey?, command: any EntityCommand) -> [UInt8] {
        var writer = ByteWriter(reserving: 512)
        writer.write(entity)
        writer.write(key)
        command.encode(into: &writer)
        return writer.bytes
    }

    static func encode(entity: EntityID, command: [UInt8]) -> [UInt8] {
        var writer = ByteWriter(reserving: 64 + command.count)
        writer.write(entity)
        writer.write(false)
        writer.write(raw: command)
        return writer.bytes
    }

    init(decoding bytes: [UInt8]) throws(WireError) {
        var reader = ByteReader(bytes)
        entity = try reader.read()
        key = try reader.readOptional()
        command = reader.readRest()
    }
}

/// The payload of a `reply` frame.
enum ReplyPayload {
    static func encode(_ result: Result<CallReply, CallError>) -> [UInt8] {
        var writer = ByteWriter(reserving: 64)
        switch result {
        case .success(.typed(let message)):
            writer.write(UInt8(0))
            message.encode(into: &writer)
        case .success(.bytes(let bytes)):
            writer.write(UInt8(0))
            writer.write(raw: bytes)
        case .failure(.notExecuted(let reason)):
            writer.write(UInt8(1))
            writer.write(reason.rawValue)
        case .failure(.outcomeUnknown(let reason)):
            writer.write(UInt8(2))
            writer.write(reason)
        case .failure(.keyReused): writer.write(UInt8(3))
        case .failure(.malformed(let detail)):
            writer.write(UInt8(4))
            writer.write(detail)
        case .failure(.tooLarge(let bytes)):
            writer.write(UInt8(5))
            writer.write(bytes)
        }
        return writer.bytes
    }

    static func decode(_ bytes: [UInt8]) -> Result<CallReply, CallError> {
        do {
            var reader = ByteReader(bytes)
            switch try reader.read(UInt8.self) {
            case 0: return .success(.bytes(reader.readRest()))
            case 1:
                let reason = CallError.NotExecuted(rawValue: try reader.read(UInt8.self))
                return .failure(reason.map { .notExecuted($0) } ?? .malformed("unknown reason"))
            case 2: return .failure(.outcomeUnknown(try reader.readString()))
            case 3: return .failure(.keyReused)
            case 4: return .failure(.malformed(try reader.readString()))
            case 5: return .failure(.tooLarge(bytes: try reader.read(UInt64.self)))
            case let tag: return .failure(.malformed("\(tag) is no reply"))
            }
        } catch {
            return .failure(.malformed(error.description))
        }
    }
}

/// One logged message of a stream.
struct StreamMessage: WireValue, Equatable {
    var target: EntityID
    var method: UInt16
    var payload: [UInt8]
    /// The shard whose stream takes the message, unless it is that of the target's hash. Only a ``ShardRecord`` has and
    /// encodes it.
    var route: ShardID?

    var withoutRoute: StreamMessage { StreamMessage(target: target, method: method, payload: payload) }

    func shard(in map: ShardMap) -> ShardID { route ?? map.shard(of: target) }

    func routed(to shard: ShardID, in map: ShardMap) -> StreamMessage {
        var message = self
        message.route = shard == map.shard(of: target) ? nil : shard
        return message
    }

    init(_ message: Outgoing) { self.init(target: message.target, method: message.method, payload: message.payload) }

    init(target: EntityID, method: UInt16, payload: [UInt8]) {
        self.target = target
        self.method = method
        self.payload = payload
    }

    func encode(into writer: inout ByteWriter) {
        writer.write(target)
        writer.write(method)
        writer.write(bytes: payload)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        target = try reader.read()
        method = try reader.read(UInt16.self)
        payload = try reader.readBytes()
    }
}

/// The payload of a `stream` frame: consecutive messages of one (source shard, target shard) stream. A stream is
/// identified by the recovery epochs of both ends, so that a shard never processes a message from before a recovery.
struct StreamPayload: WireValue, Equatable {
    var source: ShardID
    var sourceEpoch: UInt64
    /// The target's epoch in the sender's committed state. If it is 0, the frame only asks for the epoch.
    var targetEpoch: UInt64
    /// Sequence number of the first message, from 1.
    var first: UInt64
    var messages: [StreamMessage]

    init(source: ShardID, sourceEpoch: UInt64, targetEpoch: UInt64, first: UInt64, messages: [StreamMessage]) {
        self.source = source
        self.sourceEpoch = sourceEpoch
        self.targetEpoch = targetEpoch
        self.first = first
        self.messages = messages
    }

    func encode(into writer: inout ByteWriter) {
        writer.write(source.number)
        writer.write(sourceEpoch)
        writer.write(targetEpoch)
        writer.write(first)
        writer.write(messages)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        source = ShardID(try reader.read(UInt32.self))
        sourceEpoch = try reader.read(UInt64.self)
        targetEpoch = try reader.read(UInt64.self)
        first = try reader.read(UInt64.self)
        messages = try reader.readList(limit: 100_000)
    }
}

/// The payload of a `streamMark` frame: cumulative acknowledgement, and the receiver's own epoch.
struct MarkPayload: WireValue, Equatable {
    /// The shard that acknowledges, and its epoch.
    var shard: ShardID
    var epoch: UInt64
    /// The epoch of the stream's sender as the receiver knows it; 0 if it does not know it yet.
    var senderEpoch: UInt64
    /// Everything up to here is part of the receiver's committed state.
    var mark: UInt64
    /// If the stream's sender still uses the epoch of a lost log of ``shard``, that epoch; otherwise 0.
    var predecessor: UInt64

    init(shard: ShardID, epoch: UInt64, senderEpoch: UInt64, mark: UInt64, predecessor: UInt64) {
        self.shard = shard
        self.epoch = epoch
        self.senderEpoch = senderEpoch
        self.mark = mark
        self.predecessor = predecessor
    }

    func encode(into writer: inout ByteWriter) {
        writer.write(shard.number)
        writer.write(epoch)
        writer.write(senderEpoch)
        writer.write(mark)
        writer.writeVariable(predecessor)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        shard = ShardID(try reader.read(UInt32.self))
        epoch = try reader.read(UInt64.self)
        senderEpoch = try reader.read(UInt64.self)
        mark = try reader.read(UInt64.self)
        predecessor = try reader.readVariable()
    }
}
