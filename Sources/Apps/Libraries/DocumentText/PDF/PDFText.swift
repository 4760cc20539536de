/// Turns the lines and tables of a PDF's pages into headings, paragraphs, lists and tables.
struct PDFText {
    private typealias Piece = PDFPage.Piece

    /// The lines of a paragraph, a heading or an item.
    private struct Passage {
        let first: Piece
        let indent: Double
        let marker: ListMarker?
        var text: StyledText
        var last: Piece
        var lastColumn: ClosedRange<Double>
        var lineCount = 1
    }

    private struct OpenTable {
        let lanes: [ClosedRange<Double>]
        var rows: [[StyledText]]
        var hasHeadings = false
    }

    private let pages: [PDFPage]
    private let bodySize: Double
    private let wrapped: WrappedLines
    /// The usual distance of a paragraph's lines, in font sizes.
    private let leading: Double
    private var finished: [Document.Block] = []
    private var passage: Passage?
    private var table: OpenTable?
    /// The indents of the open lists.
    private var indents: [Double] = []

    init(_ pages: [PDFPage]) {
        self.pages = pages
        bodySize = PDFPage.bodySize(of: pages)
        wrapped = WrappedLines(pages)
        var distances: [Double] = []
        for (line, next) in pages.flatMap({ zip($0.pieces, $0.pieces.dropFirst()) }) where line.size == next.size {
            let isWrapped = next.plain.first?.isUppercase == false && line.plain.utf8.count > 30
            let distance = (next.middle - line.middle) / line.size
            if isWrapped, distance > 0.8, distance < 2.6 { distances.append(distance) }
        }
        distances.sort()
        leading = distances.isEmpty ? 1.25 : distances[distances.count / 2]
    }

    /// - Parameter render: returns the picture of a page, counted from 1, for ``RuledLines``.
    consuming func document(render: @escaping (Int) -> [UInt8]) -> Document {
        var doubtful: [String] = []
        for (number, page) in zip(1..., pages) {
            for (index, part) in PageLayout.parts(of: page, ruled: RuledLines { render(number) }).enumerated() {
                switch part {
                case .line(let line, let column): add(line, in: column, startsPage: index == 0)
                case .table(let found):
                    add(found, startsPage: index == 0)
                    guard found.isDoubtful, let first = found.rows.joined().joined().first else { continue }
                    doubtful.append("“\(first.plain.prefix(40))” on page \(number)")
                }
            }
        }
        finish()
        guard !doubtful.isEmpty else { return Document(blocks: finished) }
        let warning = "Columns may have been joined. Check the tables that start with \(Document.list(of: doubtful))."
        return Document(blocks: finished, warnings: [warning])
    }

    private mutating func add(_ line: Piece, in column: ClosedRange<Double>, startsPage: Bool) {
        guard !Self.isContentsEntry(line.plain) else { return }
        if var open = passage, continues(open, with: line, in: column, startsPage: startsPage) {
            passage = nil
            wrapped.append(line.text, to: &open.text)
            open.last = line
            open.lastColumn = column
            open.lineCount += 1
            passage = open
        } else {
            finish()
            passage = Passage(
                first: line, indent: line.left - column.lowerBound, marker: ListMarker(startOf: line.plain),
                text: line.text, last: line, lastColumn: column)
        }
    }

    private mutating func add(_ found: PDFTable, startsPage: Bool) {
        var rows = found.rows.map { row in
            row.map { cell in cell.reduce(into: StyledText()) { wrapped.append($1.text, to: &$0) } }
        }
        guard !rows.allSatisfy({ Self.isContentsEntry($0.map(\.plain).joined(separator: " ")) }) else { return }
        if startsPage, let open = table, open.lanes.count == found.lanes.count,
            zip(open.lanes, found.lanes).allSatisfy({ $0.overlaps($1) })
        {
            if rows.first == open.rows.first {
                rows.removeFirst()
                table?.hasHeadings = true
            }
            table?.rows += rows
        } else {
            finish()
            table = OpenTable(lanes: found.lanes, rows: rows)
        }
    }

    /// A line of a table of contents ends in a row of dots and a page number.
    private static func isContentsEntry(_ line: String) -> Bool {
        let number = line.reversed().prefix(while: \.isNumber)
        return !number.isEmpty
            && line.dropLast(number.count).reversed().prefix { ". …".contains($0) }.count { $0 != " " } >= 5
    }

    private func continues(_ open: Passage, with line: Piece, in column: ClosedRange<Double>, startsPage: Bool) -> Bool
    {
        let last = open.last
        guard abs(last.size - line.size) <= 1 else { return false }
        let isLowercase = line.plain.first?.isLowercase == true
        let isEnded = last.plain.last.map(".!?:。".contains) == true
        let isTurn = startsPage || line.middle < last.middle
        let distance = (line.middle - last.middle) / line.size
        guard isTurn ? !isEnded : distance < leading + 0.22 else { return false }
        if last.size > bodySize * 1.12 { return !isTurn && line.plain.first?.isNumber != true }
        // A line was wrapped if the next word did not fit on it.
        let word = Double(line.plain.prefix { $0 != " " }.count + 1) / Double(line.plain.count)
        let isFull =
            last.right + min(word * (line.right - line.left), line.size * 12) + line.size > open.lastColumn.upperBound
        if let marker = ListMarker(startOf: line.plain) {
            let isAligned = open.marker != nil && line.left - column.lowerBound < open.indent + line.size / 2
            return marker.isAmbiguous && isFull && !isEnded && !isAligned && marker.number != 1
        }
        if isLowercase && !isEnded { return true }
        let isIndented = open.marker == nil && isEnded && open.lineCount > 1 && line.left > last.left + line.size
        return isFull && !isIndented && (last.text.isBold == line.text.isBold || !isEnded && last.text.isBold == false)
    }

    private mutating func finish() {
        if let table { finished += Document.table(table.rows, hasHeadings: table.hasHeadings) }
        if let passage { finished.append(block(of: passage)) }
        if case .item? = finished.last {} else { indents = [] }
        table = nil
        passage = nil
    }

    /// Larger and bold headings rank higher. The deeper levels of numbered ones rank lower.
    private mutating func block(of passage: Passage) -> Document.Block {
        let plain = passage.text.plain
        let size = passage.first.size
        let isSentence = plain.last.map(".,;:".contains) == true
        let isLarge = size > bodySize * 1.12 && !(isSentence && plain.count > 60)
        let isBold = passage.text.isBold && size >= bodySize - 1 && !isSentence && passage.lineCount <= 2
        let isBullet = passage.marker.map { $0.number == nil && !$0.isLabel } == true
        if isLarge || isBold, plain.count <= 200, plain.contains(where: \.isLetter), !isBullet {
            let numbers = plain.prefix { $0.isNumber || $0 == "." }.split(separator: ".").count
            return .heading(
                level: -Int(size) * 20 - (passage.text.isBold ? 10 : 0) + min(max(numbers, 1), 9), passage.text)
        }
        guard let marker = passage.marker else { return .paragraph(passage.text) }
        indents.removeAll { $0 > passage.indent - size * 0.8 }
        indents.append(passage.indent)
        return marker.item(passage.text, depth: indents.count - 1)
    }
}
