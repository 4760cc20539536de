import AppCore

/// The settings of a trunk that suit one carrier, or one kind of carrier. They come from the carriers' guides.
struct TrunkPreset: APIModel {
    struct TrunkPresetSettings: APIModel {
        var host: String?
        var transport = SIPTransport.tls
        var srtp = true
        var authentication = Trunk.Authentication.address
        var registers = false
        var codecs: [Trunk.Codec] = [.ulaw, .alaw]
        var fromUser = Trunk.FromUser.callerId
        var identityHeader = Trunk.IdentityHeader.assertedIdentity
        var callsPerSecond: Int?
        var addresses: [String] = []
    }

    static let rules = [
        "settings": FieldRule(note: "Fields of a trunk."),
        "required": FieldRule(note: "The further fields that come from your account."),
        "steps": FieldRule(note: "What to do at the carrier, and what to enter."),
    ]

    let id: String
    let name: String
    let settings: TrunkPresetSettings
    let required: [String]
    let steps: [String]

    static var route: Route {
        Route(
            .get, "/telephony/trunk-presets", "List the settings for common carriers",
            access: .permission(.readTelephony)
        ) { _, _ in ItemList([twilio, telnyx, registering]) }
    }

    private static let twilio = TrunkPreset(
        id: "twilio", name: "Twilio",
        settings: .init(
            callsPerSecond: 1,
            addresses: [
                "54.172.60.0/30", "54.244.51.0/30", "54.171.127.192/30", "35.156.191.128/30", "54.65.63.192/30",
                "54.169.127.128/30", "54.252.254.64/30", "177.71.206.192/30",
            ]),
        required: ["host", "username", "password", "callerId"],
        steps: [
            "Create an Elastic SIP trunk, turn on Secure Trunking, and attach your numbers.",
            "Under Termination, choose a SIP URI and add a credential list. Here, enter that URI as the host, such as "
                + "example.pstn.twilio.com, with the user name and password.",
            "Under Origination, add the URI sip:ADDRESS:5061;transport=tls with Tandem's public address.",
            "Enter one of your Twilio numbers as the caller ID, and your account's calls a second if you have more than 1.",
        ])

    private static let telnyx = TrunkPreset(
        id: "telnyx", name: "Telnyx",
        settings: .init(
            host: "sip.telnyx.com", registers: true,
            addresses: [
                "192.76.120.10", "64.16.250.10", "192.76.120.31", "64.16.250.13", "185.246.41.140", "185.246.41.141",
                "103.115.244.145", "103.115.244.146",
            ]),
        required: ["username", "password", "callerId"],
        steps: [
            "Create a SIP connection of the type Credentials, and set its encrypted media to SRTP.",
            "Assign your numbers and an outbound voice profile to it.",
            "Enter its user name and password, and one of its numbers as the caller ID.",
            "Outside the United States, change the host to sip.telnyx.eu, sip.telnyx.ca or sip.telnyx.com.au.",
        ])

    private static let registering = TrunkPreset(
        id: "registering", name: "Carrier with registration",
        settings: .init(
            transport: .udp, srtp: false, registers: true, codecs: [.alaw, .ulaw], fromUser: .username,
            identityHeader: .preferredIdentity),
        required: ["host", "username", "password", "callerId"],
        steps: [
            "Enter the carrier's SIP domain or registrar as the host, with your SIP user name and password.",
            "Enter an outbound proxy or an authentication name only if the carrier gives you one.",
            "Enter your main number as the caller ID.",
            "If the carrier offers TLS and SRTP, choose both. UDP is not encrypted.",
        ])
}
