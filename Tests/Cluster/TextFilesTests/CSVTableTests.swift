import Primitives
import Testing
import TextFiles

@Suite struct CSVTableTests {
    private func table(_ text: String, limits: CSVTable.Limits = .init()) throws(TextFileError) -> CSVTable {
        try CSVTable(bytes: Array(text.utf8), required: ["id", "fullName"], limits: limits)
    }

    @Test(arguments: [
        "\u{FEFF}id,fullName\r\n007,Jörg\r\n,\r\n", "sep=;\n\"Full name\"; ID ;note\nJörg;007\n",
        "Staff, May\r\rid\tfull_name\t\r007\t \"Jörg\" \t\rid\tfull_name",
    ])
    func readsFilesAsSpreadsheetsSaveThem(text: String) throws {
        #expect(try table(text).rows.map { "\($0["id"]) \($0["fullName"])" } == ["007 Jörg"])
    }

    @Test(arguments: [
        ("", "the file is empty"), ("id;name\n", "line 1: the header has no column “fullName”; it has: id, name"),
        ("id,fullName,ID", "line 1: the header has the column “ID” twice"),
        ("id,fullName\n1,\"a\nb\"\n2,\"c", "line 4: a quote is opened"),
        ("id,fullName\n1,\"a\"b", "line 2: text follows"), ("id,fullName\n1,Berg, A", "line 2: the row has 3 cells"),
        ("id,fullName\n1\n2\n3", "the file has more than 2 rows"),
        ("id,fullName\n1,2,3,4", "line 2: the row has more than 3"),
        ("id,fullName\n1234567890123", "line 2: a cell is longer"),
    ])
    func namesTheCauseOfARefusal(text: String, start: String) {
        let error = #expect(throws: TextFileError.self) {
            try table(text, limits: .init(rows: 2, columns: 3, cellBytes: 12))
        }
        #expect(error?.description.hasPrefix(start) == true, "\(String(describing: error))")
    }

    @Test func readsDecimalCommasUnlessAmbiguous() throws {
        #expect(try table("id;fullName\n3,359").rows[0].number("id") == 3.359)
        #expect(try table("id,fullName\n\"3,5\"").rows[0].number("id") == 3.5)
        for cell in ["3,359", "nan", "1.234,5", "0x10"] {
            let row = try table("id,fullName\n\"\(cell)\"").rows[0]
            #expect(throws: TextFileError.self) { try row.number("id") }
        }
    }

    @Test func legacyEncodingIsReadOnlyOnRequest() throws {
        let bytes: [UInt8] = [0x61, 0x0D, 0x0A, 0x4D, 0xFC, 0x80, 0x9F]
        #expect(try TextDecoder.decode(bytes: bytes, fallback: .windows1252) == "a\r\nMü€Ÿ")
        #expect(throws: TextFileError(line: 2, "this is not UTF-8; save the file as UTF-8")) {
            try TextDecoder.decode(bytes: bytes)
        }
        #expect(throws: TextFileError.self) { try TextDecoder.decode(bytes: "ü".utf8 + bytes, fallback: .windows1252) }
    }

    @Test func randomCellsSurviveEveryDelimiterAndEncoding() throws {
        var random = SeededRandom(seed: 1)
        let alphabet = Array("aü😀 ,;\t|\"\n")
        for round in 0..<300 {
            let delimiter = [",", ";", "\t", "|"][round % 4]
            var text = (round % 3 == 0 ? "\u{FEFF}" : "") + "id\(delimiter)name"
            var names: [String] = []
            for id in 0..<4 {
                let name = "<" + String((0..<6).compactMap { _ in alphabet.randomElement(using: &random) }) + ">"
                names.append(name)
                text += "\r\n\(id)\(delimiter)\"\(name.replacing("\"", with: "\"\""))\""
            }
            let bytes = encoded(text, form: round % 5)
            #expect(try CSVTable(bytes: bytes, required: ["id", "name"]).rows.map { $0["name"] } == names)

            var damaged = bytes
            damaged[.random(in: bytes.indices, using: &random)] = .random(in: 0...255, using: &random)
            let lines = (try? CSVTable(bytes: damaged, required: ["id"]))?.rows.map(\.line) ?? []
            #expect(lines == Set(lines).sorted())
        }
    }

    private func encoded(_ text: String, form: Int) -> [UInt8] {
        func bytes(_ unit: some FixedWidthInteger) -> [UInt8] {
            withUnsafeBytes(of: form % 2 == 0 ? unit.bigEndian : unit.littleEndian) { Array($0) }
        }
        if form == 4 { return Array(text.utf8) }
        return form < 2 ? text.utf16.flatMap { bytes($0) } : text.unicodeScalars.flatMap { bytes($0.value) }
    }
}
