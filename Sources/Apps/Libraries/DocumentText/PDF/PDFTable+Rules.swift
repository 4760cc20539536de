extension PDFTable {
    /// A line of text with the positions of the ruled lines that pass it.
    private struct RuledRow {
        let pieces: [Piece]
        let rules: [Double]

        func has(_ rule: Double) -> Bool { rules.contains { abs($0 - rule) <= RuledLines.tolerance } }
        func rule(before piece: Piece) -> Double? { rules.last { $0 <= piece.left + PDFPage.unitsPerPoint } }
        func rule(after piece: Piece) -> Double? { rules.first { $0 > piece.left + PDFPage.unitsPerPoint } }
    }

    /// Reads a table by its ruled lines, where merged cells or narrow gaps hide its gutters. The text of a merged cell
    /// counts for each of its columns.
    /// - Parameter guess: the table that the gutters suggest. Returns nil if the lines add nothing to it.
    init?(startOf all: ArraySlice<[Piece]>, ruledBy ruled: RuledLines, guess: PDFTable?) {
        let band = Self.band(startOf: all, ruled)
        let edges = PageLayout.extent(of: band.flatMap(\.pieces))
        var bounds = [edges.lowerBound - 1]
        for rule in band.flatMap(\.rules).sorted() where edges.contains(rule) {
            if rule - bounds[bounds.count - 1] > RuledLines.tolerance { bounds.append(rule) }
        }
        let lanes = zip(bounds, bounds.dropFirst() + [edges.upperBound + 1]).map { $0...$1 }
        guard band.count > 1, (2...Document.columnLimit).contains(lanes.count) else { return nil }
        var spans: [Int: ClosedRange<Int>] = [:]
        for row in band {
            for piece in row.pieces {
                let start = (row.rule(before: piece) ?? -.infinity) + RuledLines.tolerance
                let end = (row.rule(after: piece) ?? .infinity) - RuledLines.tolerance
                let first = bounds.lastIndex { $0 <= start } ?? 0
                spans[piece.order] = first...max(first, bounds.lastIndex { $0 < end } ?? 0)
            }
        }
        // Columns without lines between them are no merged cell.
        let isShared = band.contains { row in Set(row.pieces.map { spans[$0.order] }).count < row.pieces.count }
        guard !isShared, guess?.isDoubtful == true || spans.values.contains(where: { $0.count > 1 }) else { return nil }
        self.init(lines: band.map(\.pieces), lanes: lanes) { spans[$0.order] ?? 0...0 }
    }

    /// Returns the lines within the frame of the first, which must have a rule between two of its pieces.
    private static func band(startOf all: ArraySlice<[Piece]>, _ ruled: RuledLines) -> [RuledRow] {
        guard let line = all.first, line.count > 1 else { return [] }
        let first = RuledRow(pieces: line, rules: ruled.positions(across: line))
        let inner = first.rules.filter(PageLayout.extent(of: line).contains)
        guard !inner.isEmpty else { return [] }
        let frame = [first.rule(before: line[0]), first.rule(after: line[line.count - 1])].compactMap(\.self)
        var band = [first]
        for line in all.dropFirst() {
            let row = RuledRow(pieces: line, rules: ruled.positions(across: line))
            let gap = (line[0].top - band[band.count - 1].pieces[0].bottom) / line[0].size
            guard gap < 4, inner.contains(where: row.has) || frame.contains(where: row.has) else { break }
            band.append(row)
        }
        return band
    }
}
