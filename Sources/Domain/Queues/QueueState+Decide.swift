public import Primitives

extension QueueState {
    /// Decides a command. Each command is one row of the queue's table in offer-protocol section 2.
    public func decide(
        _ command: QueueCommand, soft: inout QueueView, in context: inout DecisionContext
    ) -> Decision<QueueState> {
        decideOnCopy(command, soft: &soft, in: &context)
    }

    public mutating func decideInPlace(
        _ command: QueueCommand, soft: inout QueueView, in context: inout DecisionContext
    ) -> Decision<QueueState> {
        // The turn then holds the only references, so its changes cause no copy-on-write.
        var turn = QueueTurn(consume self, view: consume soft, context: consume context)
        let reply = turn.run(command)
        // The compiler moves the fields out only if every one is read before the turn is consumed.
        let output = (events: turn.events, outgoing: turn.outgoing, notices: turn.notices, awaited: turn.awaited)
        self = turn.state
        soft = turn.view
        context = turn.context
        _ = consume turn
        return Decision(reply, events: output.events, outgoing: output.outgoing, notices: output.notices)
    }
}
