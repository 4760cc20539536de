import Alerts
import AppCore
import Flows

/// The step at which a run failed.
struct RunFailure: Decodable {
    let flow: String
    let version: Int
    let division: String
    let step: String?

    var alert: Alert {
        Alert(
            key: "flowRuns/\(flow)/\(version)/\(division)", severity: .warning, title: "The flow \(flow) is failing",
            detail:
                "Version \(version) failed at the step '\(step ?? "")', and the customer went to the fallback queue.",
            link: "/automation/flows/\(flow)",
            audience: .permission(.editFlows, division: division.isEmpty ? nil : division))
    }
}
