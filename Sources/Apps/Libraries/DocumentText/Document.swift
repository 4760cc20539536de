/// The content of a file or a page, without its layout.
package struct Document: Sendable, Codable {
    enum Block: Sendable, Equatable, Codable {
        /// A lower level is a higher rank. Levels need not be consecutive.
        case heading(level: Int, StyledText)
        case paragraph(StyledText)
        /// Without a number it has a bullet. The outermost depth is 0.
        case item(depth: Int, number: Int?, StyledText)
        /// The first row names the columns if `hasHeadings`.
        case table([[StyledText]], hasHeadings: Bool)
        case code(String)

        var level: Int? { if case .heading(let level, _) = self { level } else { nil } }

        var text: StyledText {
            switch self {
            case .heading(_, let text), .paragraph(let text), .item(_, _, let text): text
            case .code(let text): StyledText(text)
            case .table(let rows, _): rows.joined().reduce(into: StyledText()) { $0.append(word: $1) }
            }
        }
    }

    /// The most bytes of text.
    static let textLimit = 4 << 20
    static let columnLimit = 64
    private static let depthLimit = 5

    var blocks: [Block] = []
    /// Sentences about what was left out or is doubtful.
    package internal(set) var warnings: [String] = []

    /// The text without any marks, with a line for each block.
    package var plainText: String { blocks.map(\.text.plain).joined(separator: "\n") }

    /// Returns the first few items, for a warning.
    static func list(of items: [String]) -> String {
        items.prefix(20).joined(separator: ", ") + (items.count > 20 ? " and others" : "")
    }

    /// Returns a table without its empty rows and columns, or paragraphs if one row or column is left.
    static func table(_ cells: [[StyledText]], hasHeadings: Bool) -> [Block] {
        let filled = cells.filter { !$0.allSatisfy(\.isBlank) }
        let columns = (0..<(filled.map(\.count).max() ?? 0)).filter { column in
            filled.contains { column < $0.count && !$0[column].isBlank }
        }
        guard filled.count > 1, (2...columnLimit).contains(columns.count) else {
            return filled.joined().filter { !$0.isBlank }.map(Block.paragraph)
        }
        let rows = filled.map { row in columns.map { $0 < row.count ? row[$0] : StyledText() } }
        // Two columns are often labels and values, whose first row is like the others.
        let isBold = rows.prefix(2).map { $0.allSatisfy { $0.isBold || $0.isBlank } }
        let hasLabels = rows.allSatisfy { $0[0].isBold } && !isBold[0]
        let isWords = rows[0].allSatisfy { cell in cell.plain.count <= 40 && !cell.plain.contains(where: \.isNumber) }
        let hasNumbers = rows.dropFirst().allSatisfy { $0.contains { $0.plain.contains(where: \.isNumber) } }
        let isGuessed = isBold == [true, false] || (isWords && !hasLabels && (columns.count > 2 || hasNumbers))
        return [.table(rows, hasHeadings: hasHeadings || isGuessed)]
    }

    /// Headings start at the second level, below the title.
    static func markdown(of blocks: ArraySlice<Block>) -> String {
        let levels = Set(blocks.compactMap(\.level)).sorted()
        var markdown = ""
        var depth = -1
        for block in blocks {
            var separator = "\n\n"
            let above = depth
            depth = -1
            let text: String
            switch block {
            case .heading(let level, let heading):
                let marks = String(repeating: "#", count: min(6, 2 + (levels.firstIndex(of: level) ?? 0)))
                text = marks + " " + heading.markdownLines(marksBold: false).joined(separator: " ")
            case .paragraph(let paragraph): text = paragraph.markdownLines().map(asText).joined(separator: "  \n")
            case .item(let wanted, let number, let item):
                depth = min(wanted, above + 1, depthLimit)
                if above >= 0 { separator = "\n" }
                text =
                    String(repeating: "    ", count: depth) + (number.map { "\($0). " } ?? "- ")
                    + asText(item.markdownLines().joined(separator: " "))
            case .table(let rows, let hasHeadings): text = table(rows, hasHeadings)
            case .code(let code): text = "```\n" + code.replacing("```", with: "` ` `") + "\n```"
            }
            if !text.isEmpty { markdown += (markdown.isEmpty ? "" : separator) + text }
        }
        return markdown
    }

    /// Escapes the start of a line that Markdown would read as a heading, a quote, a list or a table.
    private static func asText(_ line: String) -> String {
        let isMark =
            line.first.map("#>|~=".contains) == true || ["- ", "+ "].contains(line.prefix(2)) || line.hasPrefix("---")
        return isMark ? "\\" + line : line
    }

    private static func table(_ rows: [[StyledText]], _ hasHeadings: Bool) -> String {
        let lines: [[String]] = rows.map { row in
            row.map { $0.markdownLines(marksBold: false).joined(separator: " ").replacing("|", with: "\\|") }
        }
        let head = [hasHeadings ? lines[0] : lines[0].map { _ in "" }, lines[0].map { _ in "---" }]
        return (head + lines.dropFirst(hasHeadings ? 1 : 0)).map { "| " + $0.joined(separator: " | ") + " |" }
            .joined(separator: "\n")
    }
}
