package import TextFiles

/// The sizes beyond which a file is refused.
public struct TableLimits: Codable, Sendable {
    public static let rowBytes = 1 << 20

    public var bytes: Int
    public var rows: Int
    public var columns: Int
    public var cellBytes: Int
    /// The size of a workbook's parts, and of a sheet's text with its shared strings written out.
    public var unpackedBytes: Int

    /// - Parameter unpackedBytes: by default 16 times `bytes`, and at most 2 GB.
    public init(
        bytes: Int = 64 << 20, rows: Int = 1_000_000, columns: Int = 1_024, cellBytes: Int = 64 << 10,
        unpackedBytes: Int? = nil
    ) {
        self.bytes = bytes
        self.rows = rows
        self.columns = columns
        self.cellBytes = cellBytes
        self.unpackedBytes = unpackedBytes ?? 16 * min(bytes, 128 << 20)
    }

    package func check(bytes count: Int) throws(TextFileError) {
        guard count <= bytes else { throw TextFileError("the file is larger than \(bytes) bytes") }
    }

    package func check(rows count: Int) throws(TextFileError) {
        guard count <= rows else { throw TextFileError("the file has more than \(rows) rows") }
    }

    package func check(unpackedBytes count: Int) throws(TextFileError) {
        guard count <= unpackedBytes else {
            throw TextFileError("the workbook is larger than \(unpackedBytes) bytes when unpacked; split it")
        }
    }

    package func check(column: Int, rowBytes: Int, line: Int) throws(TextFileError) {
        guard column < columns else { throw TextFileError(line: line, "the row has more than \(columns) columns") }
        guard rowBytes <= Self.rowBytes else {
            throw TextFileError(line: line, "a row is longer than \(Self.rowBytes) bytes")
        }
    }
}
