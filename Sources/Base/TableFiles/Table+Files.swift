public import Tables
public import TextFiles

extension Table {
    /// Reads delimited text or a workbook, also as the only file of a ZIP archive.
    ///
    /// The file stays open, so the caller may remove it.
    /// - Parameter fields: the headings by which the sheet, the delimiter and the header are recognized.
    public init(
        path: String, fields: [TableField] = [], options: TableOptions = .init(), limits: TableLimits = .init()
    ) throws(TextFileError) {
        self = try TableFile(path: path, fields: fields, options: options, limits: limits)
            .table(fields: fields, options: options, limits: limits)
    }

    public init(
        bytes: [UInt8], fields: [TableField] = [], options: TableOptions = .init(), limits: TableLimits = .init()
    ) throws(TextFileError) {
        self = try TableFile(ByteFile(bytes), fields: fields, options: options, limits: limits)
            .table(fields: fields, options: options, limits: limits)
    }

    /// Whether a file starts like a workbook, including the formats that are refused.
    public static func isWorkbook(_ firstBytes: [UInt8]) -> Bool {
        firstBytes.starts(with: TableFile.zipMark) || firstBytes.starts(with: TableFile.compoundMark)
    }

    /// Returns the sheets of a workbook without reading them, and none for any other file.
    public static func sheets(path: String, limits: TableLimits) -> [TableOrigin.Sheet] {
        let file = try? TableFile.unpacked(ByteFile(path: path, limits: limits), limits: limits)
        return file.flatMap { try? Workbook($0, limits: limits, readsCells: false) }?.sheets.map(\.label) ?? []
    }
}
