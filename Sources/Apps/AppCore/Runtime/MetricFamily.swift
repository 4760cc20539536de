/// A gauge with its samples, or a counter if its name ends in `_total`.
package struct MetricFamily: Sendable {
    let name: String
    let help: String
    private(set) var samples: [String] = []

    package init(_ name: String, _ help: String) { (self.name, self.help) = (name, help) }

    var type: String { name.hasSuffix("_total") ? "counter" : "gauge" }

    /// - Parameter labels: their values must be identifiers, which need no escaping.
    package mutating func add(_ value: Int, _ labels: KeyValuePairs<String, String>) {
        samples.append("{\(labels.map { "\($0)=\"\($1)\"" }.joined(separator: ","))} \(value)")
    }
}
