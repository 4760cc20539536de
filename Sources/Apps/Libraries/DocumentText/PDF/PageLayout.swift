/// Puts a page's text in the order of reading, and tells columns from tables.
///
/// Both are lines with a common gutter. Programs draw columns one after the other, and tables row by row.
enum PageLayout {
    typealias Piece = PDFPage.Piece

    enum Part {
        /// With the edges of its column.
        case line(Piece, column: ClosedRange<Double>)
        case table(PDFTable)
    }

    private static let depthLimit = 4
    /// A fuller page, such as a map, is read line by line.
    private static let pieceLimit = 3_000

    static func parts(of page: PDFPage, ruled: RuledLines) -> [Part] {
        var edges = extent(of: page.pieces)
        // A few lines may jut into the margin.
        let ends = page.pieces.map(\.right).filter { $0 > page.width * 0.75 }.sorted()
        if ends.count >= 8 { edges = edges.lowerBound...ends[ends.count * 3 / 4] }
        // Short lines do not show where the margin is.
        if edges.upperBound < page.width * 0.75 {
            edges = edges.lowerBound...max(edges.upperBound, page.width - edges.lowerBound)
        }
        return parts(of: page.pieces, within: edges, depth: page.pieces.count > pieceLimit ? depthLimit : 0, ruled)
    }

    static func extent(of pieces: [Piece]) -> ClosedRange<Double> {
        (pieces.map(\.left).min() ?? 0)...(pieces.map(\.right).max() ?? 0)
    }

    /// Returns the ranges that text covers, from left to right. The gutters lie between them.
    static func lanes(_ known: [ClosedRange<Double>] = [], adding pieces: [Piece]) -> [ClosedRange<Double>] {
        let gutter = (pieces.map(\.size).min() ?? 0) * 0.45
        var lanes: [ClosedRange<Double>] = []
        for range in (known + pieces.map { $0.left...$0.right }).sorted(by: { $0.lowerBound < $1.lowerBound }) {
            if let last = lanes.last, range.lowerBound - last.upperBound < gutter {
                lanes[lanes.count - 1] = last.lowerBound...max(last.upperBound, range.upperBound)
            } else {
                lanes.append(range)
            }
        }
        return lanes
    }

    /// Whether the lines look like wrapped sentences.
    static func isProse(_ pieces: [Piece]) -> Bool {
        let edges = extent(of: pieces)
        let full = pieces.count {
            $0.right - $0.left > (edges.upperBound - edges.lowerBound) * 0.6 && $0.right - $0.left > $0.size * 6
        }
        let continued = pieces.count { $0.plain.first.map { $0.isLetter && !$0.isUppercase } == true }
        return pieces.count > 1 && full * 2 >= pieces.count && continued * 4 >= pieces.count
    }

    private static func parts(
        of pieces: [Piece], within edges: ClosedRange<Double>, depth: Int, _ ruled: RuledLines
    ) -> [Part] {
        var rows = PDFPage.rows(of: pieces)[...]
        var parts: [Part] = []
        while let row = rows.first {
            // The first lines of columns or cells need not be level.
            let near = rows.dropFirst().prefix(1).filter { $0[0].middle - row[0].middle < row[0].size * 1.05 }
            let seed = depth < depthLimit ? lanes(adding: row + near.joined()) : []
            // The first column may start lower than the others.
            let wider = depth < depthLimit ? lanes(adding: Array(rows.prefix(4).joined())) : []
            let startsLower = wider.count > 1 && row[0].left > wider[0].upperBound
            let band = (startsLower ? columns(startOf: rows, seed: wider) : nil) ?? columns(startOf: rows, seed: seed)
            var table: PDFTable?
            if seed.count > 1, band == nil {
                let guess = PDFTable(startOf: rows, seed: seed)
                table = PDFTable(startOf: rows, ruledBy: ruled, guess: guess) ?? guess
            }
            if let columns = band?.columns ?? table?.proseColumns {
                parts += columns.flatMap { Self.parts(of: $0, within: extent(of: $0), depth: depth + 1, ruled) }
            } else if let table {
                parts.append(.table(table))
            } else {
                parts.append(.line(row.dropFirst().reduce(into: row[0]) { $0.join($1) }, column: edges))
            }
            rows = rows.dropFirst(band?.rowCount ?? table?.lineCount ?? 1)
        }
        return parts
    }

    private static func columns(
        startOf rows: ArraySlice<[Piece]>, seed: [ClosedRange<Double>]
    ) -> (columns: [[Piece]], rowCount: Int)? {
        for (left, right) in zip(seed, seed.dropFirst()) {
            if let found = columns(startOf: rows, gutter: left.upperBound...right.lowerBound) { return found }
        }
        return nil
    }

    /// Follows a gutter down for as long as one side is drawn wholly before the other.
    private static func columns(
        startOf rows: ArraySlice<[Piece]>, gutter start: ClosedRange<Double>
    ) -> (columns: [[Piece]], rowCount: Int)? {
        var gutter = start
        var sides: [[Piece]] = [[], []]
        var orders = [(first: Int, last: Int)](repeating: (.max, .min), count: 2)
        var count = 0
        for row in rows {
            // A short first line leaves room that later lines may fill, so the text's start decides the side.
            let split = gutter.upperBound - min((gutter.upperBound - gutter.lowerBound) / 2, row[0].size * 8)
            let own = [row.filter { $0.left < split }, row.filter { $0.left >= split }]
            let from = max(gutter.lowerBound, own[0].map(\.right).max() ?? 0)
            let to = min(gutter.upperBound, own[1].map(\.left).min() ?? .infinity)
            guard to - from > row[0].size * 0.45 else { break }
            for side in 0...1 {
                for order in own[side].map(\.order) {
                    orders[side] = (min(orders[side].first, order), max(orders[side].last, order))
                }
            }
            if orders[0].last > orders[1].first, orders[1].last > orders[0].first {
                // The next row of a table starts on both sides of the gutter.
                let isClose = row[0].top - (sides.joined().map(\.bottom).max() ?? 0) < row[0].size * 3
                let below = rows.dropFirst(count).prefix(3).joined()
                let isRow = below.contains { $0.left >= split && $0.top < row[0].bottom + row[0].size }
                if isClose && isRow { return nil }
                break
            }
            gutter = from...to
            for side in 0...1 { sides[side] += own[side] }
            count += 1
        }
        let isGrid = !sides.contains(where: isProse) && rows.prefix(count).allSatisfy { $0.count > 1 }
        // A single piece beside other lines is a date or a label, unless it ends their sentence.
        let isColumn = sides[1].count > 1 || (sides[1].first?.plain.first?.isLowercase == true && isProse(sides[0]))
        return count > 1 && !isGrid && isColumn && !sides[0].isEmpty ? (sides, count) : nil
    }
}
