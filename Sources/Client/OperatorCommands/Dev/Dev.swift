import ArgumentParser
import Foundation

/// `tandemctl dev`.
struct Dev: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Run nodes, applications and PostgreSQL on this machine.",
        discussion: """
            Creates what is missing in the folder, runs everything in the foreground on 127.0.0.1, and restarts a process \
            that exits. Ctrl-C or SIGTERM stops everything. Data is kept between runs.

            With --port P, the applications listen on P, and node i on P+i (API) and P-980+i (cluster link). \
            Bearer tokens are in tokens.json in the folder, and the sample's passwords in logins.json.
            """)

    @Option(name: .long, help: ArgumentHelp("Folder for data, keys and logs.", valueName: "folder"))
    var dir: String = ".run"

    @Option(name: .long, help: "Port of the web app and the API.")
    var port: Int = 8080

    @Option(name: .long, help: "Receive mail by SMTP on this port, and by LMTP on the next.")
    var mailPort: Int?

    @Flag(name: .long, help: "Carry phone calls: fetch and run Asterisk and rtpengine.")
    var voice = false

    @Option(name: .long, help: "With --voice: SIP on this port and over TLS on the next. Two more follow for control.")
    var sipPort: Int = 5060

    @Option(
        name: .long,
        help: ArgumentHelp(
            "With --voice: has bin/asterisk, bin/rtpengine, modules and data, or gets them. (default: in --dir)",
            valueName: "folder"))
    var voicePrograms: String?

    @Option(name: .long, help: "Number of nodes. (default: as the folder was created, or 1)")
    var nodes: Int?

    @Option(name: .long, help: "Number of shards. Fewer start faster. (default: as the folder was created, or 64)")
    var shards: Int?

    @Flag(name: .long, help: "Load the sample centre and the demo shop into a new folder.")
    var sample = false

    @Flag(name: .long, help: "With --sample: let invented customers chat with the shop's bot, for its reports.")
    var sampleChats = false

    @Flag(name: .long, help: "Allow POST /api/v1/cluster/test-clock to move time forward. For tests only.")
    var testClock = false

    @Option(
        name: .long,
        help: ArgumentHelp("The built web app. (default: found relative to this program)", valueName: "folder"))
    var web: String?

    func validate() throws {
        guard !dir.isEmpty else { throw ValidationError("--dir must name a folder") }
        guard sample || !sampleChats else { throw ValidationError("--sample-chats needs --sample") }
        guard DevLayout.ports.contains(port) else {
            throw ValidationError(
                "--port is a number from \(DevLayout.ports.lowerBound) to \(DevLayout.ports.upperBound)")
        }
        if let mailPort, !(1...65_534).contains(mailPort) {
            throw ValidationError("--mail-port is a number from 1 to 65534")
        }
        guard DevVoice.ports.contains(sipPort) else {
            throw ValidationError(
                "--sip-port is a number from \(DevVoice.ports.lowerBound) to \(DevVoice.ports.upperBound)")
        }
        if let nodes, !DevLayout.nodeCounts.contains(nodes) {
            throw ValidationError("--nodes is a number from 1 to \(DevLayout.nodeCounts.upperBound)")
        }
        if let shards, !DevLayout.shardCounts.contains(shards) || shards.nonzeroBitCount != 1 {
            throw ValidationError("--shards is a power of two from 1 to \(DevLayout.shardCounts.upperBound)")
        }
    }

    func run() async throws {
        StopSignal.install()
        do {
            let restartDelay = try RestartPolicy.delay(in: ProcessInfo.processInfo.environment)
            let installation = try Installation.current(web: web)
            let sampleFiles =
                sample ? try Sample(directory: try installation.sampleDirectory(), withChats: sampleChats) : nil
            let folder = try DevFolder(locking: dir)
            defer { folder.unlock() }
            let state = try DevState.resolve(
                stored: try folder.readState(), nodes: nodes, shards: shards, sample: sample, folder: folder.path)
            var layout = DevLayout(directory: folder.path, port: port, nodeCount: state.nodes, mailPort: mailPort)
            layout.shardCount = state.shardCount
            if voice {
                let programs = URL(filePath: voicePrograms ?? folder.path + "/voice-programs").standardizedFileURL.path
                layout.voice = DevVoice(programs: programs, directory: folder.path + "/voice", sipPort: sipPort)
            }
            let stack = DevStack(
                folder: folder, layout: layout, installation: installation, state: state, sample: sampleFiles,
                testClock: testClock)
            try await stack.run(restartDelay: restartDelay)
        } catch {
            throw CommandFailure(error, doing: "Tandem could not run in \(dir)")
        }
    }
}
