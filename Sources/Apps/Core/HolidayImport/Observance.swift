/// Recognizes the days in Google's holiday calendars that are no public holidays, such as Valentine's Day.
enum Observance {
    /// The first line of their description, in Dutch, French, German, Italian, Japanese, Portuguese and Spanish.
    private static let labels: Set = [
        "viering", "journée d'observance", "gedenktag", "ricorrenza", "祭日", "data comemorativa",
        "celebración",
    ]

    /// In every language, a later line names the path to the Google Calendar setting that hides such days.
    static func isDescribed(by description: String) -> Bool {
        let lines = description.split(whereSeparator: \.isNewline)
        let label = (lines.first ?? "").split(whereSeparator: \.isWhitespace).joined(separator: " ").lowercased()
        return label.hasPrefix("observance") || labels.contains(label.replacing("’", with: "'"))
            || lines.dropFirst().contains { $0.contains("Google") && $0.contains(/\s>\s/) }
    }
}
