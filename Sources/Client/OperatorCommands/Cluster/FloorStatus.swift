package import JSONDocuments
import Primitives

/// The response of `GET /cluster/version-floor`, and what an operator should do about it.
package struct FloorStatus: Sendable {
    package let floor: UInt32
    let json: JSONValue
    private let nodes: [(name: String, oldest: UInt32, newest: UInt32)]

    package init(_ json: JSONValue) throws(CommandFailure) {
        func floor(_ value: JSONValue?) throws(CommandFailure) -> UInt32 {
            if let floor = value?.number.flatMap({ UInt32(exactly: $0) }) { return floor }
            throw CommandFailure(.failed, "The response names no version floor. Is --server the address of a node?")
        }
        self.json = json
        self.floor = try floor(json["floor"])
        nodes = try (json["nodes"]?.list ?? []).map { node throws(CommandFailure) in
            (node["id"]?.shown ?? "?", try floor(node["oldest"]), try floor(node["newest"]))
        }
    }

    static func read(_ options: ServerOptions) async throws -> FloorStatus {
        let request = ClusterRequest(options: options, failure: "The version floor could not be read")
        return try FloorStatus(try await request.send("GET", "/version-floor"))
    }

    /// For example "2 (format 24)".
    static func text(_ floor: UInt32) -> String { "\(floor) (format \(FormatVersion.number(ofFloor: floor)))" }

    var table: [String] {
        var table = TextTable("NODE", "OLDEST", "NEWEST")
        for node in nodes { table.add([node.name, Self.text(node.oldest), Self.text(node.newest)]) }
        return table.lines
    }

    /// The next step of an unfinished upgrade, or nil if no node supports a higher floor.
    package var hint: String? {
        guard let newest = nodes.map(\.newest).max(), newest > floor else { return nil }
        let older = nodes.filter { $0.newest < newest }.map(\.name)
        guard older.isEmpty else {
            return "Upgrade \(older.joined(separator: ", ")) before the version floor can rise to \(Self.text(newest))."
        }
        return "Every node supports version floor \(Self.text(newest)). To enable its features, once you no longer "
            + "need to roll back, run: tandemctl version-floor raise \(newest)"
    }
}
