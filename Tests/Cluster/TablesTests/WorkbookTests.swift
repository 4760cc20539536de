import Foundation
import TableFiles
import Tables
import Testing
import TextFiles

/// Reads the files that `Workbooks/write.py` makes.
@Suite struct WorkbookTests {
    private func path(_ name: String) -> String {
        URL.currentDirectory().appending(path: "Tests/Cluster/TablesTests/Workbooks/\(name).xlsx").path
    }

    private func open(_ name: String, _ options: TableOptions = .init(), limits: TableLimits = .init()) throws -> Table
    {
        try Table(path: path(name), fields: StaffSheet.fields, options: options, limits: limits)
    }

    @Test(arguments: ["openpyxl", "iso-dates", "xlsxwriter", "inline-1904"])
    func cellsKeepTheirTypes(name: String) throws {
        let rows = try open(name, .init(decimalMark: .comma, dateOrder: .monthFirst)).allRows()
        let texts = [
            "1.042", "1042", "0.8", "7%", "01067", "+447700900101", "06 39 98 01 01", "447700900101",
            "4021234567890120",
            "-12.5", "true", "2027-02-01", "2027-02-01T09:15:00", "00:05:10", "26:00:00", "a <b>\nü", "#UNCALCULATED!",
        ]
        try #require(rows.map { $0[0].text } == texts)
        #expect(try rows[..<4].map { try $0.number(0) } == [1.042, 1_042, 0.8, 0.07])
        #expect(try rows[13...14].map { try $0.duration(0) } == [310, 93_600])
        #expect(try rows[11].date(0)?.isoDay == "2027-02-01")
        #expect(outcome { try rows[8].value(0) } == "lostDigits")
        #expect(outcome { try rows[16].number(0) } == "errorValue")
    }

    @Test func theVisibleSheetWithKnownHeadingsIsReadAsItLooks() throws {
        let table = try open("layout")
        #expect(table.origin.sheet == "Staff" && table.headerLine == 3)
        #expect(table.origin.sheets.map(\.isHidden) == [true, false, false])
        #expect(try table.texts() == ["|Anna Berg|north|1001", "|Tom|north|#N/A", "|Isla\n_x0041_", "totals"])
        #expect(table.warnings.map(\.kind) == [.titleRows, .hiddenRows, .otherSheets, .hiddenColumns, .mergedCells])
        let columns = table.columns.enumerated().map { RuleColumn($0, heading: $1.heading) }
        #expect(try Table(text: table.csv(columns), fields: StaffSheet.fields).texts() == table.texts())
    }

    @Test func theSheetAndHiddenRowsCanBeChosen() throws {
        #expect(try open("layout", .init(sheet: "notes")).texts() == ["Ask Anna"])
        #expect(try open("layout", .init(skipsHiddenRows: true)).allRows().map(\.line) == [4, 5, 8])
        #expect(outcome { try open("layout", .init(sheet: "May")) }.hasSuffix("it has: Old, Notes, Staff"))
    }

    @Test func aSheetThatCannotBeReadNamesTheOthers() {
        let limits = TableLimits(rows: 2)
        #expect(
            outcome { try open("layout", limits: limits) }.hasSuffix("“Staff”, you can choose the sheet Old, Notes"))
        #expect(Table.sheets(path: path("layout"), limits: limits).map(\.name) == ["Old", "Notes", "Staff"])
    }

    @Test func aCopyOfTheRecordsGivesTheSameTable() throws {
        let folder = FileManager.default.temporaryDirectory
        let text = folder.appending(path: UUID().uuidString)
        let rows =
            "name;code;note\n'=1;\"=\"\"007\"\"\";\n\n\nAnna;;\(String(repeating: "ü", count: 9_000))\nTom;1;2;;\nIsla;1;2;3\n"
        try Data(rows.utf8).write(to: text)
        defer { try? FileManager.default.removeItem(at: text) }
        for source in [text.path, path("layout"), path("openpyxl")] {
            let target = folder.appending(path: UUID().uuidString)
            try Data().write(to: target)
            let copy = try FileHandle(forUpdating: target)
            try FileManager.default.removeItem(at: target)
            let fields = StaffSheet.fields
            let parsed = try TableFile(
                path: source, fields: fields, options: .init(), limits: .init(), copy: copy.fileDescriptor)
            let format = try JSONDecoder().decode(TableFormat.self, from: JSONEncoder().encode(parsed.format))
            let table = try TableFile(copy: copy.fileDescriptor, format: format)
                .table(fields: fields, options: .init(), limits: .init())
            try copy.close()
            let direct = try Table(path: source, fields: fields)
            #expect(table.firstRecords == direct.firstRecords)
            #expect(table.origin == direct.origin && table.warnings == direct.warnings)
            #expect(try table.texts() == direct.texts())
        }
    }

    @Test func sharedStringsBeyondTheMemoryLimitAreReadFromARemovedFile() throws {
        let copy = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString).path
        try FileManager.default.copyItem(atPath: path("strings"), toPath: copy)
        let table = try Table(path: copy)
        try FileManager.default.removeItem(atPath: copy)
        #expect(try table.texts() == (0..<900).map { "\($0 % 800)" + String(repeating: "x", count: 3_000) })
    }

    @Test(arguments: [
        (TableLimits(bytes: 1_000), "larger than 1000 bytes"), (TableLimits(rows: 2), "more than 2 rows"),
        (TableLimits(unpackedBytes: 5_000), "when unpacked"), (TableLimits(columns: 3), "more than 3 columns"),
    ])
    func limitsAreNamed(limits: TableLimits, cause: String) {
        #expect(outcome { try open("layout", .init(sheet: "Staff"), limits: limits) }.contains(cause))
    }

    @Test func otherFormatsAreNamed() throws {
        let compound: [UInt8] = [0xD0, 0xCF, 0x11, 0xE0]
        let files: [String: [UInt8]] = [
            ".xls)": compound, "password": compound + "EncryptedPackage".utf8.flatMap { [$0, 0] },
            "PDF": Array("%PDF-1.7".utf8), "HTML": Array("\n<html><table>".utf8),
            "incomplete": Array(try Data(contentsOf: URL(filePath: path("layout"))).dropLast(100)),
        ]
        for (cause, bytes) in files { #expect(outcome { try Table(bytes: bytes) }.contains(cause)) }
    }
}
