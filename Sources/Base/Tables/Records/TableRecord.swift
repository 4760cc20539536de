package import TextFiles

/// A row as the file has it, before the header is known.
public struct TableRecord: Equatable, Sendable {
    /// The line on which the record starts, or the row of a sheet, from 1.
    public let line: Int
    /// Without trailing empty cells.
    public let cells: [TableCell]
    /// The number of cells with the trailing empty ones.
    package let width: Int
    package let isHidden: Bool

    /// Returns nil for a row without content: empty cells, a Markdown fence or a rule of hyphens.
    package init?(line: Int, cells: [TableCell], isHidden: Bool = false) {
        var filled = cells
        while filled.last?.isEmpty == true { filled.removeLast() }
        guard let last = filled.last?.text else { return nil }
        if filled.count == 1, last.hasPrefix("```"), last.dropFirst(3).allSatisfy(\.isLetter) { return nil }
        if last.hasPrefix("--") || last.hasPrefix(":-"),
            filled.allSatisfy({ $0.text != "-" && $0.text.allSatisfy { "-:+".contains($0) } })
        {
            return nil
        }
        self.line = line
        self.cells = filled
        self.isHidden = isHidden
        width = cells.count
    }

    var lineCount: Int { cells.reduce(1) { $0 + $1.text.utf8.count { $0 == 0x0A } } }

    package var textBytes: Int { cells.reduce(0) { $0 + $1.text.utf8.count } }

    subscript(column: Int) -> TableCell { column < cells.count ? cells[column] : .empty }
}

/// One pass over the records of a file.
package protocol RecordReader: AnyObject {
    /// Appends the records of the next piece of the file, if it completes any. Returns false at the end.
    func read(into records: inout [TableRecord]) throws(TextFileError) -> Bool
}

extension RecordReader {
    /// Returns the records in which the header is searched, and the error that cut them short.
    package func start() -> (records: [TableRecord], error: TextFileError?) {
        var records: [TableRecord] = []
        var failure: TextFileError?
        var (count, bytes) = (0, 0)
        // Counts the records that are wanted, and returns whether they are enough.
        func isFull() -> Bool {
            while count < HeaderSearch.recordLimit, bytes < HeaderSearch.byteLimit {
                guard count < records.count else { return false }
                bytes += records[count].textBytes
                count += 1
            }
            return true
        }
        do {
            while !isFull(), try read(into: &records) {}
        } catch {
            failure = error
        }
        if isFull() { failure = nil }
        return (Array(records.prefix(count)), failure)
    }
}

/// A file that can be read any number of times.
package protocol RecordSource: Sendable {
    func records() throws(TextFileError) -> any RecordReader
}
