/// The paths, ports and configuration files of a development stack.
package struct DevLayout: Sendable, Equatable {
    package static let nodeCounts = 1...9
    static let shardCounts = 1...1_024
    static let defaultShardCount = 64
    /// Values of `--port` for which every derived port is valid and unprivileged.
    package static let ports = 2004...65_526
    /// With port 8080, this gives the link ports of `cluster-config/three-nodes`.
    private static let linkOffset = 980

    static let clusterName = "dev"
    static let appsName = "apps"

    /// An absolute path.
    package let directory: String
    package let port: Int
    package let nodeCount: Int
    private let mailPort: Int?
    var shardCount = defaultShardCount
    var voice: DevVoice?

    package init(directory: String, port: Int, nodeCount: Int, mailPort: Int? = nil) {
        self.mailPort = mailPort
        self.directory = directory
        self.port = port
        self.nodeCount = nodeCount
    }

    package var nodeNames: [String] { (1...nodeCount).map { "n\($0)" } }
    package var nodeURLs: [String] { (1...nodeCount).map { Self.url(port + $0) } }

    /// The applications listen here while the sample loads, so that clients never see half of it.
    package var stagingPort: Int { port - Self.linkOffset }

    /// The ports of the running stack.
    package var listeners: [(port: Int, purpose: String)] {
        let mail: [(port: Int, purpose: String)] = mailPort.map { [($0, "SMTP"), ($0 + 1, "LMTP")] } ?? []
        return [(port, "the web app")] + mail
            + (1...nodeCount).flatMap {
                [(port + $0, "the API of n\($0)"), (linkPort($0), "the cluster link of n\($0)")]
            }
    }

    var certificates: CertificateFolder { CertificateFolder(path: directory + "/certs") }
    var tokensFile: String { directory + "/tokens.json" }
    var loginsFile: String { directory + "/logins.json" }

    func configurationFile(_ name: String) -> String { "\(directory)/\(name).yaml" }
    func logFile(_ name: String) -> String { "\(directory)/\(name).log" }
    func pidFile(_ name: String) -> String { "\(directory)/\(name).pid" }

    static func url(_ port: Int) -> String { "http://127.0.0.1:\(port)" }

    /// Returns the YAML configuration of node `number`, counted from 1.
    package func nodeConfiguration(_ number: Int) -> String {
        let name = "n\(number)"
        let peers = (1...nodeCount).map { "  - {node: n\($0), host: 127.0.0.1, port: \(linkPort($0))}" }
        return """
            \(Self.header)
            cluster: \(Self.clusterName)
            node: \(name)
            listen: {host: 127.0.0.1, port: \(linkPort(number))}
            http: {host: 127.0.0.1, port: \(port + number)}
            peers:
            \(peers.joined(separator: "\n"))
            tls:
              authority: \(certificates.authority.yamlQuoted)
              certificate: \(certificates.certificate(of: name).yamlQuoted)
              key: \(certificates.key(of: name).yamlQuoted)
            tokens:
              jwks: \(certificates.publicKeys.yamlQuoted)
              developmentKey: \(certificates.tokenKey.yamlQuoted)
            data: {directory: \("\(directory)/data/\(name)".yamlQuoted)}
            shards: {count: \(shardCount)}
            loops: \(nodeCount == 1 ? 0 : 1)
            log: {level: info}

            """
    }

    /// Returns the YAML configuration of `tandem-apps`.
    package func appsConfiguration(listeningOn port: Int, web: String, servesDemo: Bool) -> String {
        """
        \(Self.header)
        listen: {host: 127.0.0.1, port: \(port)}
        cluster: {nodes: [\(nodeURLs.map(\.yamlQuoted).joined(separator: ", "))]}
        keys:
          signing: \(certificates.tokenKey.yamlQuoted)
          jwks: \(certificates.publicKeys.yamlQuoted)
          secret: \((directory + "/apps/secret.key").yamlQuoted)
        database: {directory: \((directory + "/apps/postgres").yamlQuoted)}
        files: {directory: \((directory + "/apps/files").yamlQuoted)}
        web: {directory: \(web.yamlQuoted), demo: \(servesDemo)}
        outbound: {allowedNetworks: ["127.0.0.1", "::1"]}
        mail: {\(mailPort.map { "smtp: {port: \($0)}, lmtp: {port: \($0 + 1)}" } ?? "")}
        \(voice?.configuration ?? "")log: {level: info}

        """
    }

    private static let header = "# Written by tandemctl dev at every start. Changes are lost."

    private func linkPort(_ number: Int) -> Int { port - Self.linkOffset + number }
}
