public import Primitives

extension AgentState {
    /// Decides a command. Each command is one row of the agent's table in offer-protocol section 2.
    public func decide(
        _ command: AgentCommand, soft: inout AgentSoft, in context: inout DecisionContext
    ) -> Decision<AgentState> {
        decideOnCopy(command, soft: &soft, in: &context)
    }

    public mutating func decideInPlace(
        _ command: AgentCommand, soft: inout AgentSoft, in context: inout DecisionContext
    ) -> Decision<AgentState> {
        // The turn then holds the only references, so its changes cause no copy-on-write.
        var turn = AgentTurn(consume self, soft: consume soft, context: consume context)
        let reply = turn.run(command)
        // The compiler moves the fields out only if every one is read before the turn is consumed.
        let output = (events: turn.events, outgoing: turn.outgoing, notices: turn.notices)
        self = turn.state
        soft = turn.soft
        context = turn.context
        _ = consume turn
        return Decision(reply, events: output.events, outgoing: output.outgoing, notices: output.notices)
    }
}
