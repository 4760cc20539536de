import ArgumentParser
internal import JSONDocuments

/// `tandemctl shards groups`.
struct ShardsGroups: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "groups", abstract: "List the groups of queues and agents that share a shard.")

    @OptionGroup var output: OutputOptions
    @OptionGroup var options: ServerOptions

    func run() async throws {
        let shards = try await Shards.read(options)["items"]?.list ?? []
        let groups = shards.flatMap { shard in
            (shard["groups"]?.list ?? []).map { group -> JSONValue in
                .fields([
                    "division": group["division"], "shard": shard["shard"], "leader": shard["leader"],
                    "queues": group["queues"], "agents": group["agents"],
                ])
            }
        }
        if output.output == .json {
            let document: JSONValue = ["items": .list(groups)]
            return Console.say(String(decoding: try document.json(pretty: true), as: UTF8.self))
        }
        if groups.isEmpty { return Console.say("There are no groups. All queues and agents are placed by hash.") }
        var table = TextTable("DIVISION", "SHARD", "LEADER", "QUEUES", "AGENTS")
        for group in groups {
            table.add(["division", "shard", "leader", "queues", "agents"].map { group[$0]?.shown ?? "none" })
        }
        for (index, line) in table.lines.enumerated() { Console.say(index == 0 ? Console.coloured(line, .bold) : line) }
    }
}
