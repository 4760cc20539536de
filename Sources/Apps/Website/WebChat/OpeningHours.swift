import AppCore
import TandemSDK

/// Checks the opening hours of deployments.
package struct OpeningHours: Sendable {
    private let services: Services
    private let openLines = ExpiringCache<String, Bool>(lifetime: 2, capacity: 1_000)

    package init(_ services: Services) { self.services = services }

    package func isOpen(_ deployment: WebDeployment) async throws -> Bool {
        guard let line = deployment.hoursServiceLine else { return true }
        return try await openLines.value(for: line, now: services.now) {
            do {
                return try await services.cluster.client(forChannel: WebChat.channel).reception(ofServiceLine: line)
                    .state == "open"
            } catch let error as TandemError where error.status == 404 {
                services.failures.report("a web deployment's hoursServiceLine is missing; it stays open", error)
                return true
            }
        }
    }
}
