import APIClient
import ChildProcesses
import Foundation
import JSONDocuments
import NIOPosix
import Primitives

/// Starts the nodes and the applications in order, supervises them, and stops them.
struct DevStack: Sendable {
    private static let readyTimeout: Duration = .seconds(180)
    private static let consumerTimeout: Duration = .seconds(60)
    private static let tokenRenewal: Duration = .seconds(3_600)
    /// The start of the line in which `tandem-apps` prints its set-up link.
    private static let setupPrefix = "Create the administrator at "

    private let folder: DevFolder
    private let layout: DevLayout
    private let installation: Installation
    private let state: DevState
    private let sample: Sample?
    private let credentials: DevCredentials
    private let nodes: [ProcessSupervisor]
    private let apps: ProcessSupervisor
    /// Asterisk and rtpengine. They are no children of the applications, so that calls outlast those.
    private let media: [ProcessSupervisor]

    init(
        folder: DevFolder, layout: DevLayout, installation: Installation, state: DevState, sample: Sample?,
        testClock: Bool
    ) {
        self.folder = folder
        self.layout = layout
        self.state = state
        self.sample = sample
        self.installation = installation
        media = zip(DevVoice.names, layout.voice?.commands ?? []).map {
            ProcessSupervisor(name: $0, command: $1.command, layout: layout)
        }
        credentials = DevCredentials(layout: layout, testClock: testClock)
        nodes = layout.nodeNames.map {
            ProcessSupervisor(name: $0, program: installation.node, layout: layout, testClock: testClock)
        }
        apps = ProcessSupervisor(
            name: DevLayout.appsName, program: installation.apps, layout: layout, testClock: testClock)
    }

