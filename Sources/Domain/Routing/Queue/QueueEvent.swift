public import Primitives

/// What happened to a queue: the only way in which its state changes.
public enum QueueEvent: WireValue, Equatable {
    indirect case configured(QueueSettings)
    /// `waiting`.
    indirect case enqueued(Enqueue, waitingSince: Instant, sequence: UInt64)
    /// `waiting → held(agent, k)`.
    case held(
        Ticket, AgentID, attempt: UInt32, nonce: UInt64, answerBy: Instant, receipt: Shared<Receipt>,
        approach: Approach = .offered)
    /// It has to wait, as the first answer about its wait says, which counts on so many thousandths of agents.
    case told(Ticket, shares: UInt32)
    /// `held → alerting(agent, k)`.
    case alerting(Ticket, until: Instant)
    /// `held | alerting → waiting`; the rank does not change.
    case returned(Ticket, FinishedAttempt.Outcome, excludedUntil: Instant?)
    /// The clock changed something for a ticket: an exclusion is over, a ring opens, a skill is not asked any more, or a
    /// callback's time in the line has come.
    case timePassed(Ticket)
    /// `held | alerting → connected(agent, k)`.
    case connected(Ticket)
    /// A waiting ticket comes to a stage.
    case staged(Ticket, StageProgress)
    /// It asks something else, or is a callback from now on.
    indirect case changed(Ticket, RoutingRequest, callsBack: Bool = false)
    /// `connected → scheduled`: nobody was reached, and it comes back to the line later.
    case postponed(Ticket, until: Instant)
    case numberClaimed(String, ConversationID)
    /// `→ closed`: the ticket is gone for ever.
    case closed(Ticket, Closing)
    /// It waited in vain, or too many did: it is on its way out.
    case flowedOut(Ticket)
    /// A rule of `conditionalGroups` became current, and held or not.
    case ruleAsked(Ticket, holds: Bool)
    /// An agent is done with an interaction.
    case handled(HandledWork)
    /// Work that was handled has a code now, or another one.
    case coded(HandledWork, insteadOf: String?)
    /// These rules of rank are to hold once all tickets are ranked by them, instead of any that were wanted before.
    case rankWanted(RankRules)
    /// One slice of so many tickets: they are ranked by the wanted rules, or what is left of another order is freed.
    case reranked(UInt32)

    /// Why a ticket is closed, as far as it counts.
    public enum Closing: UInt8, Sendable {
        case over = 0
        case abandoned = 1
        case transferred = 2
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .configured(let settings):
            writer.write(UInt8(1))
            writer.write(settings)
        case .enqueued(let entry, let waitingSince, let sequence):
            writer.write(UInt8(2))
            writer.write(entry)
            writer.write(waitingSince)
            writer.write(sequence)
        case .held(let ticket, let agent, let attempt, let nonce, let answerBy, let receipt, let approach):
            writer.write(UInt8(3))
            writer.write(ticket)
            writer.write(agent)
            writer.write(attempt)
            writer.write(nonce)
            writer.write(answerBy)
            writer.write(receipt)
            writer.write(approach)
        case .alerting(let ticket, let until):
            writer.write(UInt8(4))
            writer.write(ticket)
            writer.write(until)
        case .returned(let ticket, let outcome, let excludedUntil):
            writer.write(UInt8(5))
            writer.write(ticket)
            writer.write(outcome.rawValue)
            writer.write(excludedUntil)
        case .timePassed(let ticket):
            writer.write(UInt8(6))
            writer.write(ticket)
        case .connected(let ticket):
            writer.write(UInt8(7))
            writer.write(ticket)
        case .closed(let ticket, let closing):
            writer.write(UInt8(8))
            writer.write(ticket)
            writer.write(closing.rawValue)
        case .staged(let ticket, let progress):
            writer.write(UInt8(9))
            writer.write(ticket)
            writer.write(progress)
        case .changed(let ticket, let routing, let callsBack):
            writer.write(UInt8(10))
            writer.write(ticket)
            writer.write(routing)
            writer.write(callsBack)
        case .flowedOut(let ticket):
            writer.write(UInt8(11))
            writer.write(ticket)
        case .ruleAsked(let ticket, let holds):
            writer.write(UInt8(12))
            writer.write(ticket)
            writer.write(holds)
        case .handled(let work):
            writer.write(UInt8(13))
            writer.write(work)
        case .postponed(let ticket, let until):
            writer.write(UInt8(14))
            writer.write(ticket)
            writer.write(until)
        case .numberClaimed(let number, let conversation):
            writer.write(UInt8(15))
            writer.write(number)
            writer.write(conversation)
        case .coded(let work, let before):
            writer.write(UInt8(16))
            writer.write(work)
            writer.write(before)
        case .told(let ticket, let shares):
            writer.write(UInt8(17))
            writer.write(ticket)
            writer.writeVariable(UInt64(shares))
        case .rankWanted(let rules):
            writer.write(UInt8(18))
            writer.write(rules)
        case .reranked(let count):
            writer.write(UInt8(19))
            writer.writeVariable(UInt64(count))
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 1: self = .configured(try reader.read())
        case 2:
            self = .enqueued(
                try reader.read(), waitingSince: try reader.readInstant(), sequence: try reader.read(UInt64.self))
        case 3:
            self = .held(
                try reader.read(), try reader.read(), attempt: try reader.read(UInt32.self),
                nonce: try reader.read(UInt64.self), answerBy: try reader.readInstant(), receipt: try reader.read(),
                approach: try reader.read())
        case 4: self = .alerting(try reader.read(), until: try reader.readInstant())
        case 5:
            self = .returned(
                try reader.read(), try readCase(FinishedAttempt.Outcome.self, from: &reader),
                excludedUntil: try reader.readOptional())
        case 6: self = .timePassed(try reader.read())
        case 7: self = .connected(try reader.read())
        case 8: self = .closed(try reader.read(), try readCase(Closing.self, from: &reader))
        case 9: self = .staged(try reader.read(), try reader.read())
        case 10: self = .changed(try reader.read(), try reader.read(), callsBack: try reader.readFlag())
        case 11: self = .flowedOut(try reader.read())
        case 12: self = .ruleAsked(try reader.read(), holds: try reader.readFlag())
        case 13: self = .handled(try reader.read())
        case 14: self = .postponed(try reader.read(), until: try reader.readInstant())
        case 15: self = .numberClaimed(try reader.readString(), try reader.read())
        case 16: self = .coded(try reader.read(), insteadOf: try reader.readOptional())
        case 17: self = .told(try reader.read(), shares: try reader.readVariable32())
        case 18: self = .rankWanted(try reader.read())
        case 19: self = .reranked(try reader.readVariable32())
        case let tag: throw .unknownTag("queue event", Int(tag))
        }
    }
}
