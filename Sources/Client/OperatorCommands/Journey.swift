import APIClient
import ArgumentParser
import JSONDocuments

/// `tandemctl journey`.
struct Journey: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Look at what happened with customers.", subcommands: [Show.self, Export.self])

    /// `tandemctl journey show`.
    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Show what happened last with a customer.")

        @Argument(help: "The id of the customer, as the API returned it.")
        var customer: String

        @Option(help: "So many events at most, from 1 to 500.")
        var limit = 50

        @Option(help: "Only events of these types, with commas between.")
        var types: String?

        @OptionGroup var output: OutputOptions
        @OptionGroup var options: ServerOptions

        func validate() throws {
            guard (1...500).contains(limit) else { throw ValidationError("--limit is from 1 to 500") }
        }

        func run() async throws {
            let client = try options.client()
            var events: [JSONValue] = []
            var cursor: String?
            repeat {
                let page = try await Journey.page(
                    of: customer, after: cursor, limit - events.count, types, from: client)
                events += page.events
                cursor = page.next
            } while cursor != nil && events.count < limit
            switch output.output {
            case .json: Console.say(String(decoding: try JSONValue.list(events).json(pretty: true), as: UTF8.self))
            case .table: Self.show(events, hasMore: cursor != nil)
            }
        }

        private static func show(_ events: [JSONValue], hasMore: Bool) {
            guard !events.isEmpty else { return Console.say("Nothing is known to have happened.") }
            var table = TextTable("TIME", "EVENT", "CONVERSATION", "WHAT")
            for event in events {
                var what: [String] = []
                if let attributes = event["attributes"]?.dictionary {
                    what = attributes.sorted { $0.key < $1.key }.map { "\($0.key) \($0.value.shown)" }
                }
                table.add([
                    event["time"]?.shown ?? "–", event["type"]?.shown ?? "–", event["conversation"]?.shown ?? "–",
                    what.joined(separator: ", "),
                ])
            }
            for (index, line) in table.lines.enumerated() {
                Console.say(index == 0 ? Console.coloured(line, .bold) : line)
            }
            if hasMore { Console.say("There is more: --limit shows it, and tandemctl journey export has all.") }
        }
    }

    /// `tandemctl journey export`.
    struct Export: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Write all that happened with a customer, a line of JSON for each event, the newest first.")

        @Argument(help: "The id of the customer, as the API returned it.")
        var customer: String

        @OptionGroup var options: ServerOptions

        func run() async throws {
            let client = try options.client()
            var cursor: String?
            repeat {
                let page = try await Journey.page(of: customer, after: cursor, 500, nil, from: client)
                for event in page.events { Console.say(String(decoding: try event.json(), as: UTF8.self)) }
                cursor = page.next
            } while cursor != nil
        }
    }

    private static func page(
        of customer: String, after cursor: String?, _ limit: Int, _ types: String?, from client: APIClient
    ) async throws -> (events: [JSONValue], next: String?) {
        var path = "/api/v1/customers/\(ApplyRun.escaped(customer))/journey?limit=\(limit)"
        if let types { path += "&types=\(ApplyRun.escaped(types))" }
        if let cursor { path += "&cursor=\(cursor)" }
        let response: APIResponse
        do { response = try await client.send("GET", path) } catch {
            throw CommandFailure(error, doing: "The journey of \(customer) could not be read")
        }
        guard response.status == 200, let found = try? JSONValue(json: response.body) else {
            let reasons = ApplyRun.reasons(response).joined(separator: "; ")
            throw CommandFailure(
                .failed, "The journey of \(customer) could not be read: \(reasons) Check the id and the token.")
        }
        return (found["items"]?.list ?? [], found["nextCursor"]?.shown)
    }
}
