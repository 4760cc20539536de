import ArgumentParser
import JSONDocuments

/// The commands that change work items. Each takes many ids and reports the items that it could not change.
extension WorkItems {
    struct Targets: ParsableArguments {
        private static let idsPerRequest = 100

        @Argument(help: "The ids of the work items.") var ids: [String]
        @Option(help: "The reason, for the audit.") var reason: String?
        @OptionGroup var output: OutputOptions
        @OptionGroup var options: ServerOptions

        func perform(
            _ action: String, _ texts: [String: String?] = [:], _ values: [String: JSONValue?] = [:]
        )
            async throws
        {
            var input = values.compactMapValues(\.self)
            for (name, text) in texts { input[name] = text.map(JSONValue.text) }
            input["reason"] = reason.map(JSONValue.text)
            var results: [JSONValue] = []
            for start in stride(from: 0, to: ids.count, by: Self.idsPerRequest) {
                let part = ids[start...].prefix(Self.idsPerRequest).map(JSONValue.text)
                let failure =
                    start == 0 ? "No work item was changed" : "The items from \(ids[start]) on were not changed"
                let body = JSONValue.object(["ids": .list(part), "action": .text(action), "input": .object(input)])
                let request = ClusterRequest(options: options, failure: failure, root: "workitems")
                results += try await request.send("POST", "/bulk", body)["items"]?.list ?? []
            }
            let changed = results.compactMap { $0["item"] }
            if output.output == .json {
                try WorkItems.show(json: .list(results))
            } else if !changed.isEmpty {
                WorkItems.show(table: changed)
            }
            let failures = results.filter { $0["item"] == nil }.map(Self.describe)
            guard failures.isEmpty else { throw CommandFailure(.failed, failures.joined(separator: "\n")) }
        }

        private static func describe(_ failure: JSONValue) -> String {
            func text(_ value: JSONValue, _ name: String) -> String { TextTable.printable(value[name]?.shown ?? "") }
            let errors = failure["errors"]?.list?.map { "\(text($0, "pointer")) \(text($0, "detail"))" }
            return "\(text(failure, "id")): \(errors?.joined(separator: "; ") ?? text(failure, "detail"))"
        }
    }

    struct CaseData: ParsableArguments {
        @Option(help: "The new status.") var status: String?
        @Option(help: #"Attributes to set, as a JSON object such as '{"amount": 12.5}'."#, transform: parse)
        var attributes: JSONValue?

        private static func parse(_ text: String) throws -> JSONValue {
            guard let value = try? JSONValue(json: Array(text.utf8)), case .object = value else {
                throw ValidationError("It must be a JSON object.")
            }
            return value
        }
    }

    struct Change: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Change the status, case data, priority or due date.")

        @OptionGroup var data: CaseData
        @Option(parsing: .unconditional, help: "The new priority.") var priority: Int?
        @Option(help: "The new due date, such as 2026-01-31T08:00:00Z.") var dueDate: String?
        @OptionGroup var targets: Targets

        func run() async throws {
            try await targets.perform(
                "change", ["status": data.status, "dueDate": dueDate],
                ["attributes": data.attributes, "priority": priority.map { .whole($0) }])
        }
    }

    struct Assign: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Offer work items to one agent.")

        @Option(help: "The agent's id.") var agent: String
        @Flag(help: "Connect at once, whatever other work the agent has.") var force = false
        @OptionGroup var targets: Targets

        func run() async throws { try await targets.perform("assign", ["agent": agent], ["force": .flag(force)]) }
    }

    struct Move: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Move work items to a workbin.")

        @Option(help: "The workbin's id.") var workbin: String
        @OptionGroup var targets: Targets

        func run() async throws { try await targets.perform("move", ["workbin": workbin]) }
    }

    struct Requeue: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Take work items from their agents or workbins.")

        @Option(help: "The queue to send them to.") var queue: String?
        @OptionGroup var targets: Targets

        func run() async throws { try await targets.perform("requeue", ["queue": queue]) }
    }

    struct Complete: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Complete work items.")

        @OptionGroup var data: CaseData
        @OptionGroup var targets: Targets

        func run() async throws {
            try await targets.perform("complete", ["status": data.status], ["attributes": data.attributes])
        }
    }

    struct Pause: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Stop the offers and SLA clocks of work items.")

        @OptionGroup var targets: Targets

        func run() async throws { try await targets.perform("pause") }
    }

    struct Resume: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Resume paused or parked work items.")

        @OptionGroup var targets: Targets

        func run() async throws { try await targets.perform("resume") }
    }

    struct Cancel: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Cancel work items.")

        @OptionGroup var targets: Targets

        func run() async throws { try await targets.perform("cancel") }
    }
}
