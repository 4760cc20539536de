/// Finds the routes of a request's path in a tree of path segments.
struct RouteTable: Sendable {
    private struct Node {
        var literals: [Substring: Int] = [:]
        var parameter: Int?
        /// The indices of the routes that end here.
        var routes: [Int] = []
    }

    private let routes: [Route]
    /// For each route, the position of each parameter in its path.
    private var positions: [[String: Int]] = []
    /// The first is the root. Nodes refer to each other by index.
    private var nodes = [Node()]

    init(_ routes: [Route]) {
        self.routes = routes
        for (index, route) in routes.enumerated() {
            var node = 0
            var parameters: [String: Int] = [:]
            for (position, segment) in route.path.split(separator: "/").enumerated() {
                let child: Int
                if segment.hasPrefix("{") {
                    parameters[String(segment.dropFirst().dropLast())] = position
                    child = nodes[node].parameter ?? nodes.count
                    nodes[node].parameter = child
                } else {
                    child = nodes[node].literals[segment] ?? nodes.count
                    nodes[node].literals[segment] = child
                }
                if child == nodes.count { nodes.append(Node()) }
                node = child
            }
            nodes[node].routes.append(index)
            positions.append(parameters)
        }
    }

    /// Returns the routes of all methods at this path, in the order of their registration.
    /// Parameters are identifiers, so they need no decoding.
    func matches(_ path: Substring) -> [(route: Route, parameters: [String: String])] {
        let segments = Array(path.split(separator: "/", omittingEmptySubsequences: false).dropFirst())
        var reached = [0]
        for segment in segments {
            reached = reached.compactMap { nodes[$0].literals[segment] } + reached.compactMap { nodes[$0].parameter }
        }
        return reached.flatMap { nodes[$0].routes }.sorted().map { index in
            (routes[index], positions[index].mapValues { String(segments[$0]) })
        }
    }
}
