import APIClient
import Foundation
import NIOPosix

/// Nodes as an operator runs them: programs, the samples of `cluster-config`, certificates and tokens, in a folder of its own.
final class ProcessCluster {
    struct Unexpected: Error, CustomStringConvertible {
        let description: String
    }

    /// What a command line said.
    struct Answer {
        let code: Int32
        let text: String
        let complaints: String
    }

    private static let project = URL.currentDirectory()
    private static let readyLimit = Duration.seconds(30)
    private static let pause = Duration.milliseconds(50)

    /// A loopback address that nobody else takes, so that a port on it is this cluster's: the number of this process.
    private let address: String
    private let folder: URL
    private var nodes: [String: RunningProgram] = [:]
    private var commands = 0

    /// - Parameter number: 0 to 14; clusters that run at once have different ones.
    init(_ number: Int32 = 0) {
        let process = ProcessInfo.processInfo.processIdentifier
        address = "127.\(16 * (number + 1) | process >> 16 & 15).\(process >> 8 & 255).\(process & 255)"
        folder = FileManager.default.temporaryDirectory.appending(path: "tandem-\(UUID().uuidString)")
    }

    deinit {
        for node in nodes.values { node.signal(SIGKILL) }
        try? FileManager.default.removeItem(at: folder)
    }

    // MARK: preparation

    /// The authority, and the tokens of the API.
    /// - Parameter agents: who gets one; nil: those of the sample centre.
    func prepare(agents: [String]? = nil) async throws {
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        let centre = folder.appending(path: "centre.yaml")
        if let agents {
            try Data("agents:\n\(agents.map { "  - {id: \($0)}\n" }.joined())".utf8).write(to: centre)
        } else {
            try FileManager.default.copyItem(at: Self.sample("sample-centre.yaml"), to: centre)
        }
        try await makeAuthority("certs")
        _ = try await control("certs", "tokens", "--dir", "certs", "--agents", "centre.yaml", "--out", "tokens.json")
    }

    func makeAuthority(_ directory: String) async throws {
        _ = try await control("certs", "init", "--dir", directory, "--cluster", "dev")
    }

    /// The file and the certificate of the only founder.
    func prepareFounder(_ name: String) async throws {
        var text = try String(contentsOf: Self.sample("one-node/n1.yaml"), encoding: .utf8)
        text = try replace("7121", with: "\(7100 + number(name))", in: text)
        text = try replace("8071", with: "\(8080 + number(name))", in: text)
        text = try replace("count: 64", with: "count: 8", in: text)
        try await finish(try replace(".run/one/", with: "", in: text), name, certificates: "certs")
    }

    /// The files and certificates of three nodes that found a cluster together.
    func prepareFounders() async throws -> [String] {
        let names = ["n1", "n2", "n3"]
        for name in names {
            let text = try String(contentsOf: Self.sample("three-nodes/\(name).yaml"), encoding: .utf8)
            try await finish(try replace("count: 64", with: "count: 8", in: text), name, certificates: "certs")
        }
        return names
    }

    /// Removes the development key from a node's file, as in production.
    func removeDevelopmentKey(of name: String) throws {
        let file = folder.appending(path: "\(name).yaml")
        let text = try replace(
            "  developmentKey: certs/tokens.key\n", with: "", in: String(contentsOf: file, encoding: .utf8))
        try Data(text.utf8).write(to: file)
    }

