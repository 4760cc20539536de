public import Primitives

/// A part of an agent's capacity in use: `awarded(n, r) → reserved(n, k) → connected(n, k) → wrapUp`.
public struct AgentSlot: Sendable, Equatable, WireValue {
    public indirect enum State: Sendable, Equatable {
        /// Awarded on a bid, and not yet granted. The only state before wrap-up that the agent's own timer may end.
        case awarded(reservation: UInt64)
        case reserved(OfferedWork, since: Instant)
        case connected(OfferedWork, since: Instant)
        /// After-contact work; ends with a code, or at `until`.
        case wrapUp(OfferedWork, until: Instant?)
    }

    public let ticket: Ticket
    public let queue: QueueID
    public let media: MediaType
    public let label: String?
    public let rank: Rank
    public package(set) var state: State
    /// Applies to connected work.
    public package(set) var handling = Handling.active
    /// Applies to work that is or was connected.
    package private(set) var contact = Contact()
    /// The later work of other media that interrupts this work.
    public package(set) var interruptedBy: [Ticket] = []

    package init(award bid: Bid, reservation: UInt64) {
        ticket = bid.ticket
        queue = bid.queue
        media = bid.media
        label = bid.label
        rank = bid.rank
        state = .awarded(reservation: reservation)
    }

    package init(reserved work: OfferedWork, since: Instant) {
        ticket = work.ticket
        queue = work.queue
        media = work.media
        label = work.label
        rank = work.rank
        state = .reserved(work, since: since)
    }

    /// The times of a contact with a customer.
    package struct Contact: Sendable, Equatable {
        package var began = Instant.zero
        package var ended: Instant?
        var heldSince: Instant?
        package var held = TimeSpan.zero
    }

    package mutating func connect(_ work: OfferedWork, at time: Instant) {
        state = .connected(work, since: time)
        contact = Contact(began: time)
    }

    package mutating func handle(_ handling: Handling, at time: Instant) {
        self.handling = handling
        if let since = contact.heldSince { contact.held = contact.held + (time - since) }
        contact.heldSince = handling == .active ? nil : time
    }

    package mutating func wrapUp(_ work: OfferedWork, until: Instant?, at time: Instant) {
        // The end of the contact can arrive before `connected`.
        if !isConnected { contact = Contact(began: time) }
        handle(.active, at: time)
        state = .wrapUp(work, until: until)
        contact.ended = time
        interruptedBy = []
    }

    /// Returns the times up to now, or nil if the work was never connected.
    package func times(at now: Instant) -> ContactTimes? {
        guard isConnected || isWrapUp else { return nil }
        let end = contact.ended ?? now
        let hold = contact.held + (contact.heldSince.map { end - $0 } ?? .zero)
        return ContactTimes(talk: end - contact.began - hold, hold: hold, afterContactWork: now - end)
    }

    /// The number of an ungranted award; nil in every other state.
    ///
    /// Not inlined: the optimizer of Swift 6.3.1 fails ("ownership error") where this is inlined into a loop.
    @inline(never) public var reservation: UInt64? {
        guard case .awarded(let reservation) = state else { return nil }
        return reservation
    }

    /// Returns the work if it is reserved or connected under this attempt.
    package func work(attempt: UInt32) -> OfferedWork? {
        switch state {
        case .reserved(let work, _), .connected(let work, _): work.attempt == attempt ? work : nil
        case .awarded, .wrapUp: nil
        }
    }

    /// The effect on the agent of declining the offer.
    package var declineAction: DeclineAction {
        if case .reserved(let work, _) = state { work.declineAction } else { .stayAvailable }
    }

    /// Changes the after-contact work of this attempt.
    package mutating func wrapUp(_ attempt: UInt32, as change: (AfterContactWork) -> AfterContactWork) {
        switch state {
        case .reserved(var work, let since) where work.attempt == attempt:
            work.afterContactWork = change(work.afterContactWork)
            state = .reserved(work, since: since)
        case .connected(var work, let since) where work.attempt == attempt:
            work.afterContactWork = change(work.afterContactWork)
            state = .connected(work, since: since)
        case .wrapUp(var work, let until) where work.attempt == attempt:
            work.afterContactWork = change(work.afterContactWork)
            state = .wrapUp(work, until: until)
        default: break
        }
    }

