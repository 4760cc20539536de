import ArgumentParser
import JSONDocuments

/// `tandemctl shards move`.
struct ShardsMove: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "move", abstract: "Move a replica of a shard to another node.",
        discussion: "The new replica learns first and votes when it holds nearly everything; calls go on meanwhile.")

    @Argument(help: "The number of the shard.") var shard: Int
    @Option(help: ArgumentHelp("The node that shall keep it no more.", valueName: "node")) var from: String
    @Option(help: ArgumentHelp("The node that shall keep it.", valueName: "node")) var to: String
    @OptionGroup var wait: WaitOptions
    @OptionGroup var output: OutputOptions
    @OptionGroup var options: ServerOptions

    func run() async throws {
        let operation = try await ClusterRequest(options: options, failure: "Shard \(shard) does not move")
            .send("POST", "/shards/\(shard)/move", .object(["from": .text(from), "to": .text(to)]))
        try await wait.follow(operation, output, options)
    }
}

/// `tandemctl shards rebalance`.
struct ShardsRebalance: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rebalance", abstract: "Even out replicas, leaders and bytes over the nodes.",
        discussion: "Copies of a shard go to different zones where that can be; as little moves as possible.")

    @Flag(help: "Only show what would move.") var dryRun = false
    @Option(help: ArgumentHelp("Only the first so many moves of the plan.", valueName: "count")) var maxMoves: Int?
    @Option(help: ArgumentHelp("Shards that move at a time. (default: 1)", valueName: "count")) var concurrent: Int?
    @OptionGroup var wait: WaitOptions
    @OptionGroup var output: OutputOptions
    @OptionGroup var options: ServerOptions

    func validate() throws {
        if let maxMoves, !(1...1_026).contains(maxMoves) { throw ValidationError("--max-moves must be 1 to 1026") }
        if let concurrent, !(1...16).contains(concurrent) { throw ValidationError("--concurrent must be 1 to 16") }
    }

    func run() async throws {
        var body: [String: JSONValue] = dryRun ? ["dryRun": .flag(true)] : [:]
        if let maxMoves { body["maxMoves"] = .whole(maxMoves) }
        if let concurrent { body["maxConcurrentMoves"] = .whole(concurrent) }
        let answer = try await ClusterRequest(options: options, failure: "The shards stay where they are")
            .send("POST", "/rebalance", .object(body))
        guard dryRun else { return try await wait.follow(answer, output, options) }
        try PlanText.show(answer, idle: "All is balanced: nothing would move.", output)
    }
}
