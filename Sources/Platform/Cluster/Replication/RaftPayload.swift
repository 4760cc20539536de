internal import Consensus
internal import Primitives

/// The payload of a `raft` frame: messages of any number of groups.
struct RaftPayload: WireValue, Equatable {
    struct Item: WireValue, Equatable {
        let shard: ShardID
        let message: RaftMessage

        /// About how many bytes it takes in a frame.
        var size: Int {
            if case .append(_, let entries, _) = message.body { return entries.reduce(64) { $0 + $1.size } }
            return 64
        }

        init(shard: ShardID, message: RaftMessage) {
            self.shard = shard
            self.message = message
        }

        func encode(into writer: inout ByteWriter) {
            writer.writeVariable(UInt64(shard.number))
            writer.write(message)
        }

        init(from reader: inout ByteReader) throws(WireError) {
            shard = try readShard(from: &reader)
            message = try reader.read()
        }
    }

    static let itemLimit = 65_536
    var items: [Item]

    init(_ items: [Item]) { self.items = items }
    func encode(into writer: inout ByteWriter) { writer.write(items) }
    init(from reader: inout ByteReader) throws(WireError) { items = try reader.readList(limit: Self.itemLimit) }
}

/// The payload of a `beat` frame and of its response: the shards that the sender leads or follows, with their terms,
/// and the sender's clock and fitness.
struct BeatPayload: WireValue, Equatable {
    struct Item: WireValue, Equatable {
        let shard: ShardID
        let term: UInt64
        let health: Health

        /// The reasons why a follower cannot lead.
        struct Health: OptionSet {
            let rawValue: UInt64

            /// Its log was damaged, and it does not vote before it has an entry of a later term.
            static let awaitsTerm = Health(rawValue: 1)
            /// Its state differs from its leader's.
            static let differs = Health(rawValue: 2)
            static let bits: UInt64 = 2
            static let all: Health = [.awaitsTerm, .differs]
        }

        init(shard: ShardID, term: UInt64, health: Health = []) {
            self.shard = shard
            self.term = term
            self.health = health
        }

        func encode(into writer: inout ByteWriter) {
            writer.writeVariable(UInt64(shard.number))
            writer.writeVariable(term << Health.bits | health.rawValue)
        }

        init(from reader: inout ByteReader) throws(WireError) {
            shard = try readShard(from: &reader)
            let number = try reader.readVariable()
            term = number >> Health.bits
            health = Health(rawValue: number).intersection(.all)
        }
    }

    /// Whether a node should lead.
    enum Fitness: UInt8 {
        case unfit, fit
        /// The node is healthy, but some node cannot reach it. It leads only if no fit node can.
        case partlyReached
    }

    var items: [Item]
    /// The sender's clock when it wrote this.
    var clock: Instant
    var fitness: Fitness

    init(_ items: [Item], clock: Instant, fitness: Fitness) {
        self.items = items
        self.clock = clock
        self.fitness = fitness
    }

    func encode(into writer: inout ByteWriter) {
        writer.write(items)
        writer.write(clock)
        writer.write(fitness.rawValue)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        items = try reader.readList(limit: ShardMap.groupLimit)
        clock = try reader.readInstant()
        let tag = try reader.read(UInt8.self)
        guard let decoded = Fitness(rawValue: tag) else { throw .unknownTag("fitness of a node", Int(tag)) }
        fitness = decoded
    }
}

func readShard(from reader: inout ByteReader) throws(WireError) -> ShardID {
    let number = try reader.readVariable()
    guard number < ShardMap.groupLimit else { throw .tooLong(Int(clamping: number)) }
    return ShardID(UInt32(number))
}
