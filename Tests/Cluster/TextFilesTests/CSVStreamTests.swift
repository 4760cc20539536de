import Primitives
import Testing
import TextFiles

@Suite struct CSVStreamTests {
    private static let cells = ["", "a", "Jörg", "😀", "\u{10A}", "x,y", "x;y", "say \"hi\"", "two\nlines", "+49 30 1"]

    private func read(_ bytes: [UInt8], using random: inout SeededRandom) throws -> [CSVStream.Record] {
        var (stream, records) = (CSVStream(required: ["id"], pieceSize: 100) { _ in true }, [CSVStream.Record]())
        var rest = bytes[...]
        while !rest.isEmpty {
            let count = Int.random(in: 1...60, using: &random)
            records += try stream.read(rest.prefix(count), isLast: false)
            rest = rest.dropFirst(count)
        }
        records += try stream.read([], isLast: true)
        return records.filter { $0.line > stream.header?.line ?? 0 }
    }

    @Test func `pieces of any size give the rows and lines of the whole file`() throws {
        for seed in UInt64(1)...150 {
            var random = SeededRandom(seed: seed)
            let delimiter = [",", ";", "\t"].randomElement(using: &random) ?? ""
            let lineEnd = ["\n", "\r\n", "\r", "\r\n\r\n"].randomElement(using: &random) ?? ""
            let rows = (0..<30).map {
                ["\($0)"] + (0..<2).map { _ in CSVCell.quoted(Self.cells.randomElement(using: &random) ?? "") }
            }
            let text =
                "\u{FEFF}"
                + ([["Title"], ["id", "a", "b"]] + rows).map { $0.joined(separator: delimiter) }.joined(
                    separator: lineEnd)
            let encodings: [[UInt8]] = [
                Array(text.utf8), text.utf16.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] },
                text.utf16.flatMap { [UInt8($0 >> 8), UInt8($0 & 0xFF)] },
            ]
            let bytes = encodings[Int(seed % 3)]
            let (whole, pieces) = (try CSVTable(bytes: bytes, required: ["id"]).rows, try read(bytes, using: &random))
            #expect(pieces.count == 30 && pieces.map(\.cells) == whole.map(\.cells), "seed \(seed)")
            #expect(pieces.map(\.line) == whole.map(\.line), "seed \(seed)")
        }
    }

    @Test func `a quote that is never closed is refused with its line`() {
        var random = SeededRandom(seed: 1)
        let text = "id\n" + String(repeating: "1\n", count: 200) + "\"2\n" + String(repeating: "3\n", count: 200)
        let error = #expect(throws: TextFileError.self) { try read(Array(text.utf8), using: &random) }
        #expect(error?.line == 202)
    }
}
