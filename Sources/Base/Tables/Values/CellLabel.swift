/// Compares labels and identifiers as people write them and spreadsheets reformat them.
public enum CellLabel {
    private static let ligatures: [Character: String] = ["ß": "ss", "æ": "ae", "œ": "oe"]
    private static let umlauts: [Character: String] = ["ä": "ae", "ö": "oe", "ü": "ue", "ø": "oe", "å": "aa"]

    /// Returns the forms in which a label is compared: without case, accents, spaces, hyphens, underscores and points,
    /// and a number without leading zeros. `Händler` has two, so that it fits both `handler` and `haendler`.
    public static func keys(of label: String) -> Set<String> {
        let lower = label.lowercased()
        return Set([lower, lower.replacing(umlauts)].map { key(of: Array(Folding.fold($0.replacing(ligatures)))) })
            .subtracting([""])
    }

    /// Returns the known label that the text is, or else the only one that it is another spelling of.
    public static func match(_ text: String, among known: some Collection<String>) -> String? {
        if known.contains(text) { return text }
        let own = keys(of: text)
        return known.filter { $0.lowercased() == text.lowercased() }.only
            ?? known.filter { !own.isDisjoint(with: keys(of: $0)) }.only
    }

    /// Returns a label's words between hyphens, in lower case and without accents: `key-account` for `Key account`.
    public static func slug(of label: String) -> String {
        Folding.fold(label.lowercased().replacing(ligatures)).replacing("+", with: " plus")
            .split { !$0.isLetter && !$0.isNumber }.joined(separator: "-")
    }

    /// A mark between digits counts: `1.5` is not `15`.
    private static func key(of text: [Character]) -> String {
        let kept = text.indices.filter { index in
            guard text[index].isWhitespace || "-_.'".contains(text[index]) else { return true }
            return index > 0 && index + 1 < text.count && text[index - 1].isNumber && text[index + 1].isNumber
        }
        let key = String(kept.map { text[$0] })
        return UInt64(key).map { String($0) } ?? key
    }
}

extension String {
    fileprivate func replacing(_ letters: [Character: String]) -> String {
        map { letters[$0] ?? String($0) }.joined()
    }
}
