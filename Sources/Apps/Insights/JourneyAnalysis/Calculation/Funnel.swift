import AppCore

/// A journey's graph, prepared for counting. Nodes are numbered as in the journey.
struct Funnel {
    struct Event {
        let milliseconds: Int
        /// The day of the period, from 0.
        let day: Int
        let conversation: String?
        /// One bit for each node that the event matches.
        let nodes: Int
    }

    /// Connected nodes, from any starting point.
    struct Path {
        let nodes: [Int]
        /// The path without its last node, and the connector that extends it. Nil for a single node.
        let step: (prefix: Int, connector: JourneyConnector)?
    }

    /// Distinct persons. Those of separate calls add up.
    struct Counts: Codable {
        var entered = 0
        var paths: [Int]
        var movedOn: [Int]
        var outcomes: [String: Int] = [:]
        /// By node and day. The last row is for entering the journey.
        var daily: [[Int]]
    }

    /// All paths are counted, so that selecting one needs no new calculation.
    private static let pathLimit = 1_000

    let journey: Journey
    /// In topological order of their last node. A node's own path follows all that lead to it.
    private(set) var paths: [Path] = []
    private var starts: Set<Int> = []

    /// Throws a `Problem` unless the connectors form an acyclic graph of the nodes.
    init(_ journey: Journey) throws {
        self.journey = journey
        let edges = try Self.edges(of: journey)
        var remaining = Array(journey.nodes.indices)
        while let node = remaining.first(where: { next in
            !edges.contains { $0.to == next && remaining.contains($0.from) }
        }) {
            remaining.removeAll { $0 == node }
            if !edges.contains(where: { $0.to == node }) { starts.insert(node) }
            for (edge, connector) in zip(edges, journey.connectors) where edge.to == node {
                for (index, prefix) in paths.enumerated() where prefix.nodes.last == edge.from {
                    paths.append(Path(nodes: prefix.nodes + [node], step: (index, connector)))
                }
            }
            paths.append(Path(nodes: [node], step: nil))
            guard paths.count <= Self.pathLimit else {
                throw Problem.invalid("/connectors", "form more than \(Self.pathLimit) paths; remove some branches")
            }
        }
    }

    private static func edges(of journey: Journey) throws -> [(from: Int, to: Int)] {
        var edges: [(from: Int, to: Int)] = []
        var reachable: [Set<Int>] = journey.nodes.indices.map { [$0] }
        for (index, connector) in journey.connectors.enumerated() {
            let pointer = "/connectors/\(index)"
            func node(_ id: String, _ field: String) throws -> Int {
                guard let number = journey.nodes.firstIndex(where: { $0.id == id }) else {
                    throw Problem.invalid("\(pointer)/\(field)", "must be the id of a node")
                }
                return number
            }
            let from = try node(connector.from, "from")
            let to = try node(connector.to, "to")
            guard !edges.contains(where: { $0 == (from, to) }) else {
                throw Problem.invalid(pointer, "repeats a connector")
            }
            guard !reachable[to].contains(from) else {
                throw Problem.invalid(
                    pointer,
                    "closes a cycle from '\(connector.from)' back to '\(connector.to)', which has no order in time; "
                        + "to count a repetition, add a second node of that event type")
            }
            reachable = reachable.map { $0.contains(from) ? $0.union(reachable[to]) : $0 }
            edges.append((from, to))
        }
        return edges
    }

    var emptyCounts: Counts {
        Counts(
            paths: paths.map { _ in 0 }, movedOn: journey.nodes.map { _ in 0 },
            daily: Array(repeating: Array(repeating: 0, count: journey.periodDays), count: journey.nodes.count + 1))
    }

    /// Adds one person, whose events are in order of time.
    func count(_ events: [Event], into counts: inout Counts) {
        let matching: [[Int]] = journey.nodes.indices.map { node in
            events.indices.filter { events[$0].nodes >> node & 1 == 1 }
        }
        let entries = starts.flatMap { matching[$0] }
        guard !entries.isEmpty else { return }
        var reached: [[Int]] = matching.indices.map { starts.contains($0) ? matching[$0] : [] }
        // For each path, every event that can be its last: a later attempt may succeed where the first did not.
        var ends: [[Int]] = []
        var movedOn: Set<Int> = []
        for (index, path) in paths.enumerated() {
            let node = path.nodes[path.nodes.count - 1]
            let found = path.step.map { Self.follow($1, from: ends[$0], to: matching[node], events) } ?? reached[node]
            ends.append(found)
            guard !found.isEmpty else { continue }
            counts.paths[index] += 1
            guard path.nodes.count == 2 else { continue }
            reached[node] = reached[node].isEmpty ? found : Set(reached[node] + found).sorted()
            movedOn.insert(path.nodes[0])
        }
        counts.entered += 1
        for node in movedOn { counts.movedOn[node] += 1 }
        let outcomes = zip(journey.nodes, reached).compactMap { $1.isEmpty ? nil : $0.outcome }
        for outcome in Set(outcomes) { counts.outcomes[outcome.rawValue, default: 0] += 1 }
        for (row, found) in (reached + [entries]).enumerated() {
            for day in Set(found.map { events[$0].day }) where counts.daily[row].indices.contains(day) {
                counts.daily[row][day] += 1
            }
        }
    }

    /// Returns the candidates that follow a source within the limits. Only the latest earlier source can decide that.
    private static func follow(
        _ connector: JourneyConnector, from sources: [Int], to candidates: [Int], _ events: [Event]
    ) -> [Int] {
        guard !sources.isEmpty else { return [] }
        func scope(_ index: Int) -> String? { connector.sameConversation ? events[index].conversation : "" }
        let limit: Int = connector.withinSeconds.map { $0 * 1_000 } ?? .max
        var latest: [String: Int] = [:]
        var pending = sources[...]
        return candidates.filter { candidate in
            while let source = pending.first, source < candidate {
                if let key = scope(source) { latest[key] = events[source].milliseconds }
                pending.removeFirst()
            }
            guard let key = scope(candidate), let since = latest[key] else { return false }
            return events[candidate].milliseconds - since <= limit
        }
    }
}
