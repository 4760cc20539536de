import Glibc
package import Tables
package import TextFiles

/// The records of delimited text or of a workbook's sheet, before their header and notation are known.
package struct TableFile: Sendable {
    static let zipMark: [UInt8] = [0x50, 0x4B, 3, 4]
    /// Starts a compound file: a workbook of Excel 97 to 2003, or an encrypted one of any version.
    static let compoundMark: [UInt8] = [0xD0, 0xCF, 0x11, 0xE0]

    package let format: TableFormat
    private let source: any RecordSource

    /// - Parameter copy: an empty file that gets all records, for ``init(copy:format:)``.
    package init(
        path: String, fields: [TableField], options: TableOptions, limits: TableLimits, copy: Int32? = nil
    ) throws(TextFileError) {
        try self.init(
            ByteFile(path: path, limits: limits), fields: fields, options: options, limits: limits, copy: copy)
    }

    /// Opens the records that another process has parsed. The caller may close its descriptor.
    package init(copy: Int32, format: TableFormat) throws(TextFileError) {
        self.format = format
        let own = try Self.duplicate(copy)
        source = StoredRecords(ByteFile(descriptor: own, size: lseek(own, 0, SEEK_END)))
    }

    init(
        _ file: ByteFile, fields: [TableField], options: TableOptions, limits: TableLimits, copy: Int32? = nil
    ) throws(TextFileError) {
        let (parser, format) = try Self.parser(of: file, fields: fields, options: options, limits: limits)
        self.format = format
        // A sheet's XML is too slow to parse in each pass.
        guard copy != nil || format.sheet != nil else {
            source = parser
            return
        }
        let buffer = SpillingBuffer(descriptor: try copy.map(Self.duplicate))
        do { source = try StoredRecords(parser, limits: limits, in: buffer) } catch {
            throw format.advising(error, options: options)
        }
    }

    package func table(fields: [TableField], options: TableOptions, limits: TableLimits) throws(TextFileError) -> Table
    {
        do {
            var table = try Table(source, origin: format.origin, fields: fields, options: options, limits: limits)
            table.warnings += format.warnings(for: table, options: options)
            return table
        } catch {
            throw format.advising(error, options: options)
        }
    }

    static func unpacked(_ file: ByteFile, limits: TableLimits) throws(TextFileError) -> ByteFile {
        try limits.check(bytes: file.size)
        guard try file.read(at: 0, count: 4) == zipMark else { return file }
        return try ZipArchive(file).onlyFile(limits: limits) ?? file
    }

    private static func duplicate(_ descriptor: Int32) throws(TextFileError) -> Int32 {
        let copy = fcntl(descriptor, F_DUPFD_CLOEXEC, 0)
        guard copy >= 0 else { throw .system("a temporary file cannot be opened") }
        return copy
    }

    private static func parser(
        of packed: ByteFile, fields: [TableField], options: TableOptions, limits: TableLimits
    ) throws(TextFileError) -> (any RecordSource, TableFormat) {
        let file = try unpacked(packed, limits: limits)
        let start = try file.read(at: 0, count: 512)
        if start.starts(with: zipMark) {
            let workbook = try Workbook(file, limits: limits)
            let entry = try workbook.sheet(named: options.sheet, fields: fields)
            do {
                let sheet = try Worksheet(entry, of: workbook)
                return (sheet, sheet.format)
            } catch {
                let format = TableFormat(sheets: workbook.sheets.map(\.label), sheet: entry.label.name)
                throw format.advising(error, options: options)
            }
        }
        if let registry = RegistryXML(file, start: start) { return (registry, TableFormat(encoding: "UTF-8")) }
        try refuseOtherFormats(file, start: start)
        let encoding = try TextEncoding.choose(for: file, named: options.encoding)
        let text = try CSVSource(fields: fields, options: options, limits: limits) { DecodedText(file, from: encoding) }
        return (text, TableFormat(encoding: encoding, delimiter: String(text.delimiter)))
    }

    private static func refuseOtherFormats(_ file: ByteFile, start: [UInt8]) throws(TextFileError) {
        if start.starts(with: compoundMark) {
            var search = ByteSearch("EncryptedPackage".utf8.flatMap { [$0, 0] })
            for offset in file.pieceOffsets { search.add(try file.read(at: offset)) }
            throw search.count > 0
                ? .encrypted : .unsupported("an Excel 97-2003 workbook (.xls) or another Office file")
        }
        if start.starts(with: [0x1F, 0x8B]) { throw TextFileError("this is a compressed file; unpack it first") }
        let text = String(decoding: start.drop { $0 <= 0x20 || $0 >= 0x80 }, as: UTF8.self).lowercased()
        if text.hasPrefix("%pdf-") { throw .unsupported("a PDF document") }
        if ["<?xml", "<!doctype", "<html", "<table"].contains(where: text.hasPrefix) {
            throw .unsupported("an HTML or XML document")
        }
    }
}

extension TextFileError {
    static let encrypted = TextFileError("the workbook is encrypted; save a copy without a password")

    static func unsupported(_ format: String) -> TextFileError {
        TextFileError("this is \(format); save the table as an Excel workbook (.xlsx) or as CSV")
    }

    static func damaged(_ cause: String) -> TextFileError {
        TextFileError("the workbook is damaged or incomplete (\(cause)); open it and save it again")
    }
}
