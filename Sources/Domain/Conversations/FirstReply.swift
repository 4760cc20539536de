public import Primitives

/// An entry that a reply has answered, for as long as a failed delivery can still take that answer back.
///
/// A queue drops an entry once it has counted it, so the conversation stores what a correction needs.
public struct FirstReply: Sendable, Equatable, WireValue {  // wire: since=26
    /// An agent's message to the customer.
    struct Attempt: Sendable, Equatable, WireValue {  // wire: since=26
        let number: UInt64  // wire: as=varint
        var time: Instant
    }

    /// The most entries of one conversation that can be corrected.
    static let limit = 4
    static let attemptLimit = 10

    let queue: QueueID
    /// The conversation's ticket at the first attempt. After a snooze, the entry's own is an earlier one.
    let ticket: UInt32  // wire: as=varint
    /// In order. The first that has not failed is the answer.
    var attempts: [FirstReply.Attempt]  // wire: limit=Self.attemptLimit
    /// False once the conversation has entered a queue again.
    var isCurrent = true
    /// Nil until the queue has confirmed the answer.
    var entry: AwaitedReply?
    /// Nil while the entry waits again.
    var end: WaitEnd?

    /// Returns the first attempt that has not failed.
    func answer(in deliveries: DeliveryLog) -> Attempt? {
        attempts.first { deliveries.state(of: $0.number) != .failed }
    }

    /// Adds a later reply, which can replace a failed one. A full list makes room only by dropping a failed one.
    mutating func add(_ attempt: Attempt, _ deliveries: DeliveryLog) {
        if attempts.count == Self.attemptLimit {
            guard let failed = attempts.firstIndex(where: { deliveries.state(of: $0.number) == .failed }) else {
                return
            }
            attempts.remove(at: failed)
        }
        attempts.append(attempt)
    }

    /// Returns how the queue must count the entry now, which is ``end`` unless the outcome has changed.
    func rightEnd(of entry: AwaitedReply, _ deliveries: DeliveryLog, isOpen: Bool, now: Instant) -> WaitEnd? {
        let wait = answer(in: deliveries).map { max(.zero, $0.time - entry.entered) }
        if wait == nil, isCurrent, isOpen { return nil }
        if let end, end.wait == wait { return end }
        return WaitEnd(at: now, repliedAfter: wait)
    }
}
