import Asterisk
import Testing

struct ARIEventTests {
    private func decode(_ json: String) throws -> ARIEvent? { try ARIEvent.decode(Array(json.utf8)) }

    @Test func `an incoming channel has its numbers and its endpoint`() throws {
        let event = try decode(
            """
            {"type": "StasisStart", "args": ["inbound", "trunk~a", "0"], "channel": {
                "id": "1.2", "name": "PJSIP/trunk~a-0000001f", "state": "Ring",
                "caller": {"name": "", "number": "+4930"},
                "dialplan": {"exten": "100", "app_name": "Stasis"}, "creationtime": "2027-01-01T12:00:00.000+0000"}}
            """)
        guard case .entered(let channel, let arguments) = event else {
            Issue.record("The event is \(String(describing: event)).")
            return
        }
        #expect(arguments == ["inbound", "trunk~a", "0"])
        #expect((channel.callerNumber, channel.dialledNumber, channel.endpoint) == ("+4930", "100", "trunk~a"))
        #expect(channel.isArriving && channel.isInApplication && channel.createdAt != nil)
    }

    @Test(arguments: [
        (#""StasisEnd""#, ARIEvent.left(channel: "c")),
        (#""ChannelDestroyed""#, .destroyed(channel: "c", sipStatus: nil, reason: nil)),
        (#""ChannelDestroyed", "tech_cause": 486"#, .destroyed(channel: "c", sipStatus: 486, reason: nil)),
        (#""ChannelDtmfReceived", "digit": "5""#, .keyPressed(channel: "c", key: "5")),
        (#""ChannelHold""#, .holdChanged(channel: "c", isHeld: true)),
        (#""ChannelUnhold""#, .holdChanged(channel: "c", isHeld: false)),
    ])
    func `an event of a known channel needs only its id`(fields: String, event: ARIEvent) throws {
        #expect(try decode(#"{"channel": {"id": "c"}, "type": \#(fields)}"#) == event)
    }

    @Test func `a playback names its channel as a target`() throws {
        let json =
            #"{"type": "PlaybackFinished", "playback": {"id": "p", "target_uri": "channel:c", "state": "failed"}}"#
        #expect(try decode(json) == .playbackFinished(channel: "c", playback: "p", isFailure: true))
    }

    @Test func `an unknown event is ignored`() throws {
        #expect(try decode(#"{"type": "ChannelTalkingStarted", "channel": 7}"#) == nil)
    }

    @Test(arguments: ["", "{}", #"{"type": "StasisEnd"}"#, #"{"type": "ChannelDtmfReceived", "channel": {"id": "c"}}"#])
    func `a malformed event throws`(json: String) {
        #expect(throws: (any Error).self) { try decode(json) }
    }
}