    /// Whether the work may have taken the agent over capacity.
    public var ignoresCapacity: Bool {
        switch state {
        case .reserved(let work, _), .connected(let work, _), .wrapUp(let work, _): work.approach.ignoresCapacity
        case .awarded: false
        }
    }

    public var isReserved: Bool {
        if case .reserved = state { true } else { false }
    }

    public var isConnected: Bool {
        if case .connected = state { true } else { false }
    }

    /// Whether the work counts against the agent's capacity. Parked work does not.
    public var isInHand: Bool { handling != .parked }

    /// Whether the agent is working on it now: it is connected, and not held, parked or interrupted.
    public var isWorkedAt: Bool { isConnected && handling == .active && interruptedBy.isEmpty }

    public var isWrapUp: Bool {
        if case .wrapUp = state { true } else { false }
    }

    public func encode(into writer: inout ByteWriter) {
        switch state {
        case .awarded(let reservation):
            writer.write(UInt8(0))
            writer.write(Bid(queue: queue, ticket: ticket, rank: rank, media: media, label: label))
            writer.writeVariable(reservation)
        case .reserved(let work, let since):
            writer.write(UInt8(1))
            writer.write(work)
            writer.write(since)
        case .connected(let work, let since):
            writer.write(UInt8(2))
            writer.write(work)
            writer.write(since)
            writer.write(handling)
            writer.write(interruptedBy)
            writer.write(contact.heldSince)
            writer.write(contact.held.microseconds)
        case .wrapUp(let work, let until):
            writer.write(UInt8(3))
            writer.write(work)
            writer.write(until)
            writer.write(contact.began)
            writer.write(contact.ended)
            writer.write(contact.held.microseconds)
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 0: self.init(award: try reader.read(), reservation: try reader.readVariable())
        case 1: self.init(reserved: try reader.read(), since: try reader.readInstant())
        case 2:
            let work = try reader.read(OfferedWork.self)
            self.init(reserved: work, since: .zero)
            connect(work, at: try reader.readInstant())
            handling = try reader.read()
            interruptedBy = try reader.readList(limit: ProtocolLimits.slots)
            contact.heldSince = try reader.readOptional()
            contact.held = TimeSpan(microseconds: try reader.read(Int64.self))
        case 3:
            let work = try reader.read(OfferedWork.self)
            self.init(reserved: work, since: .zero)
            state = .wrapUp(work, until: try reader.readOptional())
            contact.began = try reader.readInstant()
            contact.ended = try reader.readOptional()
            contact.held = TimeSpan(microseconds: try reader.read(Int64.self))
        case let tag: throw .unknownTag("slot state", Int(tag))
        }
    }
}

/// How an agent is handling a connected interaction (routing-semantics 5).
public enum Handling: String, Sendable, CaseIterable, WireValue {  // wire: since=23
    case active  // wire: tag=0
    /// The customer is on hold, and the work still uses the agent's capacity.
    case held  // wire: tag=1
    /// The work uses no capacity, so the agent may take other work.
    case parked  // wire: tag=2
}

/// A transition between the states of ``Handling``.
public enum HandlingChange: String, Sendable, CaseIterable, WireValue {  // wire: since=23
    case hold  // wire: tag=0
    case resume  // wire: tag=1
    case park  // wire: tag=2
    case unpark  // wire: tag=3

    /// Returns the resulting state, or nil if the change does not apply to `handling`.
    package func applied(to handling: Handling) -> Handling? {
        switch (self, handling) {
        case (.hold, .active): .held
        case (.park, .active), (.park, .held): .parked
        case (.resume, .held), (.unpark, .parked): .active
        default: nil
        }
    }
}
