public import Primitives

extension QueueState {
    /// The newest version of the state's encoding.
    static let stateVersion: UInt8 = 3
    /// The number of tickets in one piece of a large state. Changing it alters the hashes that replicas compare, and so
    /// needs a new format.
    private static let pieceSize = 1_024

    /// Version 1 holds the settings, the last sequence number, the tickets in order, any reranking in progress,
    /// `firstSince`, the statistics and the number claims. Ranks are derived from the settings, and the waiting list
    /// and timers from the tickets, so none of them is written.
    /// Version 2 (format 25) ends with the score table, and is used while there is one.
    /// Version 3 (format 26) ends with any score table and the awaited replies, and is used while a reply is awaited.
    public func encodeState(into writer: inout ByteWriter) {
        encodeHead(into: &writer)
        for queued in tickets.values { queued.encodeState(into: &writer) }
        encodeTail(into: &writer)
    }

    public var largeState: LargeState? {
        guard tickets.count > Self.pieceSize else { return nil }
        var next: TicketKey? = .least
        let pieces = AnyIterator<[UInt8]> {
            guard let start = next else { return nil }
            let found = tickets.first(Self.pieceSize + 1, from: start)
            next = found.count > Self.pieceSize ? found.last?.key : nil
            return encoded(found.prefix(Self.pieceSize), withHead: start == .least, withTail: next == nil)
        }
        return LargeState(pieces: pieces) {
            // The sample moves with each arrival and departure, so that in time every ticket is compared.
            let start = TicketKey(hash: StableHash.combine(lastSequence, UInt64(tickets.count)), sequence: 0)
            return encoded(tickets.first(Self.pieceSize, from: start)[...], withHead: true, withTail: true)
        }
    }

    private func encoded(_ some: ArraySlice<QueuedTicket>, withHead: Bool, withTail: Bool) -> [UInt8] {
        var writer = ByteWriter()
        if withHead { encodeHead(into: &writer) }
        for queued in some { queued.encodeState(into: &writer) }
        if withTail { encodeTail(into: &writer) }
        return writer.bytes
    }

    private func encodeHead(into writer: inout ByteWriter) {
        writer.write(hasAwaitedReplies ? Self.stateVersion : scores == nil ? 1 : 2)
        writer.write(settings)
        writer.writeVariable(lastSequence)
        writer.writeCount(tickets.count)
    }

    private func encodeTail(into writer: inout ByteWriter) {
        writer.write(reranking != nil)
        reranking?.value.encodeState(into: &writer)
        writer.write(firstSince)
        writer.write(figures)
        writer.write(numbers)
        if hasAwaitedReplies { writer.write(scores != nil) }
        if let scores {
            writer.write(scores.value.table)
            writer.write(scores.value.publishedAt)
        }
        if hasAwaitedReplies { writer.write(awaitedReplies.values.sorted { $0.ticket < $1.ticket }) }
    }

    public init(key: String, decodingState reader: inout ByteReader) throws(WireError) {
        let version = try reader.readStateVersion(of: Self.kind, newest: Self.stateVersion)
        let settings = try reader.read(QueueSettings.self)
        let roster = Roster(settings)
        let lastSequence = try reader.readVariable()
        let count = try reader.readCount(each: QueuedTicket.minimumEncodedSize)
        var tickets = TicketTable()
        for _ in 0..<count {
            tickets.set(try QueuedTicket(decodingState: &reader, queue: QueueID(key), settings, roster))
        }
        let reranking = try reader.readFlag() ? try Reranking(decodingState: &reader, of: tickets) : nil
        let firstSince = try reader.readInstant()
        let figures = try reader.read(QueueFigures.self)
        let numbers = try reader.read(NumberClaims.self)
        let hasScores = version >= 3 ? try reader.readFlag() : version == 2
        let scores = hasScores ? PublishedScores(try reader.read(), at: try reader.readInstant()) : nil
        var awaitedReplies: [AwaitedReply] = []
        for _ in 0..<(version >= 3 ? try reader.readCount(each: AwaitedReply.minimumEncodedSize) : 0) {
            awaitedReplies.append(try reader.read())
        }
        self.init(
            key: key, settings: settings, tickets: tickets, lastSequence: lastSequence, firstSince: firstSince,
            figures: figures, numbers: numbers, reranking: reranking, scores: scores, awaitedReplies: awaitedReplies)
    }
}

extension QueuedTicket {
    /// The fewest bytes that a ticket takes. The decoder uses it to bound the number of tickets.
    fileprivate static let minimumEncodedSize = 20

    private struct Flags: OptionSet {
        let rawValue: UInt8

