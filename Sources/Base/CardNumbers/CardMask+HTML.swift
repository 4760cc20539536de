extension CardMask {
    /// Masks the text of HTML, also where tags or character references split a number. All markup stays.
    package func html(_ html: String, beside neighbour: Neighbour = .nothing) -> String {
        guard isEnabled, html.unicodeScalars.contains(where: { $0.digit != nil }) else { return html }
        let page = VisibleText(html)
        var edits: [Finding] = []
        for finding in findings(in: ScannedText(page.scalars), beside: neighbour) {
            var replacement = finding.replacement
            for source in page.sources[finding.range] where !source.isEmpty {
                edits.append(Finding(range: source, replacement: replacement))
                replacement = ""
            }
        }
        for range in page.descriptions {
            let source = String(String.UnicodeScalarView(page.source[range]))
            let masked = text(source)
            if masked != source { edits.append(Finding(range: range, replacement: masked)) }
        }
        edits.sort { $0.range.lowerBound < $1.range.lowerBound }
        return edits.isEmpty ? html : Self.replacing(edits, in: page.source)
    }
}

/// The characters that a page shows, each with its place in the source.
private struct VisibleText {
    private static let breakingTags: Set = [
        "br", "p", "div", "li", "tr", "td", "th", "h1", "h2", "h3", "h4", "h5", "h6", "blockquote", "pre", "title",
    ]
    private static let references: [String: Unicode.Scalar] = [
        "nbsp": " ", "ensp": " ", "emsp": " ", "thinsp": " ", "ndash": "-", "mdash": "-", "minus": "-", "hyphen": "-",
        "zwnj": "\u{200C}", "zwj": "\u{200D}", "shy": "\u{AD}", "lrm": "\u{200E}", "rlm": "\u{200F}", "bull": "•",
        "amp": "&", "gt": ">", "lt": "<", "quot": "\"", "uuml": "ü",
    ]

    let source: [Unicode.Scalar]
    private(set) var scalars: [Unicode.Scalar] = []
    /// Empty for the break that a tag causes.
    private(set) var sources: [Range<Int>] = []
    /// Comments, and tags with attributes that hold text.
    private(set) var descriptions: [Range<Int>] = []

    init(_ html: String) {
        source = Array(html.unicodeScalars)
        var index = 0
        while index < source.count {
            if let end = endOfTag(at: index) {
                takeTag(index..<end)
                index = end
            } else {
                let (scalar, end) = reference(at: index) ?? (source[index], index + 1)
                add(scalar.properties.isWhitespace ? " " : scalar, from: index..<end)
                index = end
            }
        }
    }

    /// Collapses white space, as a browser does.
    private mutating func add(_ scalar: Unicode.Scalar, from range: Range<Int>) {
        if scalar == " " || scalar == "\n", scalars.last == " " || scalars.last == "\n" { return }
        scalars.append(scalar)
        sources.append(range)
    }

    private mutating func takeTag(_ range: Range<Int>) {
        let start = source[range].dropFirst().drop { $0 == "/" }.prefix { $0.isLatinLetter || $0.digit != nil }
        if Self.breakingTags.contains(String(String.UnicodeScalarView(start)).lowercased()) {
            add("\n", from: range.lowerBound..<range.lowerBound)
        }
        let hasText = range.contains { index in
            ["<!--", "alt=", "title=", "value="].contains { source[index...].starts(with: $0.unicodeScalars) }
        }
        if hasText { descriptions.append(range) }
    }

    /// Another `<` also ends a tag, so that a stray one cannot hide the rest of the text.
    private func endOfTag(at index: Int) -> Int? {
        guard source[index] == "<", index + 1 < source.count,
            source[index + 1].isLatinLetter || source[index + 1] == "/" || source[index + 1] == "!",
            let end = source[(index + 1)...].firstIndex(where: { $0 == ">" || $0 == "<" }), source[end] == ">"
        else { return nil }
        return end + 1
    }

    private func reference(at index: Int) -> (Unicode.Scalar, end: Int)? {
        guard source[index] == "&", let end = source[index...].prefix(12).firstIndex(of: ";") else { return nil }
        let name = String(String.UnicodeScalarView(source[index + 1..<end])).lowercased()
        guard name.first == "#" else { return Self.references[name].map { ($0, end + 1) } }
        let value = name.hasPrefix("#x") ? UInt32(name.dropFirst(2), radix: 16) : UInt32(name.dropFirst())
        return value.flatMap { Unicode.Scalar($0) }.map { ($0, end + 1) }
    }
}
