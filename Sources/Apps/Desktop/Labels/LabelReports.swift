import Reporting

/// Labels in the reports. They are read at the time of the query, so a later change also changes past figures.
enum LabelReports {
    private static let present = "SELECT conversation, label, time FROM conversation_labels"

    /// The labels of deleted and erased conversations.
    static let retained = RetainedValues(dimension: "label")
    static let dimension = ReportDimension(
        "label", "Label", names: "label", references: Label.info.path,
        ofConversation: retained.lookup(present: present))
    /// The name of the label whose id is in the column `label`.
    static let name = dimension.label(of: "label")

    static func register() {
        ReportView.addConversationDimension(dimension)
        let ids = retained.lookup(present: present, fact: "i.")
        ReportView.addInteractionColumn(
            "labels", "Labels", sql: "(SELECT string_agg(\(name), ', ') FROM unnest(\(ids)) AS label)")
    }
}
