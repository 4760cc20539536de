import Tables
import TextFiles

/// A sheet of a workbook, with its merged cells and hidden columns.
struct Worksheet: RecordSource {
    /// Cells that are merged over several rows. Each of the rows gets the value, in the first column.
    struct Merge: Sendable {
        let column: Int
        let lines: ClosedRange<Int>
    }

    /// Rows of formulas can turn out empty, so only a sheet with more rows than this is refused without being parsed.
    private static let parsedRows = 100_000

    private let entry: Workbook.Sheet
    private let workbook: Workbook
    private var merges: [Merge] = []
    private let hiddenColumns: Set<Int>

    init(_ entry: Workbook.Sheet, of workbook: Workbook) throws(TextFileError) {
        self.entry = entry
        self.workbook = workbook
        // Merged cells are listed after the rows. Searching the bytes saves most sheets a pass of the parser.
        let archive = try ZipArchive(workbook.file)
        let content = try archive.open(entry.path)
        var (mergeTags, rowEnds) = (ByteSearch("mergeCell".utf8), ByteSearch("</c></row>".utf8))
        while let piece = try content.next(64 << 10) {
            mergeTags.add(piece)
            rowEnds.add(piece)
            if rowEnds.count > Self.parsedRows {
                try workbook.limits.check(rows: rowEnds.count - HeaderSearch.recordLimit)
            }
        }
        let reader = try SheetReader(entry, of: workbook, merges: [])
        _ = reader.start()
        hiddenColumns = reader.hiddenColumns
        guard mergeTags.count > 0 else { return }
        let part = try XMLPart(entry.path, in: archive)
        for (_, element) in try part.elements(named: ["mergeCell"], limit: Workbook.styleListBytes) {
            let corners = (element["ref"] ?? "").split(separator: ":").map(String.init)
            let lines = corners.compactMap { Int($0.drop { !$0.isNumber }) }
            guard lines.count == 2, lines[0] < lines[1], let column = SheetReader.column(of: corners[0]) else {
                continue
            }
            merges.append(Merge(column: column, lines: lines[0]...lines[1]))
        }
        merges.sort { $0.lines.lowerBound < $1.lines.lowerBound }
    }

    var format: TableFormat {
        TableFormat(
            sheets: workbook.sheets.map(\.label), sheet: entry.label.name, hiddenColumns: hiddenColumns,
            lastMergedLine: merges.map(\.lines.upperBound).max() ?? 0)
    }

    func records() throws(TextFileError) -> any RecordReader { try SheetReader(entry, of: workbook, merges: merges) }
}
