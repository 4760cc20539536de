package import JSONDocuments

/// Describes the moves that a command would make.
package enum PlanText {
    /// A table of the moves and their count, followed by `advice`; only `idle` where there are none.
    package static func lines(_ plan: JSONValue, idle: String, advice: String = "") -> [String] {
        let steps = plan["steps"]?.list ?? []
        guard !steps.isEmpty else { return [idle] }
        var table = TextTable("SHARD", "FROM", "TO")
        for step in steps { table.add(StepText.row(step)) }
        let count = "\(steps.count) \(steps.count == 1 ? "move" : "moves"); nothing was changed."
        return table.lines + [advice.isEmpty ? count : "\(count) \(advice)"]
    }

    /// Writes the result of `--dry-run`.
    static func show(_ plan: JSONValue, idle: String, _ output: OutputOptions) throws {
        if output.output == .json {
            return Console.say(String(decoding: try plan.json(pretty: true), as: UTF8.self))
        }
        let all = lines(plan, idle: idle, advice: "Run it without --dry-run to do this.")
        for (index, line) in all.enumerated() {
            Console.say(index == 0 && all.count > 1 ? Console.coloured(line, .bold) : line)
        }
    }
}
