import HTTPServing

/// All routes, found by path and method.
struct RouteTable: Sendable {
    enum Match {
        case found(Route, parameters: [String: String])
        case otherMethods([String])
        case nothing
    }

    let routes: [Route]
    /// Templates with fewer parameters come first.
    private let tree: PathTree
    /// For each template of the tree, the indices of its routes.
    private let methods: [[Int]]

    init(_ routes: [Route]) {
        self.routes = routes
        let groups = Dictionary(grouping: routes.indices) { routes[$0].template }
        func rank(_ template: String) -> (Int, String) { (template.count { $0 == "{" }, template) }
        let sorted = groups.sorted { rank($0.key) < rank($1.key) }
        tree = PathTree(sorted.map(\.key))
        methods = sorted.map(\.value)
    }

    /// - Parameter path: its decoded segments. A literal segment takes precedence over a parameter.
    func match(method: String, path: [String]) -> Match {
        guard let template = tree.matches(path).first else { return .nothing }
        var others: Set<String> = []
        for index in methods[template] {
            if routes[index].method == method || (method == "HEAD" && routes[index].takesHead) {
                return .found(routes[index], parameters: tree.arguments(ofTemplate: template, in: path))
            }
            others.insert(routes[index].method)
            if routes[index].takesHead { others.insert("HEAD") }
        }
        return .otherMethods(others.sorted())
    }
}
