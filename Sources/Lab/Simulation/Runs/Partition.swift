internal import Primitives

/// The shapes of network partitions (after Jepsen's nemeses, and FoundationDB's swizzle-clog).
enum Partition: String, CaseIterable {
    /// One node is cut off from all others.
    case isolate
    case halves
    /// Each sees only its two neighbours: of five, each sees a majority, and no two the same.
    case ring
    /// Two halves, and one node that sees both.
    case bridge
    /// One node's outgoing traffic is lost.
    case mute
    /// Nothing reaches one node.
    case deaf
    /// Paths are blocked one after the other, and come back in another order.
    case swizzle

    /// - Parameter nodes: in random order.
    func paths(among nodes: [NodeID]) -> [SimulatedNetwork.Path] {
        nodes.indices.flatMap { from in
            nodes.indices.filter { $0 != from && separates(from, $0, of: nodes.count) }.map {
                .init(from: nodes[from], to: nodes[$0])
            }
        }
    }

    private func separates(_ from: Int, _ to: Int, of count: Int) -> Bool {
        let middle = count / 2
        return switch self {
        case .isolate: from == 0 || to == 0
        case .halves: (from < middle) != (to < middle)
        case .ring: abs(from - to) > 1 && abs(from - to) < count - 1
        case .bridge: min(from, to) < middle && max(from, to) > middle
        case .mute: from == 0
        case .deaf: to == 0
        case .swizzle: true
        }
    }
}
