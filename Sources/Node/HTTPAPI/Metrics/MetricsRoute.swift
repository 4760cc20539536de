import Cluster
import HTTPServing
import Primitives

/// Serves this node's metrics. Like the health routes it needs no token: it has only counts, and no customer data.
enum MetricsRoute {
    static let route = Route(
        method: "GET", template: "/metrics", summary: "Read this node's metrics", roles: [],
        answers: [
            .init(
                status: 200, note: "Prometheus text format 0.0.4; docs/operator/monitoring.md has the meaning of each.",
                schema: nil, contentType: "text/plain")
        ], handler: metrics)

    private static func metrics(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let figures = try await services.figures(of: services.node.id)
        let text =
            NodeMetrics.text(figures, history: await services.node.historyFigures(), started: services.started)
            + NodeMetrics.text(services.node.workCounters)
        var server = PrometheusText()
        services.requests.write(prefix: "tandem", into: &server)
        services.admission.write(prefix: "tandem", into: &server)
        server.single("tandem_http_event_streams", .gauge, "Open event streams.", Double(services.feeds.count))
        ProcessMetrics.write(into: &server)
        let led = Set(figures.log.groups.filter { $0.role == .leader }.map(\.shard))
        let centre = await services.centreMetrics.text(leading: led, services)
        return APIAnswer(200, text: text + server.text + centre, type: PrometheusText.contentType)
    }
}

extension APIServices {
    /// Returns a node's metrics. For this node, it adds the version of the program.
    func figures(of peer: NodeID) async throws -> NodeFigures {
        var figures = try await node.figures(of: peer)
        if peer == node.id {
            figures.version = version
            figures.host = node.world.host()
        }
        return figures
    }
}
