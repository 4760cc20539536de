/// All routes, found by path and method.
struct RouteTable: Sendable {
    /// A part of a template: a word, or a name in braces.
    private enum Part {
        case word(String)
        case name(String)
    }

    /// A path of the table with all its methods.
    private struct Place {
        let parts: [Part]
        let names: Int
        /// Positions in ``RouteTable/routes``.
        var routes: [Int]
    }

    enum Match {
        case found(Route, parameters: [String: String])
        case otherMethods([String])
        case nothing
    }

    let routes: [Route]
    /// By the number of their parts; of these, paths with fewer names first.
    private let places: [Int: [Place]]

    init(_ routes: [Route]) {
        self.routes = routes
        var found: [String: Place] = [:]
        for (position, route) in routes.enumerated() {
            let parts = route.segments.map { segment in
                segment.hasPrefix("{") ? Part.name(String(segment.dropFirst().dropLast())) : .word(String(segment))
            }
            let names = parts.count { if case .name = $0 { true } else { false } }
            found[route.template, default: Place(parts: parts, names: names, routes: [])].routes.append(position)
        }
        let sorted = found.sorted { ($0.value.names, $0.key) < ($1.value.names, $1.key) }.map(\.value)
        places = Dictionary(grouping: sorted, by: \.parts.count)
    }

    /// - Parameter path: its parts, already decoded. A path with a fixed part is never taken for one with a name.
    func match(method: String, path: [String]) -> Match {
        guard let place = places[path.count]?.first(where: { Self.fits($0.parts, path) }) else { return .nothing }
        var others: Set<String> = []
        for position in place.routes {
            if routes[position].method == method || (method == "HEAD" && routes[position].takesHead) {
                return .found(routes[position], parameters: Self.parameters(place.parts, path))
            }
            others.insert(routes[position].method)
            if routes[position].takesHead { others.insert("HEAD") }
        }
        return .otherMethods(others.sorted())
    }

    /// The last parts differ the most.
    private static func fits(_ parts: [Part], _ path: [String]) -> Bool {
        for position in parts.indices.reversed() {
            if case .word(let word) = parts[position], word != path[position] { return false }
        }
        return true
    }

    private static func parameters(_ parts: [Part], _ path: [String]) -> [String: String] {
        var parameters: [String: String] = [:]
        for (part, text) in zip(parts, path) { if case .name(let name) = part { parameters[name] = text } }
        return parameters
    }
}
