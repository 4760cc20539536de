import APIClient
import JSONDocuments
import Primitives

/// Finishes the upgrade of a development folder that an earlier release created.
enum DevUpgrade {
    private static let path = "/api/v1/cluster/version-floor"
    private static let timeout: Duration = .seconds(60)

    /// Raises the version floor to the newest. The cluster refuses that until every node has announced its release.
    static func raiseFloor(_ client: APIClient) async throws {
        let newest = FormatVersion.newest.floor
        let shown = try await client.send("GET", path, repeatedBy: ContinuousClock())
        guard try FloorStatus(JSONValue(json: shown.body)).floor < newest else { return }
        Console.say(
            "Raising the version floor to \(FloorStatus.text(newest)); earlier releases cannot use this folder again")
        let body = try JSONValue.object(["floor": .whole(newest)]).json()
        let deadline = ContinuousClock.now + timeout
        while true {
            let response = try await client.send("POST", path, body: body, repeatedBy: ContinuousClock())
            if response.status == 204 { return }
            guard ContinuousClock.now < deadline else {
                let reasons = ApplyRun.reasons(response).joined(separator: "; ")
                throw CommandFailure(.failed, "The version floor was not raised within \(timeout): \(reasons)")
            }
            try await Task.sleep(for: .milliseconds(200))
        }
    }
}