    /// Returns after a stop signal. Whether it returns or throws, no child is left running.
    func run(restartDelay: Duration) async throws {
        try await waitForEarlierChildren()
        for listener in layout.listeners { try PortCheck.require(listener.port, for: listener.purpose) }
        if sampleToLoad != nil { try PortCheck.require(layout.stagingPort, for: "loading the sample") }
        try await layout.voice?.prepare(installation)
        try credentials.prepare(now: .present)
        try writeTokens()
        try folder.write(state)
        do {
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addTask { try await supervise(restartDelay: restartDelay) }
                group.addTask {
                    try await start()
                    try await renewTokens()
                }
                defer { group.cancelAll() }
                try await group.next()
            }
        } catch {
            await stop()
            throw error
        }
        // Not Console.say, which exits if standard output is closed.
        Console.complain(nodes.count > 1 ? "Stopping. This takes 10 s; press Ctrl-C again to hurry." : "Stopping")
        await stop()
        Console.say("Tandem has stopped. Its data stays in \(layout.directory)")
    }

    /// The sample, if its data or its passwords are missing.
    private var sampleToLoad: Sample? {
        state.sample == .loaded && FileManager.default.fileExists(atPath: layout.loginsFile) ? nil : sample
    }

    /// The children of a killed `tandemctl dev` hold their ports until they have shut down.
    private func waitForEarlierChildren() async throws {
        let deadline = ContinuousClock.now + ProcessSupervisor.stopTimeout
        let own = (layout.nodeNames + [DevLayout.appsName]).map { ($0, layout.configurationFile($0)) }
        for (name, marker) in own + zip(DevVoice.names, layout.voice?.commands.map(\.marker) ?? []).map({ ($0, $1) }) {
            guard let pid = ChildProcess.readPID(layout.pidFile(name)) else { continue }
            while ChildProcess.isRunning(pid, withArgument: marker) {
                guard ContinuousClock.now < deadline else {
                    throw CommandFailure(
                        .failed, "\(name) of an earlier run (process \(pid)) is still running. Stop it first.")
                }
                try await Task.sleep(for: .milliseconds(50))
            }
        }
    }

    private func start() async throws {
        Console.say("Starting \(layout.nodeNames.joined(separator: ", ")) and the applications in \(layout.directory)")
        for (index, node) in nodes.enumerated() {
            try write(layout.nodeConfiguration(index + 1), for: node.name)
            try await node.start()
        }
        if let voice = layout.voice { try await start(voice) }
        if let sample = sampleToLoad {
            try await load(sample)
        } else if nodes.count > 1 {
            // The applications report ready as soon as one node is, and /readyz has to mean that all are.
            try await waitForNodes()
        }
        try await startApps(on: layout.port)
        try await waitForNodes()
        try await waitForApps(at: DevLayout.url(layout.port))
        if let link = await apps.log.lines().last(where: { $0.hasPrefix(Self.setupPrefix) }) { Console.say(link) }
        Console.say("Tokens: \(layout.tokensFile)")
        if sample != nil {
            Console.say("Logins: \(layout.loginsFile)")
            Console.say("Demo shop: \(DevLayout.url(layout.port))/demo")
        }
        if let voice = layout.voice {
            Console.say("SIP: 127.0.0.1:\(voice.sipPort), and \(voice.sipPort + 1) with TLS")
        }
        Console.say("Tandem is ready at \(DevLayout.url(layout.port))")
    }

    private func load(_ sample: Sample) async throws {
        let url = DevLayout.url(layout.stagingPort)
        let token = try credentials.loaderToken(now: .present)
        let cluster = SampleLoader(api: Self.client(layout.nodeURLs[0], token: token))
        let applications = SampleLoader(api: Self.client(url, token: token))
        try await startApps(on: layout.stagingPort)
        try await waitForNodes()
        if state.sample == .pending {
            Console.say("Loading the sample")
            try await cluster.apply(sample.centre)
            try await cluster.createCustomers(sample.people.customers, now: Date())
            try await waitForApps(at: url)
            try await cluster.send("PUT", "organization", ["country": "GB"])
            try await applications.apply(sample.shop)
            try await applications.importArticles(sample.articles)
            try await applications.createTrackedSite(of: sample, now: Date())
            try await applications.apply(sample.backOffice)
            for (point, csv) in sample.tasks { try await applications.capture(csv, at: point, now: Date()) }
        } else {
            Console.say("\(layout.loginsFile) is missing: giving the sample's users new passwords")
            try await waitForApps(at: url)
        }
        let logins = try await applications.createUsers(sample.people.users)
        if state.sample == .pending {
            // Its extensions name the users.
            try await applications.apply(sample.phone)
            try await applications.createCampaigns(of: sample)
            try await applications.createQualityPolicy(of: sample)
            try await applications.createSchedule(of: sample)
            try await applications.apply(sample.journeys)
            if !sample.chatters.isEmpty { try await applications.playChats(of: sample) }
        }
        try PrivateFile.replace(layout.loginsFile, with: try logins.json(pretty: true))
        var loaded = state
        loaded.sample = .loaded
        try folder.write(loaded)
        await apps.stop()
    }

    private func start(_ voice: DevVoice) async throws {
        try writeAppsConfiguration(port: layout.port)
        try await voice.run(
            [installation.apps, "--config", layout.configurationFile(apps.name), "--configure-voice"],
            doing: "Writing Asterisk's configuration")
        for program in media { try await program.start() }
        try await voice.waitUntilListening()
        for program in media { await program.markReady() }
    }

    private func startApps(on port: Int) async throws {
        try Task.checkCancellation()
        try writeAppsConfiguration(port: port)
        try await apps.start()
    }

    private func writeAppsConfiguration(port: Int) throws {
        let text = layout.appsConfiguration(
            listeningOn: port, web: installation.web, servesDemo: state.sample != .absent)
        try write(text, for: apps.name)
    }

    private func write(_ configuration: String, for name: String) throws {
        try configuration.write(toFile: layout.configurationFile(name), atomically: true, encoding: .utf8)
    }

    /// Returns when all nodes are ready and the cluster uses the newest format.
    private func waitForNodes() async throws {
        for (node, url) in zip(nodes, layout.nodeURLs) { try await waitUntilReady(node, at: url) }
        try await DevUpgrade.raiseFloor(Self.client(layout.nodeURLs[0], token: credentials.loaderToken(now: .present)))
    }

    /// A new feed consumer starts at the feed's end, and would miss earlier events.
    private func waitForApps(at url: String) async throws {
        try await waitUntilReady(apps, at: url)
        let client = Self.client(url, token: try credentials.loaderToken(now: .present))
        let deadline = ContinuousClock.now + Self.consumerTimeout
        while ContinuousClock.now < deadline {
            let metrics = String(decoding: (try? await client.send("GET", "/metrics"))?.body ?? [], as: UTF8.self)
            let states = metrics.split(separator: "\n").filter {
                $0.hasPrefix("tandem_apps_feed_state{") && $0.hasSuffix(" 1")
            }
            if !states.isEmpty, states.allSatisfy({ $0.contains("\"consuming\"") }) { return }
            try await Task.sleep(for: .milliseconds(200))
        }
        Console.say("Some feed consumers are not running yet; see the log of the applications")
    }

    private func waitUntilReady(_ child: ProcessSupervisor, at url: String) async throws {
        let client = Self.client(url, token: nil)
        let deadline = ContinuousClock.now + Self.readyTimeout
        while (try? await client.send("GET", "/readyz"))?.status != 200 {
            guard ContinuousClock.now < deadline else {
                throw CommandFailure(
                    .failed, "\(child.name) was not ready within \(Self.readyTimeout). \(await child.log.excerpt())")
            }
            try await Task.sleep(for: .milliseconds(100))
        }
        await child.markReady()
    }

    /// Returns after a stop signal. The stack keeps running without a crash-looping node while a majority is left.
    private func supervise(restartDelay: Duration) async throws {
        while !StopSignal.isReceived {
            var abandonedNodes = 0
            for node in nodes {
                try await node.poll(restartDelay: restartDelay)
                if await node.isAbandoned { abandonedNodes += 1 }
            }
            for program in media + [apps] { try await program.poll(restartDelay: restartDelay) }
            if await apps.isAbandoned || abandonedNodes * 2 >= nodes.count {
                throw CommandFailure(.failed, "Tandem has stopped because of this crash loop. Its data is kept.")
            }
            try await Task.sleep(for: .milliseconds(100))
        }
    }

    private func renewTokens() async throws {
        while true {
            try await Task.sleep(for: Self.tokenRenewal)
            do { try writeTokens() } catch { Console.complain("\(layout.tokensFile) was not renewed: \(error)") }
        }
    }

    /// The shop's agents get no token: `tandem-lab demo` simulates every agent that has one.
    private func writeTokens() throws {
        try credentials.writeTokens(TokenPlan(development: sample?.centre), now: .present)
    }

    /// Stops the applications first, so that they can finish their calls to the nodes.
    private func stop() async {
        await apps.stop()
        await withDiscardingTaskGroup { group in
            // Asterisk can take long to stop, and stores nothing that a kill would lose.
            for program in media {
                let deadline = ContinuousClock.now + .seconds(3)
                group.addTask { await program.stop(isUrgent: { .now > deadline }) }
            }
            // A node has every acknowledged write on disk, so killing it loses nothing.
            for node in nodes { group.addTask { await node.stop(isUrgent: { StopSignal.isRepeated }) } }
        }
    }

    private static func client(_ url: String, token: String?) -> APIClient {
        APIClient(servers: [url], token: token, group: MultiThreadedEventLoopGroup.singleton, timeout: .seconds(30))
    }
}
