public import Primitives

extension ConversationState {
    /// The newest version of the state's encoding.
    static let stateVersion: UInt8 = 2

    /// Flags for the optional parts, which are encoded in this order.
    private struct Parts: OptionSet {
        let rawValue: UInt8

        static let work = Parts(rawValue: 1 << 0)
        static let owner = Parts(rawValue: 1 << 1)
        static let ended = Parts(rawValue: 1 << 2)
        static let leavers = Parts(rawValue: 1 << 3)
        static let pending = Parts(rawValue: 1 << 4)
        static let destination = Parts(rawValue: 1 << 5)
        static let requestedEnd = Parts(rawValue: 1 << 6)
        static let participants = Parts(rawValue: 1 << 7)
    }

    private var parts: Parts {
        var parts: Parts = []
        if exists { parts.insert(.work) }
        if owner != nil { parts.insert(.owner) }
        if ended != nil { parts.insert(.ended) }
        if !leavers.isEmpty { parts.insert(.leavers) }
        if pending != nil { parts.insert(.pending) }
        if pending?.destination != nil { parts.insert(.destination) }
        if requestedEnd != nil { parts.insert(.requestedEnd) }
        if !participants.isEmpty { parts.insert(.participants) }
        return parts
    }

    /// Version 1 omits absent parts. Times are offsets from the creation, and a segment's times are offsets from its
    /// offer. Version 2 (format 26) ends with the awaited and the first replies, and is used while there are any.
    public func encodeState(into writer: inout ByteWriter) {
        let parts = parts
        let hasReplies = queueAwaitingReply != nil || !firstReplies.isEmpty
        writer.write(hasReplies ? Self.stateVersion : 1)
        writer.write(parts.rawValue)
        if let work { writer.write(work) }
        writer.write(created)
        writer.writeVariable(UInt64(ticketNumber))
        writer.writeVariable(UInt64(lastTicket))
        writer.write(began, since: created)
        writer.write(next)
        writer.write(added)
        writer.write(reasons)
        writer.write(transcript)
        writer.write(waitingSince, since: created)
        if let owner { writer.write(owner) }
        if let ended, let endReason {
            writer.write(ended, since: created)
            writer.write(endReason)
        }
        if !leavers.isEmpty { writer.write(leavers) }
        if let pending { writer.write(pending.kind) }
        if let destination = pending?.destination { writer.write(destination) }
        if let requestedEnd { writer.write(requestedEnd) }
        if requestedEnd == .transferredOut { writer.write(transferredTo) }
        if !participants.isEmpty { writer.write(participants) }
        writer.writeCount(segments.count)
        for segment in segments { segment.encodeState(into: &writer, since: created, in: currentQueue) }
        if hasReplies {
            writer.require(.v26)
            writer.write(queueAwaitingReply)
            writer.write(firstReplies)
        }
    }

    public init(key: String, decodingState reader: inout ByteReader) throws(WireError) {
        let version = try reader.readStateVersion(of: Self.kind, newest: Self.stateVersion)
        self.init(key: key)
        let parts = Parts(rawValue: try reader.read(UInt8.self))
        guard parts.contains(.pending) || !parts.contains(.destination) else {
            throw .unknownTag("set of parts of a conversation state", Int(parts.rawValue))
        }
        if parts.contains(.work) { work = try reader.read(NewConversation.self) }
        created = try reader.readInstant()
        ticketNumber = try reader.readVariable32()
        lastTicket = try reader.readVariable32()
        began = try reader.readInstant(since: created)
        next = try reader.readOptional()
        added = try reader.readList(limit: AddedInteraction.limit)
        reasons = try reader.readList(limit: ProtocolLimits.reasons)
        transcript = try reader.readOptional()
        waitingSince = try reader.readInstant(since: created)
        if parts.contains(.owner) { owner = try reader.read(ConnectedAgent.self) }
        if parts.contains(.ended) {
            ended = try reader.readInstant(since: created)
            endReason = try reader.read(EndReason.self)
        }
        if parts.contains(.leavers) { leavers = try reader.readList(limit: Self.segmentLimit) }
        if parts.contains(.pending) {
            pending = Pending(
                kind: try reader.read(),
                destination: parts.contains(.destination) ? try reader.read(Destination.self) : nil)
        }
        if parts.contains(.requestedEnd) { requestedEnd = try reader.read(EndReason.self) }
        if requestedEnd == .transferredOut { transferredTo = try reader.readOptional() }
        if parts.contains(.participants) { participants = try reader.readList(limit: ProtocolLimits.participants) }
        for _ in 0..<(try reader.readCount(each: 5, limit: Self.segmentLimit)) {
            segments.append(try Segment(decodingState: &reader, of: id, since: created, in: currentQueue))
        }
        if version >= 2 {
            queueAwaitingReply = try reader.readOptional()
            firstReplies = try reader.readList(limit: FirstReply.limit)
        }
    }
}

