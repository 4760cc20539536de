package import JSONDocuments

/// The cluster on one screen: its nodes, their leaderships, the moves in progress, and the queues' statistics.
package enum WatchView {
    /// Operations shown.
    static let operationsShown = 8
    /// The most queues shown, those with the longest waiting lists first.
    static let queuesShown = 12

    /// - Parameters:
    ///   - operations: nil when the registry of the cluster did not respond.
    ///   - figures: the queues' statistics for the last 24 hours; nil when they could not be read.
    package static func lines(cluster: JSONValue, operations: JSONValue?, figures: JSONValue?) -> [String] {
        let nodes = cluster["nodes"]?.list ?? []
        let shards = Diagnosis.whole(cluster["shards"]?.number ?? 0)
        let led = Diagnosis.whole(nodes.compactMap { $0["shardsLed"]?.number }.reduce(0, +))
        let title =
            "\(cluster["cluster"]?.shown ?? "?"): \(nodes.count) nodes, \(shards) shards, map "
            + "\(cluster["mapEpoch"]?.shown ?? "–"), answered by \(cluster["answeredBy"]?.shown ?? "?")"
        var lines = [TextTable.printable(title)]
        if led < shards { lines.append("\(shards - led) shards have no leader") }
        lines.append("")
        var table = TextTable("NODE", "STATE", "LINKED", "LEADS", "", "KEEPS", "LOAD", "ZONE", "VERSION")
        for node in nodes { table.add(row(node, of: shards)) }
        lines += table.lines
        lines.append("")
        return lines + moves(operations) + [""] + queues(figures)
    }

    private static func queues(_ figures: JSONValue?) -> [String] {
        guard let figures else { return ["No figures of the queues are known."] }
        let items = figures["items"]?.list ?? []
        guard !items.isEmpty else { return ["There is no queue."] }
        func waiting(_ item: JSONValue) -> Double { item["waiting"]?.number ?? 0 }
        let first = items.enumerated().sorted { (waiting($1.element), $0.offset) < (waiting($0.element), $1.offset) }
        var table = TextTable(
            "QUEUE", "WAITING", "OFFERED", "ANSWERED", "ABANDONED", "SPEED OF ANSWER", "SERVICE LEVEL")
        for item in first.prefix(queuesShown).map(\.element) {
            let counts = ["queue", "waiting", "offered", "answered", "abandoned"].map { item[$0]?.shown ?? "–" }
            let speed = item["averageSpeedOfAnswerSeconds"]?.number.map { "\(Int($0.rounded())) s" } ?? "–"
            let level = item["serviceLevel"]?.number.map { "\(Int(($0 * 100).rounded())) %" } ?? "–"
            table.add(counts + [speed, level])
        }
        let more = items.count - queuesShown
        return ["Queues in the last 24 hours:"] + table.lines + (more > 0 ? ["and \(more) more queues"] : [])
    }

    private static func row(_ node: JSONValue, of shards: Int) -> [String] {
        func text(_ name: String) -> String { node[name]?.shown ?? "–" }
        let state = text("state") + (node["draining"] == .flag(true) ? ", draining" : "")
        let load = node["load"]?.number.map { "\(Int((min(max($0, 0), 1) * 100).rounded())) %" } ?? "–"
        return [
            text("id"), state, node["linked"] == .flag(true) ? "yes" : "no", text("shardsLed"),
            bar(node["shardsLed"]?.number ?? 0, of: shards), text("replicas"), load, text("zone"), text("version"),
        ]
    }

    /// A share of the shards as a bar of at most 20 marks.
    private static func bar(_ led: Double, of shards: Int) -> String {
        guard shards > 0, led > 0 else { return "" }
        return String(repeating: "#", count: max(1, Int((min(led / Double(shards), 1) * 20).rounded())))
    }

    private static func moves(_ operations: JSONValue?) -> [String] {
        guard let operations else { return ["The registry of the cluster does not answer: no operation is known."] }
        let items = operations["items"]?.list ?? []
        let running = items.filter { $0["state"]?.shown == "running" || ($0["running"]?.number ?? 0) > 0 }
        guard !running.isEmpty else { return ["Nothing is being moved."] }
        var lines = running.prefix(operationsShown).map { operation in
            let words = [operation["id"], operation["kind"], operation["node"]].compactMap { $0?.shown }
            return TextTable.printable(words.joined(separator: " ") + " " + OperationText.line(operation))
        }
        if running.count > operationsShown { lines.append("and \(running.count - operationsShown) more operations") }
        return lines
    }
}
