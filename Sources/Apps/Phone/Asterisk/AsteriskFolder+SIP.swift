import AppCore
import Foundation

/// The transports and the global options of SIP.
extension AsteriskFolder {
    static let userAgent = "Tandem"

    /// The authorities that the certificates of carriers must come from.
    var authorityFile: String { settings.sip.authority ?? "/etc/ssl/certs/ca-certificates.crt" }

    /// A comment that changes with the certificate or its key. A reload of the endpoints makes Asterisk read both.
    package var certificateStamp: String {
        [settings.sip.certificate, settings.sip.key].compactMap(\.self).map { path in
            let file = try? FileManager.default.attributesOfItem(
                atPath: URL(filePath: path).resolvingSymlinksInPath().path)
            return "; \(path) \((file?[.modificationDate] as? Date)?.timeIntervalSince1970 ?? 0)\n"
        }.joined()
    }

    /// Behind the proxy, Asterisk speaks only UDP, and the proxy names each request's endpoint.
    private var proxiedTransport: String {
        let media = settings.sip.publicAddress.map { "external_media_address=\($0)\n" } ?? ""
        return """
            [udp]
            type=transport
            protocol=udp
            bind=\(ProxyRoute.address(settings.sip.host, settings.sip.port))
            \(media)[\(ProxyFolder.probeEndpoint)]
            type=endpoint
            identify_by=auth_username

            """
    }

    private func directTransports() -> String {
        let sip = settings.sip
        var text = transport("udp", port: sip.port) + transport("tcp", port: sip.port)
        if let certificate = sip.certificate, let key = sip.key {
            // `sslv23` negotiates the version. OpenSSL 3 refuses those before TLS 1.2.
            let files = """
                cert_file=\(certificate)
                priv_key_file=\(key)
                ca_list_file=\(authorityFile)
                method=sslv23

                """
            text += transport("tls", port: sip.tlsPort) + files + "verify_server=yes\nallow_wildcard_certs=yes\n"
        }
        return text
    }

    func sipConfiguration() -> String {
        let text = settings.proxy == nil ? directTransports() : proxiedTransport
        // With these timers a trunk that does not respond is given up after 8 seconds, not 32.
        return """
            [system]
            type=system
            timer_t1=125
            timer_b=8000
            accept_multiple_sdp_answers=yes
            [global]
            type=global
            user_agent=\(Self.userAgent)
            endpoint_identifier_order=\(settings.proxy == nil ? "auth_username,ip,username" : "header,auth_username")
            max_initial_qualify_time=1
            norefersub=no
            ignore_uri_user_options=yes
            keep_alive_interval=30
            [\(SecurityLog.listName)]
            type=acl
            acl=\(SecurityLog.listName)
            \(text)#include \(Include.endpoints.file)
            """
    }

    private func transport(_ kind: String, port: Int) -> String {
        let sip = settings.sip
        let host = ProxyRoute.host(sip.host)
        let behindNAT = sip.publicAddress.map {
            "external_signaling_address=\($0)\nexternal_media_address=\($0)\n"
                + ["10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "127.0.0.0/8"].map { "local_net=\($0)\n" }.joined()
        }
        return "[\(kind)]\ntype=transport\nprotocol=\(kind)\nbind=\(host):\(port)\n\(behindNAT ?? "")"
    }
}
