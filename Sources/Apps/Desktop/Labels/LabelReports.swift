import Reporting

/// Labels in the reports. They are read at the time of the query, so a later change also changes past figures.
enum LabelReports {
    static let dimension = ReportDimension(
        "label", "Label", names: "label", references: Label.info.path,
        ofConversation: ConversationLabels.ids(of: "conversation"))
    /// The name of the label whose id is in the column `label`.
    static let name = dimension.label(of: "label")

    static func register() {
        ReportView.addConversationDimension(dimension)
        let ids = ConversationLabels.ids(of: "i.conversation")
        ReportView.addInteractionColumn(
            "labels", "Labels", sql: "(SELECT string_agg(\(name), ', ') FROM unnest(\(ids)) AS label)")
    }
}
