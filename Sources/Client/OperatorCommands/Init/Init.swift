import ArgumentParser
import Cryptography
import Foundation
import JSONDocuments
import Primitives

/// `tandemctl init`.
struct Init: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Write the certificates, keys and configuration of a new installation.",
        discussion: """
            Creates a folder with the files of each machine, contexts for tandemctl and a first queue with a web chat. \
            It contacts no machine and overwrites nothing. tandem-deploy then copies the files and starts Tandem.

            With three or more machines, each runs a node, the applications, nginx and scheduled backups, and three \
            replicate PostgreSQL, which also holds the files. One machine runs everything without a copy. Two are refused.

            Example: tandemctl init acme --url https://tandem.example.com --machines 10.0.0.1,10.0.0.2,10.0.0.3
            """)
    private static let inputLimit = 64 << 10

    @Argument(help: "Name of the cluster.")
    var name: String

    @Option(help: "Address that browsers will use: https://HOST or https://HOST:PORT.")
    var url: String

    @Option(
        help: ArgumentHelp(
            "Host names or IP addresses, separated by commas, each as [NODE=]HOST[/ZONE]. Nodes are named n1, n2 and "
                + "so on by default.", valueName: "list"))
    var machines: String

    @Option(help: ArgumentHelp("The folder to create. (default: the cluster's name)", valueName: "folder"))
    var dir: String?

    @Option(
        help: ArgumentHelp(
            "Certificate chain for --url, in PEM. (default: issued by the cluster's authority)", valueName: "file"),
        completion: .file())
    var certificate: String?

    @Option(help: ArgumentHelp("Private key of --certificate, in PEM.", valueName: "file"), completion: .file())
    var key: String?

    @Option(
        help: ArgumentHelp(
            "File with the postgresql:// URL of your own, synchronously replicated database. Every machine then "
                + "runs the applications and nginx, and needs a shared file system at \(MachineFiles.sharedFolder).",
            valueName: "file"),
        completion: .file())
    var databaseUrlFile: String?

    @Option(
        help: ArgumentHelp(
            "An unused IP address in the machines' subnet, which keepalived assigns to a working machine. Point the "
                + "host of --url at it. Without it, put a load balancer in front of the machines.", valueName: "address"
        ))
    var floatingAddress: String?

    @Option(help: "Number of shards, a power of two. It cannot be changed later.")
    var shards: Int = 64

    @Option(help: "Days until the machines' certificates expire.")
    var days: Int = 365

    /// Set by tandem-deploy, which takes the settings for a running installation from a new one on the same machines.
    @Flag(help: .private)
    var model = false

    @OptionGroup var voice: VoiceOptions
    @OptionGroup var output: OutputOptions

    func validate() throws {
        guard (1...CertificateAuthority.defaultValidityDays).contains(days) else {
            throw ValidationError("--days is a number from 1 to \(CertificateAuthority.defaultValidityDays)")
        }
        guard (certificate == nil) == (key == nil) else {
            throw ValidationError("Give both --certificate and --key, or neither")
        }
        guard dir != "" else { throw ValidationError("--dir must name a folder") }
    }

    func run() throws {
        let folder = dir ?? name
        let plan: InstallationPlan
        do {
            plan = try InstallationPlan(
                cluster: name, url: url, machines: machines, shards: shards,
                databaseURL: try databaseUrlFile.map(Self.read), floatingAddress: floatingAddress, voice: voice)
            try InstallationPlan.require(
                model || plan.machines.count != 2,
                "--machines: two machines would lose data with either disk, because neither has a majority. List "
                    + "three, or one and mirror its backups to the other.")
            let contents = InstallationFolder(
                plan: plan, webCertificate: try readWebCertificate(for: plan), validityDays: days, now: .present)
            try contents.create(at: folder)
        } catch let failure as CommandFailure {
            throw CommandFailure(failure.code, failure.text + " Nothing was written.")
        } catch {
            throw CommandFailure(error, doing: "\(folder) was not created")
        }
        switch output.output {
        case .table: Console.say(summary(plan, in: folder))
        case .json:
            let folders: [JSONValue] = (plan.machines + plan.voiceMachines).map {
                .text("\(folder)/machines/\($0.node)")
            }
            let result: [String: JSONValue] = [
                "url": .text(plan.url), "contexts": .text("\(folder)/contexts.yaml"), "machines": .list(folders),
            ]
            Console.say(String(decoding: try JSONValue.object(result).json(), as: UTF8.self))
        }
    }

    private func readWebCertificate(for plan: InstallationPlan) throws -> InstallationFolder.KeyPair? {
        guard let certificate, let key else { return nil }
        let pair = (certificate: try Self.read(certificate) + "\n", key: try Self.read(key) + "\n")
        let details = try CertificateDetails(file: certificate)
        guard Instant.present < details.notAfter else {
            throw CommandFailure(.failed, "\(certificate) expired at \(details.notAfter.text).")
        }
        guard plan.publicHost.isCovered(by: details.alternativeNames) else {
            let names = TextTable.printable(details.alternativeNames.joined(separator: ", "))
            throw CommandFailure(.failed, "\(certificate) is not for \(plan.publicHost.text). Its names: \(names).")
        }
        // Fails unless the key belongs to the certificate.
        _ = try TLSContext.server(certificateFile: certificate, keyFile: key)
        return pair
    }

    private static func read(_ file: String) throws -> String {
        guard let data = try? FileHandle(forReadingAtPath: file)?.read(upToCount: inputLimit + 1),
            data.count <= inputLimit, let text = String(data: data, encoding: .utf8)
        else { throw CommandFailure(.failed, "\(file) is not a readable text file of up to \(inputLimit >> 10) KiB.") }
        return text.trimmingCharacters(in: CharacterSet.whitespacesAndNewlines.union(["\u{FEFF}"]))
    }

    private func summary(_ plan: InstallationPlan, in folder: String) -> String {
        var lines: [String] = ["Created \(folder). It holds the installation's keys: keep it private, and back it up."]
        let calls: String = plan.voice.map { ", Asterisk, rtpengine, coturn" + ($0.hasProxy ? ", Kamailio" : "") } ?? ""
        for machine in plan.machines {
            let database = plan.databaseMachines.contains(machine) ? ", PostgreSQL, etcd" : ""
            let services = plan.runsApplications(machine) ? "node, applications, nginx, backups\(calls)" : "node"
            lines.append("  machines/\(machine.node)  \(machine.host.text)  \(services)\(database)")
        }
        for machine in plan.voiceMachines {
            lines.append("  machines/\(machine.node)  \(machine.host.text)  applications, Asterisk, rtpengine")
        }
        if plan.voice?.hasProxy == true {
            lines.append("SIP and audio between the machines are not encrypted, and need a private network.")
        }
        if plan.machines.count == 1 { lines.append("One machine has the only copy: mirror its backups elsewhere.") }
        if let address = plan.floatingAddress {
            let outer = plan.voice?.publicAddresses[address] ?? address
            if outer != plan.publicHost { lines.append("Point \(plan.publicHost.text) at \(outer.text).") }
        } else if plan.isReplicated {
            lines.append("Without --floating-address, point \(plan.publicHost.text) at a balancer that checks /livez.")
        }
        if certificate == nil { lines.append("Browsers must trust \(folder)/certs/authority.pem, or they will warn.") }
        let isPlain = folder.allSatisfy { $0.isLetter || $0.isNumber || "/._-".contains($0) }
        let path = isPlain ? folder : "'" + folder.replacing("'", with: "'\\''") + "'"
        lines += [
            "Next:", "  tandem-deploy \(path) [PACKAGE.deb]",
            "  TANDEM_CONFIG=\(path)/contexts.yaml tandemctl apply -f \(path)/centre.yaml",
        ]
        return lines.joined(separator: "\n")
    }
}
