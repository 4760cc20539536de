public import Primitives

/// An entry that an agent has accepted, and whose customer still waits for the first reply.
///
/// It outlives its ticket if the conversation is snoozed or transferred to a colleague.
public struct AwaitedReply: Sendable, Equatable, WireValue {  // wire: since=26
    /// The fewest bytes that it takes. The decoder uses it to bound their number.
    package static let minimumEncodedSize = 5

    public let ticket: Ticket
    public let media: MediaType
    public let skills: [String]  // wire: limit=RoutingRequest.skillLimit
    /// When the ticket entered the queue.
    public let entered: Instant

    public init(_ ticket: Ticket, media: MediaType, skills: [String], entered: Instant) {
        self.ticket = ticket
        self.media = media
        self.skills = skills
        self.entered = entered
    }
}

/// The end of the wait for a first reply, as a queue counts it.
public struct WaitEnd: Sendable, Equatable, WireValue {  // wire: since=26
    /// Selects the half-hour in which it counts.
    public let time: Instant
    /// From entering the queue to the reply. Nil if the entry was left without one.
    public let wait: TimeSpan?

    public init(at time: Instant, repliedAfter wait: TimeSpan?) {
        self.time = time
        self.wait = wait
    }

    /// Returns the `outcome` of a corrected entry's events. One without an end waits again.
    package static func outcome(of end: WaitEnd?) -> String {
        end.map { $0.wait == nil ? "notReplied" : "replied" } ?? "waiting"
    }
}
