import Primitives

/// The configuration files of one machine, for its `/etc/tandem`.
struct MachineFiles {
    static let sharedFolder = "/var/lib/tandem/shared"
    static let header = "# Edit this in the folder that tandemctl init wrote, then run tandem-deploy."

    let plan: InstallationPlan
    let machine: InstallationPlan.Machine

    /// Debian resolves a machine's own name to a loopback address, which other machines cannot reach.
    private var host: String { (machine.host.isIPAddress ? machine.host.text : "0.0.0.0").yamlQuoted }

    private var hasNode: Bool { plan.machines.contains(machine) }

    var node: String {
        let zone: String = machine.zone.map { "\nzone: \($0.yamlQuoted)" } ?? ""
        let peers: [String] = plan.machines.map {
            "  - {node: \($0.node.yamlQuoted), host: \($0.host.text.yamlQuoted), port: \(InstallationPlan.linkPort)}"
        }
        return """
            \(Self.header)
            cluster: \(plan.cluster.yamlQuoted)
            node: \(machine.node.yamlQuoted)\(zone)
            listen: {host: \(host), port: \(InstallationPlan.linkPort)}
            http:
              host: \(host)
              port: \(InstallationPlan.apiPort)
              certificate: /etc/tandem/\(machine.node).pem
              key: /etc/tandem/\(machine.node).key
            tls:
              authority: /etc/tandem/authority.pem
              certificate: /etc/tandem/\(machine.node).pem
              key: /etc/tandem/\(machine.node).key
            tokens:
              jwks: /etc/tandem/jwks.json
            data:
              directory: /var/lib/tandem/nodes/\(machine.node)
            # The founders and the number of shards must never change. Further nodes join with a token.
            peers:
            \(peers.joined(separator: "\n"))
            shards: {count: \(plan.shards)}

            """
    }

    func applications(databasePassword: String) -> String {
        let nodes = plan.machines.map(\.apiURL.yamlQuoted).joined(separator: ", ")
        let voice: String = plan.voice.map { VoiceFiles(plan: plan, voice: $0).settings(of: machine) } ?? ""
        return """
            \(Self.header)
            \(listener)
            trustedProxies: [127.0.0.1]
            publicUrl: \(plan.url.yamlQuoted)
            cluster:
              nodes: [\(nodes)]
              authority: /etc/tandem/authority.pem
            keys:
              signing: /etc/tandem/tokens.key
              jwks: /etc/tandem/jwks.json
              secret: /etc/tandem/secret.key
            \(storage(databasePassword: databasePassword))
            \(health)
            # /demo is a public page with the widget. Turn it off once the widget is on your site.
            web: {directory: /etc/tandem/web, demo: true}
            \(voice)
            """
    }

    private func storage(databasePassword: String) -> String {
        if let url = plan.databaseURL {
            return "database: {url: \(url.yamlQuoted)}\nfiles: {directory: \(Self.sharedFolder)/files}"
        }
        guard plan.isReplicated else {
            return
                "database: {directory: /var/lib/tandem/apps/postgres}\nfiles: {directory: /var/lib/tandem/apps/files}"
        }
        let servers = plan.databaseMachines.map { "\($0.host.inURL):\(InstallationPlan.databasePort)" }
        let options = "sslmode=verify-full&sslrootcert=/etc/tandem/database.crt"
        let url = "postgresql://tandem:\(databasePassword)@\(servers.joined(separator: ","))/tandem?\(options)"
        return "database: {url: \(url.yamlQuoted)}\nfiles: {database: true}"
    }

    private var health: String {
        let instances: [String] = plan.machines.filter(plan.runsApplications).map(\.node.yamlQuoted)
        var fields = ["name: \(machine.node.yamlQuoted)", "instances: [\(instances.joined(separator: ", "))]"]
        var disks = "/var/lib/tandem, /var/lib/tandem/backups"
        var certificates: [String] = hasNode ? ["/etc/tandem/web.pem"] : []
        if plan.isReplicated {
            fields.append("standbys: \(plan.databaseMachines.count - 1)")
            certificates.append("/etc/tandem/database.crt")
        }
        if plan.databaseMachines.contains(machine) {
            fields.append("etcd: {endpoints: [\"http://127.0.0.1:2381\"]}")
            disks += ", /var/lib/tandem-database"
            certificates.append("/etc/tandem-database/member.pem")
        }
        fields += ["disks: [\(disks)]", "certificates: [\(certificates.joined(separator: ", "))]"]
        return "health:\n  " + fields.joined(separator: "\n  ")
    }

    private var listener: String {
        guard plan.sharesInstances else { return "listen: {host: 127.0.0.1, port: \(InstallationPlan.appsPort)}" }
        return """
            listen:
              host: \(host)
              port: \(InstallationPlan.appsPort)
              certificate: /etc/tandem/\(machine.node).pem
              key: /etc/tandem/\(machine.node).key
            # tandem-activate adds the addresses of all machines.
            """
    }

    /// Returns `machine.conf`. Its `release` tells tandem-deploy whether the folder needs an upgrade.
    /// - Parameter installation: a random id, by which a machine refuses the files of another installation.
    func deployment(installation: String) -> String {
        let instances: [String] = plan.voice?.machines.map(instanceURL) ?? []
        return """
            # Read by tandem-deploy and tandem-activate. "host" is the destination for ssh, and may be USER@HOST.
            installation=\(installation)
            release=\(FormatVersion.newest.floor)
            node=\(hasNode ? machine.node : "")
            host=\(machine.host.text)
            api=\(hasNode ? machine.apiURL : "")
            peers=\(plan.machines.filter { $0 != machine }.map(\.apiURL).joined(separator: " "))
            apps=\(instanceURL(of: machine))
            name=\(machine.node)
            databases=\(plan.databaseMachines.map { "\($0.node)=\($0.host.text)" }.joined(separator: " "))
            floating=\(hasNode ? plan.floatingAddress?.text ?? "" : "")
            voice=\(plan.voice?.machines.contains(machine) == true ? instances.joined(separator: " ") : "")

            """
    }

    private func instanceURL(of machine: InstallationPlan.Machine) -> String {
        plan.sharesInstances ? machine.appsURL : "http://127.0.0.1:\(InstallationPlan.appsPort)"
    }
}
