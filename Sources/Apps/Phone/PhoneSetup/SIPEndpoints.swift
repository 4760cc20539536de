import AppCore
import Asterisk

/// Asterisk's configuration of trunks and phones. Every value in it has passed its kind's checks.
package enum SIPEndpoints {
    /// The proxies in front of Asterisk, which then identify the peers and check their passwords and certificates.
    package struct Routes: Equatable, Sendable {
        package let calls: ProxyRoute
        /// Nil if another machine registers the trunks.
        package let registrations: ProxyRoute?

        package init(calls: ProxyRoute, registrations: ProxyRoute?) {
            self.calls = calls
            self.registrations = registrations
        }
    }

    private typealias Options = [(name: String, value: String?)]

    private static let proxiedIdentifiers = "header,auth_username"

    package static func configuration(of plan: DialPlan, through routes: Routes? = nil) -> String {
        let trunks = plan.trunks.filter(\.value.enabled).sorted { $0.key < $1.key }.map { sections($0, $1, routes) }
        return (trunks + plan.phones.sorted { $0.key < $1.key }.map { sections($0, $1, routes?.calls) }).joined()
    }

    /// Returns the sections with the credentials of registrations, by name.
    static func registrationLogins(of plan: DialPlan) -> [String: String] {
        plan.trunks.filter { $0.value.enabled && $0.value.registers }.reduce(into: [:]) { logins, entry in
            if let name = registrationLogin(entry.key, entry.value) { logins[name] = credentials(name, entry.value) }
        }
    }

    private static func sections(_ id: String, _ trunk: Trunk, _ routes: Routes?) -> String {
        let route = routes?.calls
        let outgoing = trunk.outgoingEndpoint(id)
        var text = trunk.endpoints(id).sorted().map { endpoint($0, of: trunk, id: id, route) }.joined()
        // A check must outlast a silent server, to reach the next in the DNS. The proxy reports any response as 200.
        let checks: Options = [
            ("qualify_frequency", "30"), ("qualify_timeout", "25"), ("qualify_2xx_only", route.map { _ in "yes" }),
        ]
        let target: Options = [("contact", uri(trunk, route)), ("outbound_proxy", proxy(trunk, route))]
        text += section(outgoing, "aor", target + (trunk.checksHealth ? checks : []))
        if let name = trunk.digestEndpoint, route == nil {
            text += section(name, "auth", [("username", trunk.username), ("password", trunk.password)])
        }
        if let login = login(id, trunk) { text += credentials(login, trunk) }
        guard let routes else { return text + identification(id, trunk) + registration(id, trunk, nil) }
        text += trunk.endpoints(id).sorted().map(identificationByProxy).joined()
        return text + (routes.registrations.map { registration(id, trunk, $0) } ?? "")
    }

    private static func endpoint(_ name: String, of trunk: Trunk, id: String, _ route: ProxyRoute?) -> String {
        let isOutgoing = name == trunk.outgoingEndpoint(id)
        let isDigest = name == trunk.digestEndpoint
        let identity = trunk.identityHeader ?? .assertedIdentity
        // Asterisk would end the call when it cannot send a refresh. The peer then refreshes the session itself.
        let timers = route == nil && trunk.needsReturnPath(on: name, id: id) ? .off : trunk.sessionTimers ?? .automatic
        var options: Options = [
            ("aors", isOutgoing ? name : nil),
            ("identify_by", route != nil ? proxiedIdentifiers : isDigest ? "auth_username" : "ip"),
            ("auth", isDigest && route == nil ? name : nil), ("outbound_auth", login(id, trunk)),
            ("outbound_proxy", proxy(trunk, route)), ("transport", route == nil ? trunk.transport.rawValue : "udp"),
            ("from_user", trunk.fromUser == .username ? trunk.account?.user : nil),
            ("from_domain", trunk.effectiveFromDomain ?? route?.host),
            ("contact_user", trunk.registers ? trunk.account?.user : nil),
            ("send_pai", identity == .assertedIdentity ? "yes" : nil),
            ("send_rpid", identity == .remotePartyId ? "yes" : nil), ("trust_id_inbound", "yes"),
            ("user_eq_phone", trunk.marksPhoneNumbers == true ? "yes" : nil), ("use_ptime", "yes"),
            ("dtmf_mode", (trunk.keys ?? .automatic).option), ("timers", timers.option),
        ]
        options += [("trust_id_outbound", "yes"), ("ignore_183_without_sdp", "yes")]
        // A carrier can play its ringing tone from one server, and the call from another.
        options += [("accept_multiple_sdp_answers", "yes")] + transfers(trunk.acceptsTransfers)
        let encrypts = trunk.srtp || name == trunk.encryptingEndpoint(id)
        if trunk.transport == .tls, !isOutgoing, !encrypts {
            options += [("media_encryption", "sdes"), ("media_encryption_optimistic", "yes")]
        }
        if route == nil, let ranges = trunk.permittedRanges(of: name) {
            options += [("deny", "0.0.0.0/0"), ("deny", "::/0")] + ranges.map { ("permit", $0) }
        }
        return endpoint(name, codecs: trunk.codecs, srtp: encrypts, options)
    }

    /// Asterisk reads only 63 characters of a user name, so it finds a longer endpoint by a header.
    private static func identificationByProxy(_ name: String) -> String {
        guard name.count > 63 else { return "" }
        return section(name, "identify", [("endpoint", name), ("match_header", "Tandem-Endpoint: \(name)")])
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

    private static func registration(_ id: String, _ trunk: Trunk, _ route: ProxyRoute?) -> String {
        guard let address = trunk.registeredAddress else { return "" }
        let usesLine = trunk.usesLine && route == nil
        let line = route.map { ProxyPlan.line(of: trunk, id: id, key: $0.key) }
        // Asterisk registers again only if this section changes, so the endless retries vary with the credentials.
        let secret = "\(trunk.authUsername ?? "") \(trunk.password ?? "")"
        let login = registrationLogin(id, trunk)
        let retries = 1_000_000 + secret.utf8.reduce(0) { ($0 * 257 + Int($1)) % 999_983 }
        let options: Options = [
            ("server_uri", uri(trunk, route)), ("client_uri", "sip:\(address)"), ("outbound_auth", login),
            ("outbound_proxy", proxy(trunk, route, line: line)),
            ("transport", route == nil ? trunk.transport.rawValue : "udp"),
            ("contact_user", trunk.account?.user), ("line", usesLine ? "yes" : nil),
            ("endpoint", usesLine ? trunk.unchallengedEndpoint(id) : nil), ("expiration", "600"),
            ("max_random_initial_delay", "1"), ("retry_interval", "30"), ("forbidden_retry_interval", "300"),
            ("fatal_retry_interval", "300"), ("max_retries", "\(retries)"),
        ]
        return section("trunk~\(id)", "registration", options) + (login.map { credentials($0, trunk) } ?? "")
    }

    /// The name of the credentials that answer the peer's challenges.
    private static func login(_ id: String, _ trunk: Trunk) -> String? { trunk.password.map { _ in "trunk~\(id)" } }

    /// The name changes with the account and the carrier, so that the earlier registration keeps its own credentials.
    private static func registrationLogin(_ id: String, _ trunk: Trunk) -> String? {
        trunk.password.map { _ in "login~" + ProxyPlan.line(of: trunk, id: id, key: "login") }
    }

    private static func credentials(_ name: String, _ trunk: Trunk) -> String {
        section(name, "auth", [("username", trunk.authUsername ?? trunk.username), ("password", trunk.password)])
    }

    /// Asterisk looks for NAPTR and SRV records only if a URI has no port.
    private static func uri(_ trunk: Trunk, _ route: ProxyRoute?) -> String {
        "sip:\(trunk.uriHost)\(trunk.port.map { ":\($0)" } ?? "")"
            + (route == nil ? "\\;transport=\(trunk.transport)" : "")
    }

    private static func proxy(_ trunk: Trunk, _ route: ProxyRoute?, line: String? = nil) -> String? {
        guard let route else { return trunk.proxy.map { "sip:\($0)\\;transport=\(trunk.transport)\\;lr" } }
        let peer = trunk.transport == .tls ? "verified" : "trunk"
        return route.option([("peer", peer), ("over", trunk.transport.rawValue), ("hop", trunk.proxy), ("line", line)])
    }

    private static func sections(_ id: String, _ phone: DeskPhone, _ route: ProxyRoute?) -> String {
        guard phone.password != nil else { return "" }
        func endpoint(_ options: Options) -> String {
            let all = [("aors", id)] + options + transfers(phone.acceptsTransfers)
            return Self.endpoint(id, codecs: [.alaw, .ulaw, .g722], srtp: phone.srtp, all)
        }
        if let route {
            let proxy = route.option([("peer", "phone"), ("phone", id)])
            let options: Options = [
                ("identify_by", proxiedIdentifiers), ("outbound_proxy", proxy), ("from_domain", route.host),
            ]
            return endpoint(options) + section(id, "aor", [("contact", "sip:\(id)@\(route.host)")])
                + identificationByProxy(id)
        }
        return endpoint([("identify_by", "username,auth_username"), ("auth", id), ("rewrite_contact", "yes")])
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
