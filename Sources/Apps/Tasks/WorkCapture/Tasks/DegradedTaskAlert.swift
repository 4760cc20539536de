import Alerts
import AppCore
import Database

/// The alert that counts the tasks which a capture point has created without the results of a failed step.
struct DegradedTaskAlert {
    let point: String
    let services: Services

    func count(division: String?, in transaction: Transaction) async throws {
        let key = "workCapture/degraded/\(point)"
        try await transaction.lock(key)
        try await AlertInbox(services).count(1, under: key, in: transaction) { total in
            Alert(
                key: key, severity: .warning, title: "A look-up or table has failed at the capture point \(point)",
                detail: "Tasks that were created without its results: \(total). Check their priority and queue.",
                link: "/tasks/captured?capturePoint=\(point)&state=degraded",
                audience: .permission(.captureTasks, division: division))
        }
    }
}
