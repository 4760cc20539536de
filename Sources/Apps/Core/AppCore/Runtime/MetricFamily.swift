import HTTPServing

/// A gauge with its samples, or a counter if its name ends in `_total`.
package struct MetricFamily: Sendable {
    private let name: String
    private(set) var output = PrometheusText()

    package init(_ name: String, _ help: String) {
        self.name = name
        output.family(name, name.hasSuffix("_total") ? .counter : .gauge, help)
    }

    package mutating func add(_ value: Int, _ labels: KeyValuePairs<String, String>) {
        output.sample(name, labels, Double(value))
    }
}
