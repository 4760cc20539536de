import AppCore

/// The use of one copilot in a period.
struct CopilotStatistics: APIModel {
    struct SuggestionCounts: APIModel {
        let kind: Target.Kind
        let presented: Int
        let opened: Int
        let copied: Int
        let votesUp: Int
        let votesDown: Int
    }

    static let rules = [
        "editedPercent": FieldRule(note: "Of the summaries."),
        "predictions": FieldRule(note: "Wrap-ups with a predicted code in which the agent chose a code."),
        "accuracyPercent": FieldRule(note: "Of the predictions, those whose first code the agent chose."),
    ]
    let suggestions: [SuggestionCounts]
    let summaries: Int
    let edited: Int
    let editedPercent: Double?
    let predictions: Int
    let accepted: Int
    let accuracyPercent: Double?
}
