/// Finds the templates, such as `/queues/{id}/members`, that a request's path matches.
package struct PathTree: Sendable {
    typealias Parameter = (name: String, position: Int)

    private struct Node {
        var literals: [String: Int] = [:]
        var parameter: Int?
        /// The indices of the templates that end here.
        var templates: [Int] = []
    }

    /// The first is the root. Nodes refer to each other by index.
    private var nodes = [Node()]
    private let parameters: [[Parameter]]

    package init(_ templates: [String]) {
        parameters = templates.map(Self.parameters)
        for (index, template) in templates.enumerated() {
            var node = 0
            for segment in template.split(separator: "/").map(String.init) {
                let child: Int
                if segment.hasPrefix("{") {
                    child = nodes[node].parameter ?? nodes.count
                    nodes[node].parameter = child
                } else {
                    child = nodes[node].literals[segment] ?? nodes.count
                    nodes[node].literals[segment] = child
                }
                if child == nodes.count { nodes.append(Node()) }
                node = child
            }
            nodes[node].templates.append(index)
        }
    }

    /// Returns the indices of the matching templates, in ascending order.
    package func matches(_ segments: [String]) -> [Int] { matches(segments[...], from: 0) }

    /// Returns the values that a matching path gives to a template's parameters.
    package func arguments(ofTemplate index: Int, in segments: [String]) -> [String: String] {
        var arguments: [String: String] = [:]
        for parameter in parameters[index] { arguments[parameter.name] = segments[parameter.position] }
        return arguments
    }

    static func parameters(of template: String) -> [Parameter] {
        template.split(separator: "/").enumerated().compactMap { position, segment in
            segment.hasPrefix("{") ? (String(segment.dropFirst().dropLast()), position) : nil
        }
    }

    private func matches(_ segments: ArraySlice<String>, from node: Int) -> [Int] {
        guard let segment = segments.first else { return nodes[node].templates }
        let literal = nodes[node].literals[segment].map { matches(segments.dropFirst(), from: $0) } ?? []
        let named = nodes[node].parameter.map { matches(segments.dropFirst(), from: $0) } ?? []
        if literal.isEmpty { return named }
        return named.isEmpty ? literal : (literal + named).sorted()
    }
}
