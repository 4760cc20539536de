import HTMLText

extension RebuiltMail {
    private static let pageClass = "mail"

    /// Replaces the whole text and its HTML. The files stay.
    package mutating func replaceText(with placeholder: String) {
        text = placeholder
        html = nil
    }

    package mutating func replaceSubject(with placeholder: String) { if !subject.isEmpty { subject = placeholder } }

    /// Replaces the lines of the text and of the HTML that the conversation no longer shows. Changed HTML is sanitized.
    /// - Parameter onlyQuoted: leaves the sender's own lines unchecked.
    package mutating func replaceLines(missingFrom remaining: RemainingText, onlyQuoted: Bool, with placeholder: String)
    {
        let lines = text.lines
        let missing = remaining.missing(among: lines, of: parsed, onlyQuoted: onlyQuoted)
        text = lines.indices.compactMap { index in
            guard missing.contains(index) else { return lines[index] }
            return missing.contains(index - 1) ? nil : lines[index].prefix { "> ".contains($0) } + placeholder
        }.joined(separator: "\n")

        guard let source = html else { return }
        // HTML that cannot be read cannot be checked.
        guard let page = SafeHTML(source, keepsLayout: true) else { return html = nil }
        let gone = remaining.missing(among: page.lines, of: parsed, onlyQuoted: onlyQuoted)
        // Sanitizing also drops comments and other hidden copies of a line that only the text part has shown.
        guard !gone.isEmpty || !missing.isEmpty else { return }
        let style = page.styleSheet(within: Self.pageClass)
        let markup = page.replacingLines(at: gone, with: placeholder).markup
        html = style.isEmpty ? markup : #"<style>\#(style)</style><div class="\#(Self.pageClass)">\#(markup)</div>"#
    }
}
