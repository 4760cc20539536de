import TandemSDK

/// An event of Asterisk that Tandem uses.
package enum ARIEvent: Equatable, Sendable {
    /// A channel has entered the application: it has arrived, has been answered, or returns from the dial plan.
    case entered(ARIChannel, arguments: [String])
    /// A channel has left the application, by a hang-up or into the dial plan.
    case left(channel: String)
    case destroyed(channel: String, sipStatus: Int?)
    case keyPressed(channel: String, key: String)
    case holdChanged(channel: String, isHeld: Bool)
    case playbackFinished(channel: String, playback: String, isFailure: Bool)
    /// Another client has connected under the application's name.
    case applicationReplaced

    enum Kind: String, CaseIterable {
        case entered = "StasisStart"
        case left = "StasisEnd"
        case destroyed = "ChannelDestroyed"
        case keyPressed = "ChannelDtmfReceived"
        case held = "ChannelHold"
        case resumed = "ChannelUnhold"
        case playbackFinished = "PlaybackFinished"
        case applicationReplaced = "ApplicationReplaced"
    }

    /// Returns nil for an event of another type.
    /// - Throws: if the event is malformed.
    package static func decode(_ bytes: [UInt8]) throws -> ARIEvent? {
        try TandemJSON.decode(Message.self, from: bytes).event
    }

    package var channel: String? {
        switch self {
        case .entered(let channel, _): channel.id
        case .left(let id), .destroyed(let id, _), .keyPressed(let id, _), .holdChanged(let id, _),
            .playbackFinished(let id, _, _):
            id
        case .applicationReplaced: nil
        }
    }
}

private struct Message: Decodable {
    private enum Field: String, CodingKey {
        case type, channel, args, digit, playback, id, state
        case sipStatus = "tech_cause"
        case target = "target_uri"
    }

    let event: ARIEvent?

    init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: Field.self)
        func channel() throws -> String {
            try fields.nestedContainer(keyedBy: Field.self, forKey: .channel).decode(String.self, forKey: .id)
        }
        switch ARIEvent.Kind(rawValue: try fields.decode(String.self, forKey: .type)) {
        case .entered:
            event = try .entered(
                fields.decode(ARIChannel.self, forKey: .channel), arguments: fields.decode([String].self, forKey: .args)
            )
        case .left: event = try .left(channel: channel())
        case .destroyed:
            event = try .destroyed(channel: channel(), sipStatus: fields.decodeIfPresent(Int.self, forKey: .sipStatus))
        case .keyPressed: event = try .keyPressed(channel: channel(), key: fields.decode(String.self, forKey: .digit))
        case .held: event = try .holdChanged(channel: channel(), isHeld: true)
        case .resumed: event = try .holdChanged(channel: channel(), isHeld: false)
        case .playbackFinished:
            let playback = try fields.nestedContainer(keyedBy: Field.self, forKey: .playback)
            event = try .playbackFinished(
                channel: String(playback.decode(String.self, forKey: .target).trimmingPrefix("channel:")),
                playback: playback.decode(String.self, forKey: .id),
                isFailure: playback.decode(String.self, forKey: .state) == "failed")
        case .applicationReplaced: event = .applicationReplaced
        case nil: event = nil
        }
    }
}
