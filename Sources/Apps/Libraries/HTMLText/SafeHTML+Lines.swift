/// Reads and removes the text line by line. A line ends at each block element, but not between a row's cells.
extension SafeHTML {
    private struct Line {
        var tokens: Range<Int>
        var text = ""
        let isQuoted: Bool
    }

    private static let blockTags: Set = [
        "blockquote", "br", "dd", "div", "dt", "h1", "h2", "h3", "h4", "h5", "h6", "hr", "li", "ol", "p", "pre",
        "table",
        "tr", "ul",
    ]

    /// The lines that have text, with single spaces. Those in a `blockquote` start with `> `.
    package var lines: [String] {
        textLines.map {
            ($0.isQuoted ? "> " : "") + $0.text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        }
    }

    /// Removes the text, links and pictures of the ``lines`` at these positions. Each run of them leaves the placeholder.
    package func replacingLines(at positions: Set<Int>, with placeholder: String) -> SafeHTML {
        var copy = self
        for (position, line) in textLines.enumerated() where positions.contains(position) {
            var text = positions.contains(position - 1) ? "" : placeholder
            for index in line.tokens {
                switch tokens[index] {
                case .text(let old) where !old.allSatisfy(\.isWhitespace):
                    copy.tokens[index] = .text(text)
                    text = ""
                case .open(let element) where element.tag == "img": copy.tokens[index] = .text("")
                case .open(let element) where element.tag == "a": copy.tokens[index] = .open(Element(tag: "a"))
                default: break
                }
            }
        }
        return copy
    }

    private var textLines: [Line] {
        var lines: [Line] = []
        var line = Line(tokens: 0..<0, isQuoted: false)
        var depth = 0
        for (index, token) in tokens.enumerated() {
            var tag = ""
            switch token {
            case .text(let text): line.text += text
            case .open(let element):
                tag = element.tag
                if tag == "blockquote" { depth += 1 }
            case .close(let name):
                tag = name
                if tag == "blockquote" { depth -= 1 }
            }
            line.tokens = line.tokens.lowerBound..<index + 1
            guard Self.blockTags.contains(tag) else { continue }
            lines.append(line)
            line = Line(tokens: index + 1..<index + 1, isQuoted: depth > 0)
        }
        return (lines + [line]).filter { !$0.text.allSatisfy(\.isWhitespace) }
    }
}
