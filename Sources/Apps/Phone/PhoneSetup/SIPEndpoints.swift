import AppCore
import Asterisk

/// Asterisk's configuration of trunks and phones. Every value in it has passed its kind's checks.
package enum SIPEndpoints {
    private typealias Options = [(name: String, value: String?)]

    package static func configuration(of plan: DialPlan) -> String {
        let trunks = plan.trunks.filter(\.value.enabled).sorted { $0.key < $1.key }.map(sections)
        return (trunks + plan.phones.sorted { $0.key < $1.key }.map(sections)).joined()
    }

    private static func sections(_ id: String, _ trunk: Trunk) -> String {
        let outgoing = trunk.outgoingEndpoint(id)
        var text = trunk.endpoints(id).sorted().map { endpoint($0, of: trunk, id: id) }.joined()
        let checks = trunk.checksHealth ? "30" : "0"
        text += section(
            outgoing, "aor", [("contact", uri(trunk)), ("outbound_proxy", proxy(trunk)), ("qualify_frequency", checks)])
        if let name = trunk.digestEndpoint {
            text += section(name, "auth", [("username", trunk.username), ("password", trunk.password)])
        }
        if let login = login(id, trunk) {
            let user = trunk.authUsername ?? trunk.username
            text += section(login, "auth", [("username", user), ("password", trunk.password)])
        }
        return text + identification(id, trunk) + registration(id, trunk)
    }

    private static func endpoint(_ name: String, of trunk: Trunk, id: String) -> String {
        let isOutgoing = name == trunk.outgoingEndpoint(id)
        let isDigest = name == trunk.digestEndpoint
        let identity = trunk.identityHeader ?? .assertedIdentity
        // A registered trunk's calls arrive on the connection that Tandem has opened and verified.
        let returnsUnverified = !isOutgoing && !trunk.registers && trunk.verifiesReturnPath != true
        var options: Options = [
            ("aors", isOutgoing ? name : nil), ("identify_by", isDigest ? "auth_username" : "ip"),
            ("auth", isDigest ? name : nil), ("outbound_auth", login(id, trunk)), ("outbound_proxy", proxy(trunk)),
            (
                "transport",
                trunk.transport == .tls && returnsUnverified ? AsteriskFolder.returnTransport : trunk.transport.rawValue
            ),
            ("from_user", trunk.fromUser == .username ? trunk.account?.user : nil),
            ("from_domain", trunk.effectiveFromDomain), ("contact_user", trunk.registers ? trunk.account?.user : nil),
            ("send_pai", identity == .assertedIdentity ? "yes" : nil),
            ("send_rpid", identity == .remotePartyId ? "yes" : nil), ("trust_id_inbound", "yes"),
            ("user_eq_phone", trunk.marksPhoneNumbers == true ? "yes" : nil), ("use_ptime", "yes"),
            ("dtmf_mode", (trunk.keys ?? .automatic).option), ("timers", (trunk.sessionTimers ?? .automatic).option),
        ]
        options +=
            [("trust_id_outbound", "yes"), ("ignore_183_without_sdp", "yes")] + transfers(trunk.acceptsTransfers)
        if trunk.transport == .tls, !isOutgoing, !trunk.srtp {
            options += [("media_encryption", "sdes"), ("media_encryption_optimistic", "yes")]
        }
        // An access list cannot hold names.
        let ranges = trunk.addresses.filter { IPNetwork($0) != nil }
        if !trunk.addresses.isEmpty, isDigest || (trunk.registers && ranges == trunk.addresses) {
            options += [("deny", "0.0.0.0/0"), ("deny", "::/0")] + ranges.map { ("permit", $0) }
        }
        return endpoint(name, codecs: trunk.codecs, srtp: trunk.srtp, options)
    }

    /// Each name has its own section, because Asterisk drops a section if one of its names does not resolve.
    private static func identification(_ id: String, _ trunk: Trunk) -> String {
        guard let name = trunk.unchallengedEndpoint(id) else { return "" }
        let ranges = trunk.sources.filter { IPNetwork($0) != nil }
        let groups = [ranges].filter { !$0.isEmpty } + trunk.sources.filter { !ranges.contains($0) }.map { [$0] }
        return groups.enumerated().map { number, group in
            section("\(name)~\(number)", "identify", [("endpoint", name)] + group.map { ("match", $0) })
        }.joined()
    }

    private static func registration(_ id: String, _ trunk: Trunk) -> String {
        guard let address = trunk.registeredAddress else { return "" }
        // A random `line` parameter in the contact identifies calls from any of the carrier's servers. Only an access
        // list could restrict those to `addresses`.
        let usesLine = trunk.addresses.allSatisfy { IPNetwork($0) != nil }
        // Asterisk registers again only if this section changes, so the endless retries vary with the credentials.
        let credentials = "\(trunk.authUsername ?? "") \(trunk.password ?? "")"
        let retries = 1_000_000 + credentials.utf8.reduce(0) { ($0 * 257 + Int($1)) % 999_983 }
        let options: Options = [
            ("server_uri", uri(trunk)), ("client_uri", "sip:\(address)"), ("outbound_auth", login(id, trunk)),
            ("outbound_proxy", proxy(trunk)), ("transport", trunk.transport.rawValue),
            ("contact_user", trunk.account?.user), ("line", usesLine ? "yes" : nil),
            ("endpoint", usesLine ? trunk.unchallengedEndpoint(id) : nil), ("expiration", "600"),
            ("max_random_initial_delay", "1"), ("retry_interval", "30"), ("forbidden_retry_interval", "300"),
            ("fatal_retry_interval", "300"), ("max_retries", "\(retries)"),
        ]
        return section("trunk~\(id)", "registration", options)
    }

    /// The name of the credentials that answer the peer's challenges.
    private static func login(_ id: String, _ trunk: Trunk) -> String? { trunk.password.map { _ in "trunk~\(id)" } }

    /// Asterisk looks for NAPTR and SRV records only if a URI has no port.
    private static func uri(_ trunk: Trunk) -> String {
        "sip:\(trunk.uriHost)\(trunk.port.map { ":\($0)" } ?? "")\\;transport=\(trunk.transport)"
    }

    private static func proxy(_ trunk: Trunk) -> String? {
        trunk.proxy.map { "sip:\($0)\\;transport=\(trunk.transport)\\;lr" }
    }

    private static func sections(_ id: String, _ phone: DeskPhone) -> String {
        guard phone.password != nil else { return "" }
        let options: Options = [
            ("aors", id), ("identify_by", "username,auth_username"), ("auth", id), ("rewrite_contact", "yes"),
        ]
        return endpoint(
            id, codecs: [.alaw, .ulaw, .g722], srtp: phone.srtp, options + transfers(phone.acceptsTransfers))
            + section(id, "aor", [("max_contacts", "1"), ("remove_existing", "yes"), ("qualify_frequency", "60")])
            + section(id, "auth", [("username", id), ("password", phone.password)])
    }

    /// Asterisk passes a peer's transfer on to the applications, because its own would bypass the outbound routes.
    private static func transfers(_ areAccepted: Bool?) -> Options {
        guard areAccepted == true else { return [("allow_transfer", "no")] }
        return [("allow_transfer", "yes"), ("set_var", "PJSIP_TRANSFER_HANDLING()=ari-only")]
    }

    private static func endpoint(_ name: String, codecs: [Trunk.Codec], srtp: Bool, _ options: Options) -> String {
        let common: Options = [
            ("context", AsteriskFolder.context), ("disallow", "all"),
            ("allow", codecs.map(\.rawValue).joined(separator: ",")), ("direct_media", "no"),
            ("rtp_symmetric", "yes"), ("rtp_timeout", "300"), ("rtp_keepalive", "5"), ("send_connected_line", "no"),
            ("media_encryption", srtp ? "sdes" : nil),
        ]
        return section(name, "endpoint", common + options)
    }

    private static func section(_ name: String, _ type: String, _ options: Options) -> String {
        "[\(name)]\ntype=\(type)\n" + options.compactMap { name, value in value.map { "\(name)=\($0)\n" } }.joined()
    }
}

extension Trunk.Keys {
    /// Asterisk accepts INFO in every mode.
    fileprivate var option: String { self == .automatic ? "auto" : rawValue }
}

extension Trunk.SessionTimers {
    fileprivate var option: String {
        switch self {
        case .automatic: "yes"
        case .always: "always"
        case .off: "no"
        }
    }
}
