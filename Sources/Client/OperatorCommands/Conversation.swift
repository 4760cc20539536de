import APIClient
import ArgumentParser
import JSONDocuments

/// `tandemctl conversation`.
struct Conversation: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Look at conversations.", subcommands: [Show.self, Explain.self])

    /// `tandemctl conversation show`.
    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Show one conversation: its state, where it waits, who had it.")

        @Argument(help: "The id of the conversation, as the API returned it.")
        var id: String

        @OptionGroup var output: OutputOptions
        @OptionGroup var options: ServerOptions

        func run() async throws {
            let found = try await Conversation.read(id, from: try options.client())
            guard let fields = found.dictionary else { return }
            switch output.output {
            case .json: Console.say(String(decoding: try JSONValue.object(fields).json(pretty: true), as: UTF8.self))
            case .table: Self.show(fields)
            }
        }

        private static func show(_ fields: [String: JSONValue]) {
            let first = ["id", "state", "endReason", "queue", "mediaType", "waitingSince", "position", "ewt"]
            let lists = ["segments", "interactions"]
            let rest = fields.keys.filter { !first.contains($0) && !lists.contains($0) }.sorted()
            let names = (first + rest).filter { fields[$0] != nil && fields[$0] != .null }
            let width = names.map(\.count).max() ?? 0
            for name in names {
                let title = name + String(repeating: " ", count: width - name.count)
                Console.say(Console.coloured(title, .bold) + "  " + TextTable.printable(fields[name]?.shown ?? ""))
            }
            guard let segments = fields["segments"]?.list, !segments.isEmpty else { return }
            var table = TextTable("SEGMENT", "AGENT", "ROLE", "STATE", "FROM", "TO")
            for segment in segments {
                let from = segment["startedAt"] ?? segment["start"] ?? segment["connectedAt"] ?? segment["from"]
                let to = segment["endedAt"] ?? segment["end"] ?? segment["to"]
                table.add(
                    [segment["id"], segment["agent"], segment["role"], segment["state"], from, to].map {
                        $0?.shown ?? "–"
                    })
            }
            Console.say("")
            for (index, line) in table.lines.enumerated() {
                Console.say(index == 0 ? Console.coloured(line, .bold) : line)
            }
        }
    }

    /// `tandemctl conversation explain`.
    struct Explain: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Tell why a conversation was offered to whom, and why it waits now.")

        @Argument(help: "The id of the conversation, as the API returned it.")
        var id: String

        @OptionGroup var output: OutputOptions
        @OptionGroup var options: ServerOptions

        func run() async throws {
            let client = try options.client()
            let found = try await Conversation.read(id, from: client)
            let explanations = try await Conversation.read(id, "/explanations", from: client)
            let now = try await Conversation.read(id, "/explanation", from: client)
            switch output.output {
            case .json:
                let all = JSONValue.object(["offers": explanations["items"] ?? .list([]), "now": now])
                Console.say(String(decoding: try all.json(pretty: true), as: UTF8.self))
            case .table: for line in ConversationStory(found, explanations, now).lines { Console.say(line) }
            }
        }
    }

    /// Reads the conversation, or its subresource at `path`.
    private static func read(_ id: String, _ path: String = "", from client: APIClient) async throws -> JSONValue {
        let response: APIResponse
        do {
            response = try await client.send("GET", "/api/v1/conversations/\(ApplyRun.escaped(id))\(path)")
        } catch {
            throw CommandFailure(error, doing: "Conversation \(id) could not be read")
        }
        guard response.status == 200, let found = try? JSONValue(json: response.body), case .object = found else {
            let reasons = ApplyRun.reasons(response).joined(separator: "; ")
            throw CommandFailure(
                .failed, "Conversation \(id) could not be read: \(reasons) Check the id and the token.")
        }
        return found
    }
}
