import Foundation
import JSONDocuments
import NodeIO
import OperatorCommands
import Primitives
import Testing
import Yams

@Suite struct DevLayoutTests {
    @Test(arguments: 1...3)
    func `three nodes on port 8080 can open the data of the three-nodes files`(number: Int) throws {
        let layout = DevLayout(directory: ".run", port: 8080, nodeCount: 3)
        let file = clusterConfig.appending(path: "three-nodes/n\(number).yaml")
        let expected = try NodeConfiguration(yaml: try String(contentsOf: file, encoding: .utf8))
        #expect(try NodeConfiguration(yaml: layout.nodeConfiguration(number)) == expected)
    }

    @Test(arguments: [DevLayout.ports.lowerBound, DevLayout.ports.upperBound])
    func `the ports of the largest stack are distinct and unprivileged`(port: Int) {
        let layout = DevLayout(directory: "/d", port: port, nodeCount: DevLayout.nodeCounts.upperBound)
        let ports = layout.listeners.map(\.port) + [layout.stagingPort]
        #expect(Set(ports).count == 20)
        #expect(ports.allSatisfy { (1_024...65_535).contains($0) })
    }

    @Test(arguments: 0..<50)
    func `any folder name survives the configuration files`(seed: UInt64) throws {
        var random = SeededRandom(seed: seed)
        let pieces = ["a", " ", "\"", "\\", "'", ": ", " #", "{", "}", ",", "\n", "\t", "ü", "\u{85}", "🌲", "*", "&"]
        let directory = "/" + (0..<12).compactMap { _ in pieces.randomElement(using: &random) }.joined()
        let layout = DevLayout(directory: directory, port: 9000, nodeCount: 2)
        #expect(try NodeConfiguration(yaml: layout.nodeConfiguration(2)).data.directory == directory + "/data/n2")
        let text = layout.appsConfiguration(listeningOn: 9000, web: directory, servesDemo: true)
        let apps = try YAMLDecoder().decode(JSONValue.self, from: text)
        #expect(apps["web"]?["directory"] == .text(directory) && apps["web"]?["demo"]?.shown == "true")
        #expect(
            apps["cluster"]?["nodes"] == .list([.text("http://127.0.0.1:9001"), .text("http://127.0.0.1:9002")]))
    }
}

@Suite struct DevStateTests {
    private let stored = DevState(nodes: 3, sample: .loaded)

    private func resolve(_ stored: DevState?, nodes: Int? = nil, sample: Bool = false) throws -> DevState {
        try DevState.resolve(stored: stored, nodes: nodes, sample: sample, folder: "DIR")
    }

    @Test func `a new folder gets one node unless told otherwise`() throws {
        #expect(try resolve(nil) == DevState(nodes: 1, sample: .absent))
        #expect(
            try resolve(nil, nodes: 3, sample: true)
                == DevState(nodes: 3, sample: .pending))
    }

    @Test func `an existing folder keeps its nodes and does not load the sample again`() throws {
        #expect(try resolve(stored) == stored)
        #expect(try resolve(stored, nodes: 3, sample: true) == stored)
    }

    @Test func `another number of nodes is refused`() {
        #expect(failure { try resolve(stored, nodes: 1) }.hasPrefix("DIR was created with --nodes 3, not 1."))
    }

    @Test func `a folder keeps the number of shards that it was created with`() throws {
        let small = try DevState.resolve(stored: nil, nodes: nil, shards: 4, sample: false, folder: "DIR")
        #expect(try resolve(small) == DevState(nodes: 1, shards: 4, sample: .absent))
        let refusal = failure {
            try DevState.resolve(stored: stored, nodes: nil, shards: 4, sample: false, folder: "DIR")
        }
        #expect(refusal.hasPrefix("DIR was created with --shards 64, not 4."))
    }

    @Test func `the sample is never loaded over other data`() throws {
        #expect(failure { try resolve(try resolve(nil), sample: true) }.contains("created without --sample"))
    }
}

@Suite struct InstallationTests {
    private let folder = ScratchFolder()

    private func find(_ programs: String, web: String? = nil) throws -> Installation {
        try Installation(programDirectory: folder[programs], workingDirectory: folder["current"], web: web)
    }

    private func install(_ programs: String) throws {
        for name in ["tandem-node", "tandem-apps"] { try folder.create("\(programs)/\(name)", permissions: 0o755) }
    }

    @Test func `an installed program uses its share folder`() throws {
        try install("usr/bin")
        try folder.create("usr/share/tandem/web/index.html")
        try folder.create("usr/share/tandem/sample/sample-centre.yaml")
        try folder.create("current/web/dist/index.html")
        #expect(try find("usr/bin").web == folder["usr/share/tandem/web"])
        #expect(try find("usr/bin").sampleDirectory() == folder["usr/share/tandem/sample"])
    }

    @Test func `a built program uses its checkout`() throws {
        let programs = "tandem/.build/x86_64-unknown-linux-gnu/release"
        try install(programs)
        for file in ["Package.swift", "web/dist/index.html", "cluster-config/sample-centre.yaml"] {
            try folder.create("tandem/" + file)
        }
        #expect(try find(programs).web == folder["tandem/web/dist"])
        #expect(try find(programs).sampleDirectory() == folder["tandem/cluster-config"])
    }

    @Test func `a copied program uses the working directory, unless the web folder is named`() throws {
        try install("copy")
        try folder.create("current/web/dist/index.html")
        try folder.create("current/other/index.html")
        #expect(try find("copy").web == folder["current/web/dist"])
        #expect(try find("copy", web: "other").web == folder["current/other"])
    }

    @Test func `each missing part is named`() throws {
        try folder.create("bin/tandem-node", permissions: 0o755)
        #expect(failure { try find("bin") }.contains("bin/tandem-apps is missing"))
        try install("bin")
        #expect(failure { try find("bin") }.contains("Run web/build"))
        #expect(failure { try find("bin", web: "site") }.contains("--web site has no index.html"))
        try folder.create("current/site/index.html")
        #expect(failure { try find("bin", web: "site").sampleDirectory() }.contains("needs sample-centre.yaml"))
    }
}
