import Foundation

/// A paragraph's text, with its links and bold parts.
struct StyledText: Sendable, Equatable, Codable {
    struct Span: Sendable, Equatable, Codable {
        var text: String
        var link: String?
        var isBold = false
    }

    private static let linkSchemes = ["http://", "https://", "mailto:", "tel:"]
    private static let linkLimit = 2_000

    private(set) var spans: [Span] = []

    init(_ text: String = "") { append(text) }

    /// The text on one line, with single spaces.
    var plain: String { spans.map(\.text).joined().split(whereSeparator: \.isWhitespace).joined(separator: " ") }
    var title: String { String(String.UnicodeScalarView(Self.cleaned(plain))) }
    var isBlank: Bool { spans.allSatisfy { $0.text.allSatisfy(\.isWhitespace) } }
    var isBold: Bool { !isBlank && spans.allSatisfy { $0.isBold || $0.text.allSatisfy(\.isWhitespace) } }

    var words: [StyledText] {
        var words = [StyledText()]
        for span in spans {
            for (index, part) in span.text.split(omittingEmptySubsequences: false, whereSeparator: \.isWhitespace)
                .enumerated()
            {
                if index > 0 { words.append(StyledText()) }
                words[words.count - 1].append(String(part), link: span.link, isBold: span.isBold)
            }
        }
        return words.filter { !$0.spans.isEmpty }
    }

    /// A link with a scheme that is not allowed leaves its label.
    mutating func append(_ text: String, link: String? = nil, isBold: Bool = false) {
        guard !text.isEmpty else { return }
        let link = link.flatMap { link in
            link.utf8.count <= Self.linkLimit && Self.linkSchemes.contains(where: link.lowercased().hasPrefix)
                ? link : nil
        }
        if let last = spans.last, last.link == link, last.isBold == isBold || link != nil {
            spans[spans.count - 1].text += text
        } else {
            spans.append(Span(text: text, link: link, isBold: isBold))
        }
    }

    mutating func append(_ other: StyledText) {
        for span in other.spans { append(span.text, link: span.link, isBold: span.isBold) }
    }

    /// Adds text after a space. A link or bold part that goes on stays one.
    mutating func append(word other: StyledText) {
        guard let last = spans.last, let next = other.spans.first else { return append(other) }
        append(" ", link: last.link == next.link ? last.link : nil, isBold: last.isBold && next.isBold)
        append(other)
    }

    mutating func rewrite(_ change: (String) -> String) {
        for index in spans.indices { spans[index].text = change(spans[index].text) }
    }

    mutating func removeFirst(while isRemoved: (Character) -> Bool) {
        while !spans.isEmpty {
            spans[0].text = String(spans[0].text.drop(while: isRemoved))
            guard spans[0].text.isEmpty else { return }
            spans.removeFirst()
        }
    }

    mutating func removeLast(while isRemoved: (Character) -> Bool) {
        while let last = spans.indices.last {
            while spans[last].text.last.map(isRemoved) == true { spans[last].text.removeLast() }
            guard spans[last].text.isEmpty else { return }
            spans.removeLast()
        }
    }

    /// Returns the lines as Markdown, in which the text's own marks are escaped.
    func markdownLines(marksBold: Bool = true) -> [String] {
        var markdown = ""
        for span in spans {
            let isMarked = span.link != nil || (span.isBold && marksBold)
            let text = Self.escaped(span.text)
            let words = text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
            guard isMarked, !words.isEmpty else {
                markdown += text
                continue
            }
            let target = span.link?.replacing(" ", with: "%20").replacing("(", with: "%28").replacing(")", with: "%29")
            markdown += text.prefix(while: \.isWhitespace)
            markdown += target.map { "[\(words)](\($0.filter { !$0.isWhitespace }))" } ?? "**\(words)**"
            markdown += String(text.reversed().prefix(while: \.isWhitespace))
        }
        return markdown.split(whereSeparator: \.isNewline)
            .map { $0.split(whereSeparator: \.isWhitespace).joined(separator: " ") }.filter { !$0.isEmpty }
    }

    /// Removes control codes and invisible characters, and splits ligatures.
    static func cleaned(_ text: String) -> [Unicode.Scalar] {
        var scalars: [Unicode.Scalar] = []
        for scalar in text.unicodeScalars {
            switch scalar.value {
            case 0...8, 14...31, 0x7F, 0xAD, 0x200B, 0xFEFF, 0xFFFC: break
            case 0xFB00...0xFB06: scalars += String(scalar).precomposedStringWithCompatibilityMapping.unicodeScalars
            default: scalars.append(scalar)
            }
        }
        return scalars
    }

    private static func escaped(_ text: String) -> String {
        var result = String.UnicodeScalarView()
        let scalars = cleaned(text)
        func isWord(_ index: Int) -> Bool {
            scalars.indices.contains(index)
                && (scalars[index].properties.isAlphabetic || ("0"..."9").contains(scalars[index]))
        }
        for (index, scalar) in scalars.enumerated() {
            switch scalar {
            case "\\", "*", "`", "[", "]": result.append("\\")
            case "_" where !isWord(index - 1) || !isWord(index + 1): result.append("\\")
            case "<" where scalars.dropFirst(index + 1).first != " ": result.append("\\")
            default: break
            }
            result.append(scalar)
        }
        return String(result)
    }
}
