import JSONDocuments

extension Settings {
    package struct SIPListener: APIModel {
        package static let rules = [
            "host": FieldRule(standard: "127.0.0.1"), "port": FieldRule(Voice.port, standard: 5_060),
            "tlsPort": FieldRule(Voice.port, standard: 5_061),
        ]
        package let host: String
        /// For UDP and TCP.
        package let port: Int
        package let tlsPort: Int
        /// Enables TLS, together with `key`.
        package let certificate: String?
        package let key: String?
        /// The authorities of carriers' certificates, in place of the system's.
        package let authority: String?
        /// The address that peers outside private networks see.
        package let publicAddress: String?
    }

    /// The Asterisk and the rtpengine on this instance's machine.
    package struct Voice: APIModel {
        static let port = Schema.integer(1...65_535)
        package static let rules = [
            "sip": FieldRule(standard: [:]), "ariPort": FieldRule(port, standard: 8_088),
            "rtpenginePort": FieldRule(port, standard: 2_225), "firstMediaPort": FieldRule(port, standard: 10_000),
            "lastMediaPort": FieldRule(port, standard: 19_999),
            "modules": FieldRule(standard: "/usr/lib/asterisk/modules"),
            "data": FieldRule(standard: "/usr/share/asterisk"),
        ]
        /// Shared with Asterisk: its configuration, prompts and recordings in progress.
        package let directory: String
        package let modules: String
        package let data: String
        package let sip: SIPListener
        package let ariPort: Int
        package let rtpenginePort: Int
        package let firstMediaPort: Int
        package let lastMediaPort: Int

        /// The parties and browser phones for which Asterisk has media ports. Each takes two.
        package var partyLimit: Int { (lastMediaPort - firstMediaPort + 1) / 2 }

        package func problems() -> [FieldProblem] {
            let paths: KeyValuePairs<String, String?> = [
                "directory": directory, "modules": modules, "data": data, "sip/certificate": sip.certificate,
                "sip/key": sip.key, "sip/authority": sip.authority,
            ]
            var problems = paths.filter { $0.value?.fits(pattern: "/[^;,&\\\\\\n\\r]*") == false }.map {
                FieldProblem("/voice/\($0.key)", "must be an absolute path without ; , & or \\")
            }
            for (name, address) in [("host", sip.host), ("publicAddress", sip.publicAddress)]
            where address.map(ClientAddress.isAddress) == false {
                problems.append(FieldProblem("/voice/sip/\(name)", "must be an IP address"))
            }
            if (sip.certificate == nil) != (sip.key == nil) {
                problems.append(FieldProblem("/voice/sip", "needs both certificate and key, or neither"))
            }
            if lastMediaPort < firstMediaPort + 10 {
                problems.append(FieldProblem("/voice/lastMediaPort", "must be at least 10 above firstMediaPort"))
            }
            return problems
        }
    }
}
