internal import PhoneNumbers
internal import Primitives

/// Customers who are called instead of waiting on the line (routing-semantics 8).
extension ConversationTurn {
    /// It keeps its place, its skills and its data.
    mutating func callBack(_ callback: Callback, boost: Int32) -> ConversationReply {
        guard let work = state.work else { return .unknown }
        guard state.isOpen, state.requestedEnd == nil else { return .alreadyEnded }
        guard !state.isLeased else { return .leased }
        // Who was called back, and waits again after a transfer, may ask for another call.
        guard !state.isToBeCalled else { return .isCallback }
        guard state.owner == nil else { return .alreadyConnected }
        guard callback.due == nil || !state.isLeaving else { return .leaving }
        var routing = work.routing
        routing.priority = Int32(clamping: Int64(routing.priority) + Int64(boost))
        if boost != 0 { log(.rerouted(routing)) }
        // A caller can key in anyone's number, which must not put the call into that person's report.
        if work.identification.customer == nil, !work.customer.contains(Attribute("phone", callback.number)) {
            setVerification(isUnverified: true)
        }
        log(.callbackAgreed(callback))
        notice("conversation.callbackAgreed", [])
        if callback.due != nil {
            withdraw(.move, to: Destination(state.currentQueue))
        } else if !state.isLeaving {
            sendToQueue(.change(state.ticket, routing, callsBack: callback.number))
        }
        return .done
    }

    /// Whom its queue cannot serve is called back instead, from the same place.
    /// - Returns: false where nobody can be called.
    mutating func callBackInstead(_ boost: Int32) -> Bool {
        guard let phone = state.work?.customer.first(where: { $0.name == "phone" })?.value,
            let number = try? PhoneNumber(phone).e164
        else { return false }
        return callBack(Callback(number: number), boost: boost) == .done
    }

    /// Another number, or another time.
    /// - Returns: whether it is to leave its place.
    mutating func updateCallback(_ change: ConversationChange) -> Bool {
        guard var callback = state.work?.callback, change.number != nil || change.due != nil else { return false }
        if let number = change.number { callback.number = number }
        if let due = change.due { callback.due = due }
        log(.callbackAgreed(callback))
        return change.due != nil
    }

    /// Who answers is with the agent; who does not is called again, until that was often enough.
    mutating func dialled(_ outcome: DialOutcome, _ rules: CallbackRules, by agent: AgentID?) -> ConversationReply {
        guard state.work != nil else { return .unknown }
        guard state.isOpen, state.requestedEnd == nil else { return .alreadyEnded }
        guard let owner = state.owner, state.isDialing else { return .notDialing }
        if let agent, agent != owner.agent { return .notOwner }
        guard !state.isLeaving else { return .leaving }
        let retryAt = context.now + rules.gap
        log(.dialled(outcome, retryAt: retryAt))
        guard outcome != .connected else {
            noticeConnected()
            return .done
        }
        returnToQueue(owner, retryAt: retryAt)
        notice(
            "conversation.notReached",
            [.init("agent", .text(owner.agent.key)), .init("outcome", .text(outcome.rawValue))])
        if state.work?.callback?.attempts.count ?? 0 >= rules.attempts { requestEnd(.exhausted) }
        return .done
    }
}
