/// Lines with common gutters, as rows and cells. Each cell has the pieces of its lines.
struct PDFTable {
    typealias Piece = PDFPage.Piece

    /// The number of the page's lines that it takes.
    let lineCount: Int
    let lanes: [ClosedRange<Double>]
    private(set) var rows: [[[Piece]]] = []

    /// Returns nil unless the lines start with a table.
    init?(startOf all: ArraySlice<[Piece]>, seed: [ClosedRange<Double>]) {
        var lanes = seed
        var lines: [[Piece]] = []
        for line in all {
            let wider = PageLayout.lanes(lanes, adding: line)
            let gap = lines.last.map { (line[0].top - $0[0].bottom) / line[0].size } ?? 0
            let isHeading = line.count == 1 && line[0].size > (lines.first?[0].size ?? .infinity) * 1.1
            guard wider.count >= lanes.count, gap < 4, !isHeading else { break }
            lanes = wider
            lines.append(line)
        }
        // Short lines below the table fit into its first column, but are drawn before or after it.
        let start = lines.first?.map(\.order).min() ?? 0
        let end = lines.joined().filter { $0.left > lanes[0].upperBound }.map(\.order).max() ?? 0
        while let last = lines.last,
            last.allSatisfy({ $0.left <= lanes[0].upperBound && ($0.order > end || $0.order < start) })
        {
            lines.removeLast()
        }
        lineCount = lines.count
        self.lanes = PageLayout.lanes(adding: Array(lines.joined()))
        guard lines.count > 1, (2...Document.columnLimit).contains(self.lanes.count) else { return nil }
        // The wide space after a sentence can look like a gutter, if the paragraph's next line is short.
        let size = lines[0][0].size
        let isNarrow = self.lanes[1].lowerBound - self.lanes[0].upperBound < size * 2.5
        if lines.count == 2, isNarrow, self.lanes[0].upperBound - self.lanes[0].lowerBound > size * 18 { return nil }
        fill(with: Array(lines.joined())) { [lanes = self.lanes] piece in
            lanes.firstIndex { $0.contains(piece.left) } ?? 0
        }
        if rows.count == 1, lines.allSatisfy({ $0.count > 1 }) {
            // It was drawn column by column.
            rows = lines.map { line in self.lanes.map { lane in line.filter { lane.contains($0.left) } } }
        }
    }

    /// - Parameter span: returns the lanes of a piece's cell.
    init(lines: [[Piece]], lanes: [ClosedRange<Double>], span: (Piece) -> ClosedRange<Int>) {
        lineCount = lines.count
        self.lanes = lanes
        fill(with: Array(lines.joined())) { span($0).lowerBound }
        rows = rows.map { row in
            var cells = row
            // A heading across the whole table is written once.
            for cell in row {
                guard let covered = cell.first.map(span), covered.count < lanes.count else { continue }
                for lane in covered where cells[lane].isEmpty { cells[lane] = cell }
            }
            return cells
        }
    }

    /// Whether a cell has texts side by side, which may belong to different columns.
    var isDoubtful: Bool {
        rows.joined().contains { cell in
            zip(cell, cell.dropFirst()).contains { $0.isLevel(with: $1) && $1.left - $0.right > $0.size }
        }
    }

    /// The columns of running text that a program has drawn line by line, across the gutter.
    var proseColumns: [[Piece]]? {
        let columns = lanes.indices.map { lane in rows.flatMap { $0[lane] } }
        return rows.count >= 3 && rows.count * 4 >= lineCount * 3 && columns.allSatisfy(PageLayout.isProse)
            ? columns : nil
    }

    /// A row ends where the drawing returns to the left, or goes on below all its cells.
    private mutating func fill(with pieces: [Piece], by laneOf: (Piece) -> Int) {
        var previous = Int.max
        var bottom = 0.0
        for piece in pieces.sorted(by: { $0.order < $1.order }) {
            let lane = laneOf(piece)
            if lane < previous || piece.top - bottom > piece.size * (lane == previous ? 0.9 : 0) {
                if !continuesRow(piece, in: lane, bottom: bottom) { rows.append(lanes.map { _ in [] }) }
            }
            rows[rows.count - 1][lane].append(piece)
            bottom = rows[rows.count - 1].joined().map(\.bottom).max() ?? 0
            previous = lane
        }
    }

    /// Whether a piece is the wrapped line of a cell, in a table that is drawn line by line.
    private func continuesRow(_ piece: Piece, in lane: Int, bottom: Double) -> Bool {
        guard let above = rows.last?[lane].last, lane > 0 else { return false }
        return piece.plain.first?.isLowercase == true && piece.top - above.bottom < piece.size * 0.4
    }
}
