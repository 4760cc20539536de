/// Finds the header among the first records of a table.
package struct HeaderSearch {
    /// The kinds of cells in one record.
    private struct Shape {
        var filled = 0
        /// Cells that are a field's heading, and cells that only contain its words.
        var (exact, partial) = (0, 0)
        /// Years and dates, which can be headings.
        var periods = 0
        var values = 0
        /// Whether a cell is a phone number or a mail address, which no header has.
        var hasAddress = false

        var score: Int { hasAddress || (values > 0 && exact <= values) ? 0 : 2 * exact + partial }

        init(_ record: TableRecord, fields: [TableField]) {
            for cell in record.cells where !cell.isEmpty {
                filled += 1
                let heading = TableField.Candidate(fields.isEmpty ? "" : cell.text)
                let match = fields.compactMap { $0.match(heading) }.max()
                if let match, match >= .withoutRemark {
                    exact += 1
                } else if !HeaderSearch.isValue(cell) {
                    partial += match == nil ? 0 : 1
                } else if (1_900...2_100).contains(Int(cell.text) ?? 0) || !WrittenDate.readings(of: cell.text).isEmpty
                {
                    periods += 1
                } else {
                    values += 1
                    hasAddress = hasAddress || cell.text.contains("@") || cell.text.utf8.count(where: \.isDigit) >= 7
                }
            }
        }
    }

    /// The number of records in which the header is searched.
    package static let recordLimit = 30
    /// The text after which no further record is searched.
    static let byteLimit = 4 << 20

    private(set) var header: TableRecord?
    /// Grows with the number of recognized headings.
    package private(set) var score = 0

    package init(_ records: [TableRecord], fields: [TableField]) {
        let shapes = records.map { Shape($0, fields: fields) }
        guard !shapes.isEmpty else { return }
        let usual = shapes.map(\.filled).sorted()[shapes.count / 2]
        for (index, shape) in shapes.enumerated() where shape.score > 0 {
            // Of two rows that are as good, a title is the narrower.
            guard shape.values == 0 || shape.score > score,
                (shape.score, min(shape.filled, usual)) > (score, header?.cells.count ?? 0)
            else { continue }
            // Rows above that are as wide may be data, which only a clear header turns into a title.
            let rivals = shapes[..<index].filter { $0.filled >= shape.filled }
            let addresses = rivals.count(where: \.hasAddress)
            let isClear = shape.exact >= 2 ? addresses < 2 : shape.exact == 1 && usual == 1 && addresses == 0
            let isWide = shape.exact > 0 || shape.filled * 2 > usual
            if isClear || (rivals.isEmpty && isWide) {
                header = records[index]
                score = shape.score
            }
        }
        guard header == nil else { return }
        for (index, shape) in shapes.enumerated() where shape.filled * 2 > usual || shape.hasAddress {
            if Self.isHeader(records[index], shape, above: records[(index + 1)...]) { header = records[index] }
            if header != nil || shape.filled >= usual || shape.hasAddress { return }
        }
    }

    /// Decides by its contrast with the rows below whether a record of unknown words is a header.
    private static func isHeader(_ record: TableRecord, _ shape: Shape, above rest: ArraySlice<TableRecord>) -> Bool {
        guard shape.values == 0 else { return false }
        let rows = rest.filter { $0.cells != record.cells }
        let words = record.cells.indices.filter { !record[$0].isEmpty && !isValue(record[$0]) }
        if words.contains(where: { column in rows.count { isValue($0[column]) } * 2 > rows.count }) { return true }
        // A person without a phone number leaves the cell above the others' numbers empty.
        let lastColumn = (rows.map(\.cells.count).max() ?? 0) - 1
        if record.cells.count <= lastColumn, rows.count(where: { isValue($0[lastColumn]) }) * 2 > rows.count {
            return false
        }
        return shape.periods == 0 && !words.contains { column in rows.contains { $0[column] == record[column] } }
    }

    private static func isValue(_ cell: TableCell) -> Bool {
        if cell.kind != .text || cell.isPlaceholder || cell.isError { return true }
        guard cell.text.utf8.count <= ValueScanner.byteLimit else { return false }
        let bytes = Folding.fold(cell.text).utf8
        let digits = bytes.count(where: \.isDigit)
        if digits > 0, digits >= 7 || !bytes.contains(where: \.isLetter) { return true }
        return bytes.dropFirst().drop { $0 != UInt8(ascii: "@") }.contains(UInt8(ascii: "."))
    }
}
