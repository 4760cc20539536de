import AppCore
import Database
import JSONDocuments
import PhoneNumbers

package enum SIPTransport: String, Choice {
    case tls, tcp, udp

    static let srtpRule = FieldRule(
        title: "Encrypt audio (SRTP)", note: "Needs TLS, and is off without it.", standard: true)
    static let srtpFlag = EncryptionFlag("srtp") { ($0["transport"]?.text ?? tls.rawValue) == tls.rawValue }
}

extension PhoneNumberFormat: Choice {}

/// A SIP connection to a carrier or another phone system.
package struct Trunk: ConfigurationKind {
    package enum Authentication: String, Choice {
        case digest, address
    }

    package enum Codec: String, Choice {
        case ulaw, alaw, g722
    }

    package enum FromUser: String, Choice {
        case callerId, username
    }

    package enum IdentityHeader: String, Choice {
        case assertedIdentity, preferredIdentity, remotePartyId, omitted
    }

    package enum DialFormat: String, Choice {
        case international, national
    }

    package enum CallerIdFormat: String, Choice {
        case e164, digits, national
    }

    package enum Keys: String, Choice {
        case automatic, rfc4733, info, inband
    }

    package enum SessionTimers: String, Choice {
        case automatic, always, off
    }

    private static let hostName = "(?:[A-Za-z0-9-]+\\.)*[A-Za-z][A-Za-z0-9-]*"

    package static let info = KindInfo.telephony(
        "trunks", "Trunks", "trunk", "SIP connections to carriers and other phone systems.")
    package static let refusesDeletionInUse = true
    package static let encryptionFlag: EncryptionFlag? = SIPTransport.srtpFlag
    package static let rules = [
        "name": FieldRule(.text(1...200)),
        "host": FieldRule(.text(1...253), note: "The peer's SIP domain, host name or IP address."),
        "port": FieldRule(
            .integer(1...65_535), note: "Default: from the host's SRV records, or else 5061 for TLS and 5060 otherwise."
        ),
        "proxy": FieldRule(
            .text(1...259), title: "Outbound proxy",
            note: "A host, with a port if needed, that gets all requests in place of the peer's host."),
        "transport": FieldRule(note: "A TLS trunk refuses calls that arrive unencrypted.", standard: "tls"),
        "srtp": SIPTransport.srtpRule,
        "isPrivate": FieldRule(
            title: "The connection is private",
            note: "Such as a VPN or a leased line. Callers can then pay by card although the call is not encrypted.",
            standard: false),
        "authentication": FieldRule(
            note: "How incoming calls prove their origin. A registered trunk also accepts its carrier's calls.",
            standard: "digest"),
        "username": FieldRule(
            .text(1...64), title: "User name",
            note: "Also answers the peer's challenges. It can have the form user@domain."),
        "authUsername": FieldRule(
            .text(1...128), title: "Authentication name", note: "Answers challenges, if it differs from the user name."),
        "password": FieldRule(.text(1...200), isSecret: true),
        "addresses": FieldRule(
            .text(1...253),
            note: "Incoming calls must come from these hosts, IP addresses or ranges, such as 192.0.2.0/24.",
            standard: [], count: 0...100, unique: ""),
        "registers": FieldRule(title: "Register with the peer", standard: false),
        "checksHealth": FieldRule(
            title: "Check health", note: "Sends OPTIONS every 30 seconds, and skips a trunk that does not respond.",
            standard: true),
        "maximumChannels": FieldRule(.integer(1...100_000), note: "Calls at once, in both directions."),
        "callsPerSecond": FieldRule(
            .integer(1...1_000), title: "New calls a second",
            note: "Outgoing calls wait their turn. Without a value, they slow down when the carrier refuses them."),
        "acceptsTransfers": FieldRule(
            title: "Accept transfers (SIP REFER)",
            note: "The outbound routes apply. Before Asterisk 22.11, a request with Refer-Sub: false crashes it.",
            standard: false),
        "rescuesCalls": FieldRule(
            title: "Keep calls after a failure",
            note: "Moves a call to a working Asterisk by a re-INVITE. Needs the SIP proxy. Make a test call first.",
            standard: false),
        "codecs": FieldRule(standard: ["alaw", "ulaw"], count: 1...3, unique: ""),
        "callerId": FieldRule(.text(1...16), title: "Caller ID", note: "Shown if neither queue nor user has a number."),
        "passesCallerId": FieldRule(
            title: "Pass on the caller's number",
            note: "Forwarded and transferred calls show it. For other phone systems; carriers often refuse it.",
            standard: false),
        "plusPrefix": FieldRule(
            .text(0...16), title: "International prefix", note: "Replaces the + of a dialled number, such as 00.",
            standard: "+"),
        "dialFormat": FieldRule(
            title: "Format of dialled numbers", note: "National applies within the organization's country.",
            standard: "international"),
        "callerIdFormat": FieldRule(title: "Format of the caller ID", standard: "e164"),
        "nationalPrefix": FieldRule(
            .text(0...16), note: "Replaces + and the calling code in the national format.", standard: "0"),
        "fromUser": FieldRule(
            title: "User in From", note: "With the user name, only the identity header has the caller ID.",
            standard: "callerId"),
        "fromDomain": FieldRule(
            .text(1...253), title: "Domain in From",
            note: "Default: Tandem's address with the caller ID, and the peer's domain with the user name."),
        "identityHeader": FieldRule(note: "Carries the caller ID of outgoing calls.", standard: "assertedIdentity"),
        "marksPhoneNumbers": FieldRule(title: "Add user=phone to numbers", standard: false),
        "keys": FieldRule(
            title: "Keys (DTMF)",
            note: "Automatic uses RFC 4733 if the peer does, and otherwise tones. INFO is always accepted.",
            standard: "automatic"),
        "sessionTimers": FieldRule(note: "Automatic refreshes a call if the peer asks for it.", standard: "automatic"),
        "numberFormat": FieldRule(
            title: "Format of callers' numbers",
            note: "Of those without + or a leading 0. Automatic weighs both readings by the numbering plans.",
            standard: "automatic"),
        "enabled": FieldRule(standard: true),
    ]

    package let name: String
    let host: String
    let port: Int?
    let proxy: String?
    package let transport: SIPTransport
    let srtp: Bool
    package let isPrivate: Bool?
    let authentication: Authentication
    let username: String?
    let authUsername: String?
    let password: String?
    let addresses: [String]
    let registers: Bool
    package let checksHealth: Bool
    package let maximumChannels: Int?
    package let callsPerSecond: Int?
    let acceptsTransfers: Bool?
    package let rescuesCalls: Bool?
    let codecs: [Codec]
    package let callerId: String?
    package let passesCallerId: Bool
    let plusPrefix: String
    let dialFormat: DialFormat?
    let callerIdFormat: CallerIdFormat?
    let nationalPrefix: String?
    let fromUser: FromUser?
    let fromDomain: String?
    let identityHeader: IdentityHeader?
    let marksPhoneNumbers: Bool?
    let keys: Keys?
    let sessionTimers: SessionTimers?
    let numberFormat: PhoneNumberFormat?
    package let enabled: Bool

    package var secretDestination: [String] { [host, proxy ?? ""] }

    /// The proxy without its port and brackets.
    var proxyHost: String? { proxy?.replacing(/:[0-9]+$/, with: "").filter { !"[]".contains($0) } }

    /// Whether Asterisk recognizes the trunk's calls by a name, whose addresses can change.
    package var isKnownByName: Bool { enabled && sources.contains { IPNetwork($0) == nil } }

    /// The hosts and ranges whose calls are not challenged.
    var sources: [String] {
        guard authentication == .address || registers else { return [] }
        return addresses.isEmpty ? [proxyHost ?? host] : addresses
    }

    package func problems(checkedWith services: Services) -> [FieldProblem] {
        var checks = KindChecks(services, division: nil)
        checks.expect(
            host.fits(pattern: "[A-Za-z0-9.-]+|[0-9A-Fa-f:]*:[0-9A-Fa-f]*:[0-9A-Fa-f:]*"), "/host",
            "must be a host name or an IP address, without sip: or a port")
        checks.expect(!srtp || transport == .tls, "/srtp", "needs TLS, which protects its keys")
        checks.expect(
            proxy.map(Self.isProxy) != false, "/proxy",
            "must be a host name or an IP address, with a port if needed, such as proxy.example:5070")
        checks.expect(
            fromDomain?.fits(pattern: "[A-Za-z0-9.-]+") != false, "/fromDomain", "must be a domain or an IPv4 address")
        for (pointer, name) in [("/username", username), ("/authUsername", authUsername)] {
            checks.expect(
                name?.fits(pattern: "[A-Za-z0-9._+-]+(?:@[A-Za-z0-9.-]+)?") != false, pointer,
                "must be letters, digits or . _ + -, which @ and a domain can follow")
        }
        checks.expectPassword(password)
        if authentication == .digest || registers || fromUser == .username || authUsername != nil {
            checks.expect(
                username != nil, "/username",
                "is required for digest authentication, registration, an authentication name and the user name in From")
        }
        checks.expect(
            authentication == .digest || registers || !addresses.isEmpty, "/addresses",
            "is required for authentication by address")
        for (index, address) in addresses.enumerated() {
            let isRange =
                IPNetwork(address) != nil && address.fits(pattern: "[0-9A-Fa-f:./]+") && !address.hasSuffix("/0")
            let allowsName = authentication == .address || registers
            checks.expect(
                isRange || (allowsName && address.fits(pattern: Self.hostName)), "/addresses/\(index)",
                "must be an IP address or a range such as 192.0.2.0/24. With registration, or authentication by "
                    + "address, it can also be a host name")
        }
        checks.expectNumber(callerId, at: "/callerId")
        checks.expect(plusPrefix.fits(pattern: "[+0-9]*"), "/plusPrefix", "must be + or digits")
        checks.expect(
            nationalPrefix?.allSatisfy { "0123456789".contains($0) } != false, "/nationalPrefix", "must be digits")
        checks.expect(keys != .inband || !codecs.contains(.g722), "/keys", "cannot be tones with the codec G.722")
        return checks.problems
    }

    private static func isProxy(_ text: String) -> Bool {
        guard let match = text.wholeMatch(of: /(?:[A-Za-z0-9.\-]+|\[([0-9A-Fa-f:]+)\])(?::([0-9]{1,5}))?/) else {
            return false
        }
        return match.1.map { IPNetwork(String($0)) != nil } != false
            && match.2.flatMap { Int($0) }.map((1...65_535).contains) != false
    }

    package static func didChange(
        _ id: String, from old: Trunk?, to new: Trunk?, _ services: Services, in transaction: Transaction
    ) async throws {
        guard let new else { return }
        guard new.username == nil || new.password != nil else {
            throw Problem.invalid("/password", "is required with a user name")
        }
        try await requireUnique(id, at: "/username", limit: 500, services, in: transaction, by: \.digestEndpoint)
        if let name = new.digestEndpoint,
            try await ConfigurationStore<DeskPhone>(services).document(name, in: transaction) != nil
        {
            throw Problem.invalid("/username", "is already the id of a desk phone")
        }
    }
}
