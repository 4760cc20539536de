import HTTPServing

/// Finds the routes of a request's path.
struct RouteTable: Sendable {
    private let routes: [Route]
    private let tree: PathTree

    init(_ routes: [Route]) {
        self.routes = routes
        tree = PathTree(routes.map(\.path))
    }

    /// Returns the routes of all methods at this path, in the order of their registration.
    /// Parameters are identifiers, so they need no decoding.
    func matches(_ path: Substring) -> [(route: Route, parameters: [String: String])] {
        let segments = path.split(separator: "/", omittingEmptySubsequences: false).dropFirst().map(String.init)
        return tree.matches(segments).map { (routes[$0], tree.arguments(ofTemplate: $0, in: segments)) }
    }
}
