import Asterisk

/// Asterisk's configuration of trunks and phones. Every value in it has passed its kind's checks.
package enum SIPEndpoints {
    private typealias Options = [(name: String, value: String?)]

    package static func configuration(of plan: DialPlan) -> String {
        let trunks = plan.trunks.filter(\.value.enabled).sorted { $0.key < $1.key }.map(sections)
        return (trunks + plan.phones.sorted { $0.key < $1.key }.map(sections)).joined()
    }

    private static func sections(_ id: String, _ trunk: Trunk) -> String {
        let name = trunk.endpoint(id)
        let host = trunk.host.contains(":") ? "[\(trunk.host)]" : trunk.host
        let peer = "\(host):\(trunk.port ?? (trunk.transport == .tls ? 5_061 : 5_060))"
        let uri = "sip:\(peer)\\;transport=\(trunk.transport)"
        let isDigest = trunk.authentication == .digest
        let credentials = trunk.password == nil ? nil : name
        var options: Options = [
            ("identify_by", isDigest ? "auth_username" : "ip"), ("auth", isDigest ? name : nil),
            ("outbound_auth", credentials), ("transport", trunk.transport.rawValue), ("send_pai", "yes"),
            ("trust_id_inbound", "yes"),
        ]
        if isDigest, !trunk.addresses.isEmpty {
            options += [("deny", "0.0.0.0/0"), ("deny", "::/0")] + trunk.addresses.map { ("permit", $0) }
        }
        var text = endpoint(name, codecs: trunk.codecs, srtp: trunk.srtp, options)
        text += section(name, "aor", [("contact", uri), ("qualify_frequency", trunk.checksHealth ? "30" : "0")])
        if credentials != nil {
            text += section(name, "auth", [("username", trunk.username), ("password", trunk.password)])
        }
        if !isDigest { text += section(name, "identify", [("endpoint", name)] + trunk.addresses.map { ("match", $0) }) }
        guard trunk.registers, let user = trunk.username else { return text }
        let registration: Options = [
            ("server_uri", uri), ("client_uri", "sip:\(user)@\(host)"), ("outbound_auth", credentials),
            ("transport", trunk.transport.rawValue), ("contact_user", user), ("retry_interval", "30"),
            ("forbidden_retry_interval", "300"), ("fatal_retry_interval", "300"), ("max_retries", "1000000"),
        ]
        return text + section(name, "registration", registration)
    }

    private static func sections(_ id: String, _ phone: DeskPhone) -> String {
        guard phone.password != nil else { return "" }
        let options: Options = [("identify_by", "username,auth_username"), ("auth", id), ("rewrite_contact", "yes")]
        return endpoint(id, codecs: [.alaw, .ulaw, .g722], srtp: phone.srtp, options)
            + section(id, "aor", [("max_contacts", "1"), ("remove_existing", "yes"), ("qualify_frequency", "60")])
            + section(id, "auth", [("username", id), ("password", phone.password)])
    }

    /// A peer's own transfers are refused, because they would bypass the outbound routes.
    private static func endpoint(_ name: String, codecs: [Trunk.Codec], srtp: Bool, _ options: Options) -> String {
        let common: Options = [
            ("context", AsteriskFolder.context), ("aors", name), ("disallow", "all"),
            ("allow", codecs.map(\.rawValue).joined(separator: ",")), ("direct_media", "no"), ("allow_transfer", "no"),
            ("rtp_symmetric", "yes"), ("rtp_timeout", "300"), ("rtp_keepalive", "5"), ("send_connected_line", "no"),
            ("media_encryption", srtp ? "sdes" : nil),
        ]
        return section(name, "endpoint", common + options)
    }

    private static func section(_ name: String, _ type: String, _ options: Options) -> String {
        "[\(name)]\ntype=\(type)\n" + options.compactMap { name, value in value.map { "\(name)=\($0)\n" } }.joined()
    }
}