    /// The file and the certificate of a node that asks `seeds` to take it in, with this token.
    func prepareJoiner(_ name: String, seeds: [String], token: String, certificates: String = "certs") async throws {
        var text = try String(contentsOf: Self.sample("joining/n4.yaml"), encoding: .utf8)
        text = try replace("7104", with: "\(7100 + number(name))", in: text)
        text = try replace("8084", with: "\(8080 + number(name))", in: text)
        text = try replace("n4", with: name, in: text)
        let listed = seeds.map { "    - {host: 127.0.0.1, port: \(7100 + number($0))}\n" }.joined()
        let pattern = /seeds:\n(?: +- \{host: .*\n)+/
        guard text.contains(pattern) else { throw Unexpected(description: "the sample names no seeds") }
        text.replace(pattern, with: "seeds:\n\(listed)")
        try Data(token.utf8).write(to: folder.appending(path: "\(name).token"))
        try await finish(text, name, certificates: certificates)
    }

    /// With which a node may join.
    func token(for node: String, of names: [String]) async throws -> String {
        var token = ""
        // A founder is ready before it has written down that the cluster is founded.
        try await wait("a token can be made") {
            let answer = try await ask(names, "join-token", "create", "--node", node)
            token = answer.text
            return answer.code == 0
        }
        return token
    }

    private func finish(_ text: String, _ name: String, certificates: String) async throws {
        if !FileManager.default.fileExists(atPath: folder.appending(path: "\(certificates)/\(name).pem").path) {
            _ = try await control("certs", "issue", "--dir", certificates, "--node", name, "--host", address)
        }
        let text = try replace("127.0.0.1", with: address, in: text).replacing(".run/certs", with: certificates)
            .replacing(".run/", with: "")
        try Data(text.utf8).write(to: folder.appending(path: "\(name).yaml"))
    }

    private static func sample(_ path: String) -> URL { project.appending(path: "cluster-config/\(path)") }

    private func number(_ name: String) -> Int { Int(name.dropFirst()) ?? 0 }

    private func replace(_ part: String, with other: String, in text: String) throws -> String {
        guard text.contains(part) else { throw Unexpected(description: "the sample says nothing of “\(part)”") }
        return text.replacing(part, with: other)
    }

    // MARK: nodes

    func start(_ name: String, testClock: Bool = false) throws {
        let arguments = ["--config", "\(name).yaml"] + (testClock ? ["--test-clock"] : [])
        nodes[name] = try RunningProgram("tandem-node", arguments, in: folder, log: name)
    }

    func startAndWait(_ name: String, testClock: Bool = false) async throws {
        try start(name, testClock: testClock)
        try await waitUntilReady(name)
    }

    func waitUntilReady(_ name: String) async throws {
        try await wait("\(name) is ready") { await self.isReady(name) }
    }

    func signal(_ signal: Int32, _ name: String) { nodes[name]?.signal(signal) }

    /// Kills the nodes at the same time, and waits until all have exited.
    func kill(_ names: [String]) async {
        let killed = names.compactMap { nodes.removeValue(forKey: $0) }
        for node in killed { node.signal(SIGKILL) }
        for node in killed { _ = await node.ended() }
    }

    /// The exit code of a node that ends, or the signal that ended it, and the end of what it said.
    func end(of name: String) async throws -> Answer {
        guard let node = nodes.removeValue(forKey: name) else {
            throw Unexpected(description: "\(name) was not started")
        }
        do {
            try await wait("\(name) ends") { !node.isRunning }
        } catch {
            node.signal(SIGKILL)
            throw error
        }
        return Answer(code: await node.ended(), text: try node.said(), complaints: try node.complained())
    }

    /// Its disk is empty from now on.
    func wipe(_ name: String) throws { try FileManager.default.removeItem(at: folder.appending(path: name)) }

    /// The files below a folder, or the file itself.
    func files(in path: String) throws -> [String] {
        var isFolder: ObjCBool = false
        let place = folder.appending(path: path).path
        guard FileManager.default.fileExists(atPath: place, isDirectory: &isFolder) else { return [] }
        guard isFolder.boolValue else { return [path] }
        return try FileManager.default.contentsOfDirectory(atPath: place).flatMap { try files(in: "\(path)/\($0)") }
    }

    /// Those that hold this text, compressed or not.
    func files(in path: String, holding text: String) throws -> [String] {
        try files(in: path, holdingAnyOf: [Data(text.utf8)])
    }

    func files(in path: String, holdingAnyOf sought: [Data]) throws -> [String] {
        let all = try files(in: path)
        guard !all.isEmpty else { throw Unexpected(description: "\(path) has nothing to be searched") }
        return try all.filter { file in
            do {
                return try StoredFile(folder.appending(path: file)).holds(anyOf: sought)
            } catch CocoaError.fileReadNoSuchFile {
                // A node that runs has removed it since.
                return false
            }
        }
    }

    /// Finds the key of an evicted conversation in the log, where it follows entry number 0, the kind and the id.
    func evictionKey(of conversation: String, in path: String) throws -> Data? {
        let prefix = Data([0, 0, 0, 0, 4] + conversation.utf8)
        for file in try files(in: path) {
            for content in try StoredFile(folder.appending(path: file)).contents {
                if let found = content.range(of: prefix) { return Data(content[found.upperBound...].prefix(16)) }
            }
        }
        return nil
    }

    /// Turns over the bits of one byte, in place.
    func damage(_ path: String, at place: Int) throws {
        let byte = try contents(of: path)[place]
        let file = try FileHandle(forUpdating: folder.appending(path: path))
        try file.seek(toOffset: UInt64(place))
        try file.write(contentsOf: [~byte])
        try file.close()
    }

    func contents(of path: String) throws -> Data { try Data(contentsOf: folder.appending(path: path)) }

    private func isReady(_ name: String) async -> Bool {
        let client = APIClient(
            servers: [server(name)], token: nil, group: MultiThreadedEventLoopGroup.singleton, timeout: .seconds(2))
        return (try? await client.send("GET", "/readyz"))?.status == 200
    }

    private func server(_ name: String) -> String { "http://\(address):\(8080 + number(name))" }

    /// Until it holds; a node that ends meanwhile has failed.
    func wait(_ what: String, until holds: () async throws -> Bool) async throws {
        let clock = ContinuousClock()
        let deadline = clock.now + Self.readyLimit
        while try await !holds() {
            for (name, node) in nodes where !node.isRunning {
                throw Unexpected(
                    description: "\(name) ended by itself: \(try node.said().suffix(2_000))\(try node.complained())")
            }
            guard clock.now < deadline else {
                throw Unexpected(description: "waited \(Self.readyLimit) in vain until \(what)")
            }
            try await Task.sleep(for: Self.pause)
        }
    }

    /// What these nodes serve, with the token of everybody.
    func centre(_ names: [String]) throws -> Centre {
        let tokens = try Data(contentsOf: folder.appending(path: "tokens.json"))
        return Centre(servers: names.map(server), tokens: try JSONDecoder().decode([String: String].self, from: tokens))
    }

    // MARK: commands

    /// What `tandemctl` answers, asked of these nodes.
    func ask(_ names: [String], _ words: String...) async throws -> Answer {
        let servers = names.flatMap { ["--server", server($0)] }
        return try await command(words + servers + ["--token-file", "tokens.json"])
    }

    /// What `tandemctl` says where it succeeds; with nodes, of these.
    /// - Throws: ``Unexpected`` where it does not.
    func control(_ words: String..., of names: [String] = []) async throws -> String {
        try await control(words, of: names)
    }

    func control(_ words: [String], of names: [String]) async throws -> String {
        let options =
            names.isEmpty ? [] : names.flatMap { ["--server", server($0)] } + ["--token-file", "tokens.json"]
        let answer = try await command(words + options)
        guard answer.code == 0 else {
            throw Unexpected(
                description:
                    "tandemctl \(words.joined(separator: " ")) ended with \(answer.code): \(answer.text)\(answer.complaints)"
            )
        }
        return answer.text
    }

    private func command(_ words: [String]) async throws -> Answer {
        commands += 1
        let program = try RunningProgram("tandemctl", words, in: folder, log: "command-\(commands)")
        return Answer(code: await program.ended(), text: try program.said(), complaints: try program.complained())
    }
}