extension Segment {
    /// Flags that share a field with the segment's state, which takes the lowest three bits.
    private struct Parts: OptionSet {
        let rawValue: UInt16

        static let connected = Parts(rawValue: 1 << 3)
        static let ended = Parts(rawValue: 1 << 4)
        static let code = Parts(rawValue: 1 << 5)
        static let notes = Parts(rawValue: 1 << 6)
        static let codeByDefault = Parts(rawValue: 1 << 7)
        static let owesCode = Parts(rawValue: 1 << 8)
        /// The segment's queue is not the conversation's current queue.
        static let queue = Parts(rawValue: 1 << 9)
        /// The role is not `owner`.
        static let role = Parts(rawValue: 1 << 10)
        static let receipt = Parts(rawValue: 1 << 11)
        static let isOwn = Parts(rawValue: 1 << 12)
    }

    private static let stateBits: UInt16 = 0b111

    /// Omits the conversation's id from the segment's ticket, because it is always the enclosing conversation.
    fileprivate func encodeState(into writer: inout ByteWriter, since created: Instant, in currentQueue: QueueID) {
        var parts: Parts = []
        if connected != nil { parts.insert(.connected) }
        if ended != nil { parts.insert(.ended) }
        if code != nil { parts.insert(.code) }
        if notes != nil { parts.insert(.notes) }
        if codeByDefault { parts.insert(.codeByDefault) }
        if owesCode { parts.insert(.owesCode) }
        if queue != currentQueue { parts.insert(.queue) }
        if role != .owner { parts.insert(.role) }
        if receipt != nil { parts.insert(.receipt) }
        if isOwn { parts.insert(.isOwn) }
        writer.write(UInt16(state.rawValue) | parts.rawValue)
        writer.writeVariable(UInt64(id.ticket.number))
        writer.writeVariable(UInt64(id.attempt))
        writer.write(agent)
        writer.write(offered, since: created)
        if let connected { writer.write(connected, since: offered) }
        if let ended { writer.write(ended, since: offered) }
        if let code { writer.write(code) }
        if let notes { writer.write(notes) }
        if parts.contains(.queue) { writer.write(queue) }
        if let receipt { writer.write(receipt) }
        if parts.contains(.role) { writer.write(role) }
    }

    fileprivate init(
        decodingState reader: inout ByteReader, of conversation: ConversationID, since created: Instant,
        in currentQueue: QueueID
    ) throws(WireError) {
        let bits = try reader.read(UInt16.self)
        guard let state = State(rawValue: UInt8(bits & Self.stateBits)) else {
            throw .unknownTag("segment state", Int(bits))
        }
        let parts = Parts(rawValue: bits & ~Self.stateBits)
        let ticket = Ticket(conversation, try reader.readVariable32())
        let id = SegmentID(ticket, attempt: try reader.readVariable32())
        let agent = try reader.read(AgentID.self)
        let offered = try reader.readInstant(since: created)
        let connected = parts.contains(.connected) ? try reader.readInstant(since: offered) : nil
        let ended = parts.contains(.ended) ? try reader.readInstant(since: offered) : nil
        let code = parts.contains(.code) ? try reader.readString() : nil
        let notes = parts.contains(.notes) ? try reader.readString() : nil
        self.init(
            id: id, queue: parts.contains(.queue) ? try reader.read() : currentQueue, agent: agent, state: state,
            offered: offered, connected: connected, ended: ended, owesCode: parts.contains(.owesCode),
            isOwn: parts.contains(.isOwn),
            receipt: parts.contains(.receipt) ? try reader.read() : nil)
        self.code = code
        self.notes = notes
        codeByDefault = parts.contains(.codeByDefault)
        role = parts.contains(.role) ? try reader.read() : .owner
    }
}
