public import Primitives

/// Counts of interactions by outcome, with their times (routing-semantics 10).
public struct ContactCounts: Sendable, Equatable {
    /// For a queue, each entry, including transfers and overflows from other queues. For an agent, each offer.
    public var offered: UInt64 = 0
    public var answered: UInt64 = 0
    /// Answered within the service level's time or, for an agent, within ``AgentFigures/promptness``.
    public var answeredInTime: UInt64 = 0
    public var abandoned: UInt64 = 0
    /// Abandoned after less than ``QueueFigures/shortAbandon``.
    public var shortAbandons: UInt64 = 0
    public var flowOuts: UInt64 = 0
    public var unanswered: UInt64 = 0
    public var declined: UInt64 = 0
    /// Transferred away by an agent.
    public var transfers: UInt64 = 0
    /// Finished, including after-contact work.
    public var handled: UInt64 = 0
    /// The total wait of the answered interactions.
    public var waited = TimeSpan.zero
    /// The longest wait of an answered or abandoned interaction.
    public var longestWait = TimeSpan.zero
    public var times = ContactTimes(talk: .zero)
    /// The difference between ``leftQueue`` and the sum of answered, abandoned and flow-outs. Always 0 in format 23.
    public var otherExits: Int64 = 0

    public init() {}

    /// The counts of one interaction that was offered and answered.
    package init(answeredAfter wait: TimeSpan, target: TimeSpan?) {
        offered = 1
        answered = 1
        waited = wait
        longestWait = wait
        if let target, wait <= target { answeredInTime = 1 }
    }

    /// The entries whose wait ended, in any way. Equals ``offered`` once none waits.
    public var leftQueue: UInt64 { answered + abandoned + UInt64(clamping: Int64(clamping: flowOuts) + otherExits) }

    /// The share answered in time, of the entries that left the queue without a short abandon. Nil if there were none.
    public var serviceLevel: Double? {
        // A failed connection takes back its answer by the current target, which may differ from the one that counted
        // it.
        leftQueue > shortAbandons ? Double(min(answeredInTime, answered)) / Double(leftQueue - shortAbandons) : nil
    }

    /// The share abandoned, of the entries that left the queue. Nil if there were none.
    public var abandonRate: Double? { leftQueue > 0 ? Double(abandoned) / Double(leftQueue) : nil }

    package var meanWait: TimeSpan {
        answered > 0 ? TimeSpan(microseconds: waited.microseconds / Int64(clamping: answered)) : .zero
    }

    package mutating func handled(_ times: ContactTimes) {
        handled += 1
        self.times = self.times + times
    }

    public static func + (left: Self, right: Self) -> Self {
        var sum = left
        sum.offered += right.offered
        sum.answered += right.answered
        sum.answeredInTime += right.answeredInTime
        sum.abandoned += right.abandoned
        sum.shortAbandons += right.shortAbandons
        sum.flowOuts += right.flowOuts
        sum.unanswered += right.unanswered
        sum.declined += right.declined
        sum.transfers += right.transfers
        sum.handled += right.handled
        sum.waited = left.waited + right.waited
        sum.longestWait = max(left.longestWait, right.longestWait)
        sum.times = left.times + right.times
        sum.otherExits += right.otherExits
        return sum
    }
}

extension ContactCounts: WireValue {
    public func encode(into writer: inout ByteWriter) {
        writer.writeAddedField(isPresent: otherExits != 0, since: .v24)
        writer.writeVariable(offered)
        writer.writeVariable(answered)
        writer.writeVariable(answeredInTime)
        writer.writeVariable(abandoned)
        writer.writeVariable(shortAbandons)
        writer.writeVariable(flowOuts)
        writer.writeVariable(unanswered)
        writer.writeVariable(declined)
        writer.writeVariable(transfers)
        writer.writeVariable(handled)
        writer.write(signed: waited.microseconds)
        writer.write(signed: longestWait.microseconds)
        writer.write(times)
        if otherExits != 0 { writer.write(signed: otherExits) }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        self.init()
        let hasOtherExits = try reader.readAddedField(of: "contact counts")
        offered = try reader.readVariable()
        answered = try reader.readVariable()
        answeredInTime = try reader.readVariable()
        abandoned = try reader.readVariable()
        shortAbandons = try reader.readVariable()
        flowOuts = try reader.readVariable()
        unanswered = try reader.readVariable()
        declined = try reader.readVariable()
        transfers = try reader.readVariable()
        handled = try reader.readVariable()
        waited = TimeSpan(microseconds: try reader.readSigned())
        longestWait = TimeSpan(microseconds: try reader.readSigned())
        times = try reader.read()
        if hasOtherExits { otherExits = try reader.readSigned() }
    }
}
