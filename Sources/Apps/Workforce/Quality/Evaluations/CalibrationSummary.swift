import AppCore
import Foundation

struct CalibrationSummary: APIModel {
    let id: String
    let position: Int
    let interaction: Int
    let agentName: String
    let formName: String
    let assignedAt: Date
    let evaluators: Int
    let completed: Int
}
