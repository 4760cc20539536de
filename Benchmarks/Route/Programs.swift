import ArgumentParser
import DrivenNode
import Foundation
import NIOPosix

/// Desktops and customers, as HTTP clients of running nodes.
struct Clients: AsyncParsableCommand {
    static let configuration = CommandConfiguration(abstract: "Clients; they take commands on standard input.")

    @Option(parsing: .upToNextOption, help: "Addresses of the nodes.") var servers: [String]
    @Option(help: "Names and bearer tokens.") var tokens: String

    func run() async throws {
        let file = try Data(contentsOf: URL(filePath: tokens))
        let ledger = Ledger()
        let centre = HTTPCentre(
            servers: servers, tokens: try JSONDecoder().decode([String: String].self, from: file),
            group: MultiThreadedEventLoopGroup(numberOfThreads: 1), ledger: ledger)
        try await Commands(Load(centre, ledger: ledger).carryOut).run()
    }
}

/// A whole node, with the load beside its entities.
struct Node: AsyncParsableCommand {
    static let configuration = CommandConfiguration(abstract: "A node; it takes commands on standard input.")

    @Option(help: "The node's configuration file (YAML).") var config: String

    func run() async throws {
        let ledger = Ledger()
        try await DrivenNode.run(config) { Commands(Load(ActorCentre($0, ledger), ledger: ledger).carryOut) }
    }
}