        static let isFront = Flags(rawValue: 1 << 0)
        static let awaitsReply = Flags(rawValue: 1 << 1)
        static let isPassedOn = Flags(rawValue: 1 << 2)
        static let all: Flags = [.isFront, .awaitsReply, .isPassedOn]
    }

    private var flags: Flags {
        var flags: Flags = []
        if isFront { flags.insert(.isFront) }
        if awaitsReply { flags.insert(.awaitsReply) }
        if isPassedOn { flags.insert(.isPassedOn) }
        return flags
    }

    /// Times are written as offsets from `waitingSince`.
    fileprivate func encodeState(into writer: inout ByteWriter) {
        writer.write(ticket)
        writer.write(rankedMedia)
        writer.write(media != rankedMedia)
        writer.write(label)
        writer.write(role)
        writer.write(assignment)
        writer.write(routing)
        writer.write(waitingSince)
        writer.writeVariable(rank.sequence)
        writer.writeVariable(UInt64(lastAttempt))
        switch state {
        case .waiting: writer.write(UInt8(0))
        case .held(let attempt, let answerBy): write(1, attempt, answerBy, into: &writer)
        case .alerting(let attempt, let until): write(2, attempt, until, into: &writer)
        case .connected(let attempt, let since): write(3, attempt, since, into: &writer)
        case .scheduled: writer.write(UInt8(4))
        }
        writer.write(exclusions)
        writer.writeCount(finished.count)
        for attempt in finished { attempt.encodeState(into: &writer, since: waitingSince) }
        if awaitsReply || isPassedOn { writer.require(.v26) }
        writer.write(flags.rawValue)
        writer.write(entered)
        writer.write(asOf)
        writer.write(progress)
        writer.write(waitEstimate)
    }

    private func write(_ tag: UInt8, _ attempt: Attempt, _ time: Instant, into writer: inout ByteWriter) {
        writer.write(tag)
        writer.writeVariable(UInt64(attempt.number))
        writer.write(attempt.agent)
        writer.write(attempt.nonce)
        writer.write(attempt.offered, since: waitingSince)
        writer.write(attempt.approach)
        writer.write(attempt.receipt)
        writer.write(time, since: waitingSince)
    }

    fileprivate init(
        decodingState reader: inout ByteReader, queue: QueueID, _ settings: QueueSettings, _ roster: Roster
    ) throws(WireError) {
        let ticket = try reader.read(Ticket.self)
        let media = try reader.read(MediaType.self)
        let callsBack = try reader.readFlag()
        let label = try reader.readOptional(String.self)
        let role = try reader.read(SegmentRole.self)
        let assignment = try reader.readOptional(Assignment.self)
        let routing = try reader.read(RoutingRequest.self)
        let start = try reader.readInstant()
        self.init(
            Enqueue(ticket: ticket, media: media, label: label, routing: routing, role: role, assignment: assignment),
            waitingSince: start, sequence: try reader.readVariable(), in: queue, at: start, settings, roster)
        if callsBack { callBack() }
        lastAttempt = try reader.readVariable32()
        switch try reader.read(UInt8.self) {
        case 0: state = .waiting
        case 1: state = .held(try Attempt(&reader, since: start), answerBy: try reader.readInstant(since: start))
        case 2: state = .alerting(try Attempt(&reader, since: start), until: try reader.readInstant(since: start))
        case 3: state = .connected(try Attempt(&reader, since: start), since: try reader.readInstant(since: start))
        case 4: state = .scheduled
        case let tag: throw .unknownTag("ticket state", Int(tag))
        }
        exclusions = try reader.read()
        for _ in 0..<(try reader.readCount(each: 5, limit: Self.finishedLimit)) {
            finished.append(try FinishedAttempt(decodingState: &reader, since: start))
        }
        let flags = Flags(rawValue: try reader.read(UInt8.self))
        guard Flags.all.contains(flags) else { throw .unknownTag("set of flags of a ticket", Int(flags.rawValue)) }
        isFront = flags.contains(.isFront)
        awaitsReply = flags.contains(.awaitsReply)
        isPassedOn = flags.contains(.isPassedOn)
        entered = try reader.readInstant()
        asOf = try reader.readInstant()
        progress = try reader.read()
        waitEstimate = try reader.readOptional()
        follow(settings, roster)
    }
}

extension QueuedTicket.Attempt {
    fileprivate init(_ reader: inout ByteReader, since start: Instant) throws(WireError) {
        number = try reader.readVariable32()
        agent = try reader.read()
        nonce = try reader.read(UInt64.self)
        offered = try reader.readInstant(since: start)
        approach = try reader.read()
        receipt = try reader.readOptional()
    }
}
