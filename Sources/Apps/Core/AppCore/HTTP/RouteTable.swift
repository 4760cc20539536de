import Foundation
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
    func matches(_ segments: [String]) -> [(route: Route, parameters: [String: String])] {
        tree.matches(segments).map { (routes[$0], tree.arguments(ofTemplate: $0, in: segments)) }
    }

    static func segments(of path: Substring) -> [String] {
        path.split(separator: "/", omittingEmptySubsequences: false).dropFirst().map(decoded)
    }

    /// Literals and parameters are identifiers, so any other segment stays as it came.
    private static func decoded(_ segment: Substring) -> String {
        guard segment.contains("%"), let text = segment.removingPercentEncoding, text.isIdentifier else {
            return String(segment)
        }
        return text
    }
}
