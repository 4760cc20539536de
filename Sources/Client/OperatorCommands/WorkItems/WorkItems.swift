import ArgumentParser
import JSONDocuments

/// `tandemctl workitems`.
struct WorkItems: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "workitems", abstract: "List, show and act on work items.",
        subcommands: [
            List.self, Show.self, Change.self, Assign.self, Move.self, Requeue.self, Pause.self, Resume.self,
            Complete.self, Cancel.self,
        ], aliases: ["workitem"])

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "List open work items.")
        private static let largestLimit = 100_000

        @Option(help: "Only items of this division.") var division: String?
        @Option(help: "Only items of this worktype.") var worktype: String?
        @Option(help: "Only items in this workbin.") var workbin: String?
        @Option(help: "Only items of this queue.") var queue: String?
        @Option(help: "Only items with this status.") var status: String?
        @Option(help: "Only items that this agent holds.") var assignee: String?
        @Option(help: "Only items with this external tag.") var externalTag: String?
        @Option(help: "Only items due before this time, such as 2026-01-31T08:00:00Z.") var dueBefore: String?
        @Option(parsing: .unconditional, help: "priority, dueDate, slaDeadline or createdAt; a leading - reverses it.")
        var sort: String?
        @Flag(help: "Also list items that have ended.") var all = false
        @Flag(help: "Print only the ids, as input for another command.") var ids = false
        @Option(help: "The most items to list, from 1 to \(largestLimit).") var limit = 50

        @OptionGroup var output: OutputOptions
        @OptionGroup var options: ServerOptions

        func validate() throws {
            guard (1...Self.largestLimit).contains(limit) else {
                throw ValidationError("--limit must be from 1 to \(Self.largestLimit)")
            }
        }

        func run() async throws {
            let request = ClusterRequest(options: options, failure: "The work items were not listed", root: "workitems")
            let (items, hasMore) = try await request.list(
                query: [
                    "division": division, "worktype": worktype, "workbin": workbin, "queue": queue, "status": status,
                    "assignee": assignee, "externalTag": externalTag, "dueBefore": dueBefore, "sort": sort,
                    "includeTerminated": all ? "true" : nil,
                ], limit: limit)
            if ids {
                for item in items { Console.say(TextTable.printable(item["id"]?.shown ?? "")) }
            } else if output.output == .json {
                try WorkItems.show(json: .list(items))
            } else if items.isEmpty {
                Console.say("No work items match.")
            } else {
                WorkItems.show(table: items)
            }
            if hasMore { Console.complain("There may be more items: raise --limit, or add a filter.") }
        }
    }

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Show a work item with its case data and history.")
        private static let historyLimit = 10_000

        @Argument(help: "The id of the work item.") var id: String
        @OptionGroup var output: OutputOptions
        @OptionGroup var options: ServerOptions

        func run() async throws {
            let request = ClusterRequest(
                options: options, failure: "Work item \(id) was not read", root: "workitems/\(ApplyRun.escaped(id))")
            var item = Self.fields(try await request.send("GET", ""))
            let history = try await request.list("/history", limit: Self.historyLimit).items
            if output.output == .json {
                item["history"] = .list(history)
                return try WorkItems.show(json: .object(item))
            }
            for (name, value) in Self.fields(item["attributes"]) { item["attributes.\(name)"] = value }
            var details = TextTable("FIELD", "VALUE")
            for pair in Self.pairs(item, without: ["attributes", "segments"]) { details.add(pair) }
            details.show()
            Console.say("")
            var events = TextTable("TIME", "EVENT", "BY", "DETAILS")
            for entry in history {
                let columns = ["time", "type", "by"]
                let rest = Self.pairs(Self.fields(entry), without: columns).map { $0.joined(separator: "=") }
                events.add(columns.map { (entry[$0] ?? .null).shown } + [rest.joined(separator: " ")])
            }
            events.show()
        }

        private static func fields(_ value: JSONValue?) -> [String: JSONValue] {
            value?.dictionary ?? [:]
        }

        private static func pairs(_ fields: [String: JSONValue], without names: [String]) -> [[String]] {
            let shown = fields.filter { !names.contains($0.key) && $0.value != .list([]) }
            return shown.sorted { $0.key < $1.key }.map { [$0.key, $0.value.shown] }
        }
    }

    static func show(json: JSONValue) throws {
        Console.say(String(decoding: try json.json(pretty: true), as: UTF8.self))
    }

    static func show(table items: [JSONValue]) {
        var table = TextTable("ID", "PRIORITY", "DUE", "STATUS", "ROUTING", "ASSIGNEE", "WORKBIN", "QUEUE", "NAME")
        let fields = ["id", "priority", "dueDate", "status", "routingState", "assignee", "workbin", "queue", "name"]
        for item in items { table.add(fields.map { (item[$0] ?? .null).shown }) }
        table.show()
    }
}
