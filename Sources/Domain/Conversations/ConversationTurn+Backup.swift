internal import Primitives

/// Restores a conversation from a backup. Ended segments are unchanged. Open ones are closed, because the restored
/// cluster's queues and agents do not know them.
extension ConversationTurn {
    mutating func restore(_ bytes: [UInt8]) -> ConversationReply {
        if let existing = state.work { return .created(ConversationView(state, work: existing), isNew: false) }
        guard let after = state.restored(from: bytes), after.transcript?.canContinue(with: context.sealer) ?? true
        else {
            return .unknown
        }
        log(.restored(bytes))
        for participant in state.participants { participantLeft(participant, []) }
        guard state.isOpen, let media = state.work?.media else { return .done }
        // The customer of a call or chat is no longer connected. Other work waits again, with its original waiting
        // time. A snooze continues, and a chat that was followed up does not depend on its customer's connection.
        let isInterrupted = media == .voice || media == .chat && state.work?.followUp == nil
        if state.isLeased {
            // The holder's own state need not match the backup, so the lease does not continue.
            if isInterrupted { endSelfService(as: .failed) } else { expireLease() }
            return .done
        }
        if isInterrupted, state.requestedEnd == nil { log(.endWished(.failed)) }
        withdrawn(state.ticket, wasConnected: state.owner != nil, triedDirect: false, [])
        return .done
    }
}

extension ConversationState {
    var copy: ConversationReply {
        guard work != nil else { return .unknown }
        var writer = ByteWriter()
        encodeState(into: &writer)
        return .copy(writer.bytes)
    }

    /// Returns nil if the bytes are not a valid conversation.
    func restored(from bytes: [UInt8]) -> ConversationState? {
        var reader = ByteReader(bytes)
        guard var state = try? ConversationState(key: id.key, decodingState: &reader), (try? reader.finish()) != nil,
            state.work != nil, state.lastTicket < .max / 2
        else { return nil }
        state.transcript?.inherit()
        // A backup has no statistics to correct.
        state.firstReplies = []
        // The real duration of open segments is unknown, and no agent has a slot for them.
        for index in state.segments.indices {
            let segment = state.segments[index]
            guard segment.state == .connected || segment.state == .wrapUp else { continue }
            state.segments[index].state = .completed
            state.segments[index].ended = segment.ended ?? segment.connected ?? segment.offered
        }
        return state
    }
}
