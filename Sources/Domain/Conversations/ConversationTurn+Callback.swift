internal import PhoneNumbers
internal import Primitives

/// Callbacks: the customer is called instead of waiting on the phone (docs/design/routing-semantics.md, section 8).
extension ConversationTurn {
    /// Converts a waiting contact to a callback, which keeps its position, skills and data.
    mutating func callBack(_ callback: Callback, boost: Int32) -> ConversationReply {
        guard let work = state.work else { return .unknown }
        guard state.isOpen, state.requestedEnd == nil else { return .alreadyEnded }
        guard !state.isLeased else { return .leased }
        // A customer who was called back, and waits again after a transfer, may request another callback.
        guard !state.isToBeCalled else { return .isCallback }
        guard state.owner == nil else { return .alreadyConnected }
        guard state.followUpEnd == nil else { return .followUpRefused(.noCallback) }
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

    /// Converts an overflowing contact to a callback, at the same position.
    /// - Returns: false if there is no valid number to call.
    mutating func callBackInstead(_ boost: Int32) -> Bool {
        guard let phone = state.work?.customer.first(where: { $0.name == "phone" })?.value,
            let number = try? PhoneNumber(phone).e164
        else { return false }
        return callBack(Callback(number: number), boost: boost) == .done
    }

    /// Changes the callback's number or time.
    /// - Returns: whether the time changed, in which case the ticket must leave its position.
    mutating func updateCallback(_ change: ConversationChange) -> Bool {
        guard var callback = state.work?.callback, change.number != nil || change.due != nil else { return false }
        if let number = change.number { callback.number = number }
        if let due = change.due { callback.due = due }
        log(.callbackAgreed(callback))
        return change.due != nil
    }

    /// Records a dial outcome. If the customer answered, the agent is connected. Otherwise the callback is retried, up
    /// to the limit of attempts.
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
