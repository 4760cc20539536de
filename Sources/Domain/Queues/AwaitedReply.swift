internal import Primitives

/// An entry that an agent has accepted, and whose customer still waits for the first reply.
///
/// It outlives its ticket if the conversation is snoozed or transferred to a colleague.
struct AwaitedReply: Sendable, Equatable, WireValue {  // wire: since=26
    /// The fewest bytes that it takes. The decoder uses it to bound their number.
    static let minimumEncodedSize = 5

    let ticket: Ticket
    let media: MediaType
    let skills: [String]  // wire: limit=RoutingRequest.skillLimit
    /// When the ticket entered the queue.
    let entered: Instant

    init(_ queued: QueuedTicket) {
        ticket = queued.ticket
        media = queued.rankedMedia
        skills = queued.routing.skills.map(\.skill)
        entered = queued.entered
    }
}
