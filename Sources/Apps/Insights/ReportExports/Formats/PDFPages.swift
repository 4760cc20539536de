import CPDFCanvas
import Reporting

/// Lays a report out on A4 pages in landscape, and draws them. Lengths are in points.
struct PDFPages {
    static let paper = pdf_size(width: 842, height: 595)
    private static let margin = 36.0
    private static let width = paper.width - 2 * margin
    private static let bottom = paper.height - 44
    private static let padding = pdf_size(width: 5, height: 3)
    /// A wider cell wraps.
    private static let cellLimit = 180.0
    private static let labelWidth = 80.0

    private let outline: ReportOutline
    private let canvas: OpaquePointer
    /// The header, the rows and any totals.
    private let table: [[String]]
    private var widths: [Double] = []
    private var heights: [Double]

    init(_ outline: ReportOutline, rows: [[String]], on canvas: OpaquePointer) {
        self.outline = outline
        self.canvas = canvas
        table = [outline.columns.map(\.title)] + rows
        heights = table.map { _ in 0 }
        for column in outline.columns.indices { measure(column) }
    }

    func draw() {
        let top = drawHeading()
        let sets = Pagination.columnSets(widths, keys: outline.keyCount, in: Self.width)
        let space = Self.bottom - Self.margin - heights[0]
        let runs = Pagination.runs(of: heights[1...], in: space, used: top - Self.margin)
        var page = 0
        for rows in runs {
            for columns in sets {
                page += 1
                drawTable(rows: [0] + rows, columns: columns, top: page == 1 ? top : Self.margin)
                drawFooter("Page \(page) of \(runs.count * sets.count)")
                pdf_end_page(canvas)
            }
        }
    }

    /// A column is as wide as its widest cell, or as the longest word of its header.
    private mutating func measure(_ column: Int) {
        let header = cellStyle(row: 0, column)
        let words = table[0][column].split(separator: " ").map(String.init)
        var width = words.map { pdf_measure(canvas, $0, header, Self.cellLimit).width }.max() ?? 0
        for row in table.indices.reversed() {
            let limit = row == 0 ? width + 1 : Self.cellLimit
            let size = pdf_measure(canvas, table[row][column], cellStyle(row: row, column), limit)
            width = max(width, size.width)
            heights[row] = max(heights[row], size.height + 2 * Self.padding.height)
        }
        widths.append(width + 1 + 2 * Self.padding.width)
    }

    /// Returns where the table starts.
    private func drawHeading() -> Double {
        let title = Self.style(size: 16, isBold: true, lines: 2)
        var y = Self.margin
        y += pdf_text(canvas, outline.name.printable, title, Self.margin, y, Self.width).height + 6
        // The facts share 24 lines, so that the table always starts on the first page.
        let value = Self.style(lines: Int32(max(1, 24 / outline.facts.count)))
        let x = Self.margin + Self.labelWidth
        let width = Self.width - Self.labelWidth
        for fact in outline.facts {
            pdf_text(canvas, fact.label, Self.style(grey: 0.4), Self.margin, y, Self.labelWidth)
            y += pdf_text(canvas, fact.text.printable, value, x, y, width).height + 1
        }
        return y + 12
    }

    private func drawTable(rows: [Int], columns: [Int], top: Double) {
        let spare = (Self.width - columns.map { widths[$0] }.reduce(0, +)) / Double(columns.count)
        let padding = Self.padding
        // The spare width can save the header some lines.
        let headers = columns.map {
            pdf_measure(canvas, table[0][$0], cellStyle(row: 0, $0), widths[$0] + spare - 2 * padding.width).height
        }
        var y = top
        for row in rows {
            let height = row == 0 ? (headers.max() ?? 0) + 2 * padding.height : heights[row]
            if isEmphasized(row) {
                pdf_fill(canvas, 0.94, Self.margin, y, pdf_size(width: Self.width, height: height))
            }
            var x = Self.margin + padding.width
            for column in columns {
                let style = cellStyle(row: row, column)
                let width = widths[column] + spare
                pdf_text(canvas, table[row][column], style, x, y + padding.height, width - 2 * padding.width)
                x += width
            }
            y += height
            pdf_fill(canvas, 0.85, Self.margin, y, pdf_size(width: Self.width, height: 0.4))
        }
    }

    private func drawFooter(_ number: String) {
        var style = Self.style(size: 7, grey: 0.4)
        let text = "\(outline.period) · \(outline.zoneName) · \(outline.name.printable)"
        pdf_text(canvas, text, style, Self.margin, Self.bottom + 12, Self.width - Self.labelWidth)
        style.aligns_right = true
        pdf_text(canvas, number, style, Self.margin, Self.bottom + 12, Self.width)
    }

    private func isEmphasized(_ row: Int) -> Bool { row == 0 || outline.totals != nil && row == table.count - 1 }

    private func cellStyle(row: Int, _ column: Int) -> pdf_style {
        var style = Self.style(isBold: isEmphasized(row), lines: 6)
        style.aligns_right = outline.columns[column].isNumeric
        return style
    }

    private static func style(size: Double = 8, isBold: Bool = false, grey: Double = 0.1, lines: Int32 = 1) -> pdf_style
    {
        pdf_style(size: size, is_bold: isBold, aligns_right: false, grey: grey, line_limit: lines)
    }
}
