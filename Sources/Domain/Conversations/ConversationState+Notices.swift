internal import Primitives

extension ConversationState {
    /// The event fields that describe the current interaction.
    var noticeFields: [Notice.Pair] {
        guard let work else { return [] }
        var fields: [Notice.Pair] = [
            .init("queue", .text(currentQueue.key)), .init("mediaType", .text(work.media.description)),
        ]
        if work.isOutbound { fields.append(.init("direction", .text("outbound"))) }
        if work.routing.isFollowUp, let cause = work.followUp?.cause {
            fields.append(.init("followUp", .text(cause.rawValue)))
        }
        if let line = work.routing.line { fields.append(.init("serviceLine", .text(line.id))) }
        // Erasure does not cover events, so publish only a value that cannot be an address or a number.
        if let channel = work.attributes.first(where: { $0.name == "channel" })?.value,
            (1...32).contains(channel.utf8.count), channel.allSatisfy({ $0.isASCII && ($0.isLetter || $0 == "-") })
        {
            fields.append(.init("channel", .text(channel)))
        }
        return fields
    }
}
