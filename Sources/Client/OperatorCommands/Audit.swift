import ArgumentParser
import JSONDocuments

/// `tandemctl audit`.
struct Audit: AsyncParsableCommand {
    enum Scope: String, CaseIterable, ExpressibleByArgument { case all, configuration, cluster }

    static let configuration = CommandConfiguration(
        abstract: "List who changed the configuration or the cluster, newest first.",
        discussion: "The table abbreviates each change. --output json has the whole documents before and after.")

    private static let largestLimit = 100_000
    private static let summaryWidth = 100

    @Argument(help: "Which changes to list.")
    var changes = Scope.all

    @Option(help: "Only changes by this user or token subject.")
    var who: String?

    @Option(help: "Only changes to this kind of thing, such as queue, members or node.")
    var kind: String?

    @Option(help: "Only changes to things with this id.")
    var id: String?

    @Option(help: "Only changes in this division.")
    var division: String?

    @Option(help: "Only changes at this time or later, such as 2026-01-31T08:00:00Z.")
    var from: String?

    @Option(help: "Only changes before this time.")
    var to: String?

    @Option(help: "The most changes to list, from 1 to \(largestLimit).")
    var limit = 50

    @OptionGroup var output: OutputOptions
    @OptionGroup var options: ServerOptions

    func validate() throws {
        guard (1...Self.largestLimit).contains(limit) else {
            throw ValidationError("--limit must be from 1 to \(Self.largestLimit)")
        }
    }

    func run() async throws {
        let request = ClusterRequest(options: options, failure: "The audit could not be read", root: "audit")
        let (entries, hasMore) = try await request.list(
            query: [
                "changes": changes.rawValue, "who": who, "kind": kind, "id": id, "division": division, "from": from,
                "to": to,
            ], limit: limit)
        switch output.output {
        case .json: Console.say(String(decoding: try JSONValue.list(entries).json(pretty: true), as: UTF8.self))
        case .table: Self.show(entries)
        }
        if hasMore { Console.complain("There may be older changes: raise --limit, or use --to.") }
    }

    private static func show(_ entries: [JSONValue]) {
        guard !entries.isEmpty else { return Console.say("No changes match.") }
        var table = TextTable("TIME", "WHO", "NODE", "WHAT", "ID", "CHANGE")
        for entry in entries {
            let change = entry["change"] ?? .null
            let cells = [entry["time"], entry["who"], entry["node"], entry["what"], change["id"]]
            table.add(cells.map { ($0 ?? .null).shown } + [summary(of: change)])
        }
        for (index, line) in table.lines.enumerated() { Console.say(index == 0 ? Console.coloured(line, .bold) : line) }
    }

    private static func summary(of change: JSONValue) -> String {
        guard let before = change["before"], let after = change["after"] else { return "" }
        let text = differences(before, after, at: []).joined(separator: "; ")
        return text.count > summaryWidth ? text.prefix(summaryWidth - 1) + "…" : text
    }

    private static func differences(_ before: JSONValue, _ after: JSONValue, at path: [String]) -> [String] {
        guard let old = before.dictionary, let new = after.dictionary else {
            return before == after ? [] : ["\(path.joined(separator: ".")): \(before.shown) → \(after.shown)"]
        }
        return Set(old.keys).union(new.keys).sorted().flatMap {
            differences(old[$0] ?? .null, new[$0] ?? .null, at: path + [$0])
        }
    }
}
