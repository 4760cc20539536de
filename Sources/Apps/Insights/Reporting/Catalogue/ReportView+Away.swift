extension ReportDimension {
    package static let awayReason = Self(
        "awayReason", "Away reason", column: "away", names: "awayReason", references: "away-reasons")
    fileprivate static let presence = Self(
        "presence", "Presence", choices: ["away", "busy", "break", "meal", "meeting", "training"])
}

extension Metric {
    static let ofAway = [
        Metric(
            "unavailableSeconds", "Time away", "Time with a presence other than available or offline.",
            Measure("unavailable_ms", at: "quarter", if: isAway, milliseconds: "duration")),
        Metric(
            "finishingSeconds", "Of which at work", "The part of that time with a contact or after-contact work.",
            Measure("finishing_ms", at: "quarter", if: "\(isAway) AND busy", milliseconds: "duration")),
    ]

    /// Periods that an earlier release recorded have NULL for a reason, and are in no roll-up of these measures.
    private static let isAway = "away IS NOT NULL AND presence NOT IN ('available', 'offline')"
}

extension ReportView {
    static let away = ReportView(
        "awayReasons", "Time away", "How long agents were unavailable, and for which reason.",
        parts: [(.statuses, Metric.ofAway)], dimensions: [.awayReason, .presence, .agent, .division],
        defaultColumns: ["unavailableSeconds", "finishingSeconds"], isForAgents: true, defaultGroups: 2)
}

extension Reporting {
    static let awaySchema = """
        ALTER TABLE report_statuses ADD away text;
        CREATE TABLE report_away_quarters (
            quarter timestamptz NOT NULL, division text, agent text, presence text, away text,
            unavailable_ms float8, finishing_ms float8
        );
        CREATE INDEX ON report_away_quarters (quarter);
        """
}
