import ChildProcesses
import Foundation
import TextFiles

/// Reads a PDF file with Poppler's `pdftohtml`, in a child process with limits of time, memory and output.
struct PDFFile {
    private static let pageLimit = 1_000
    /// The most pages whose ruled lines are read.
    private static let pictureLimit = 100
    private static let limits = ChildLimits(
        memory: DocumentReading.limits.memory, processorSeconds: DocumentReading.limits.processorSeconds,
        output: 32 << 20)

    private let bytes: [UInt8]

    init(_ bytes: [UInt8]) { self.bytes = bytes }

    func document() throws(TextFileError) -> Document {
        // Poppler would rebuild a file that was cut off, without its last pages.
        guard bytes.suffix(64 << 10).firstRange(of: Array("%%EOF".utf8)) != nil else { throw Self.damaged }
        let listing = try listing()
        let words = WordPositions(try run("pdftotext", ["-q", "-tsv", ChildProcess.inheritedPath, "-"]).output)
        var pages = PDFListing.pages(in: listing, words: words)
        guard pages.count <= Self.pageLimit else {
            throw TextFileError("the PDF has more than \(Self.pageLimit) pages; split it into several files")
        }
        guard !pages.isEmpty else { throw Self.damaged }
        // Text recognition lays invisible text over a scanned page.
        if pages.contains(where: \.isBlank), let recognized = try? self.listing("-hidden") {
            pages = zip(pages, PDFListing.pages(in: recognized, words: words)).map { $0.isBlank ? $1 : $0 }
        }
        guard pages.reduce(0, { $0 + $1.byteCount }) <= Document.textLimit else { throw .tooMuchText }
        pages = RunningLines.removed(from: pages)
        let empty = pages.indices.filter { pages[$0].pieces.isEmpty }.map { String($0 + 1) }
        guard !pages.allSatisfy(\.isBlank) else {
            throw TextFileError("the PDF has no text, and is probably scanned; run text recognition (OCR) on it first")
        }
        try Self.checkLetters(of: pages)
        var pictureCount = 0
        var document = PDFText(pages).document { page in
            pictureCount += 1
            return pictureCount <= Self.pictureLimit ? picture(ofPage: page) : []
        }
        if !empty.isEmpty {
            document.warnings.append(
                "Pages without text are left out. They may be scanned: \(Document.list(of: empty)).")
        }
        return document
    }

    /// Returns a PGM file, or something else if the page cannot be drawn.
    private func picture(ofPage number: Int) -> [UInt8] {
        let page = ["-f", "\(number)", "-l", "\(number)", "-r", "\(RuledLines.pixelsPerInch)"]
        let result = try? run("pdftoppm", page + ["-q", "-gray", "-aaVector", "no", ChildProcess.inheritedPath])
        return result?.output ?? []
    }

    private static let damaged = TextFileError("the PDF is damaged or incomplete; download or export it again")

    /// A font without a map to Unicode gives control codes or private characters.
    private static func checkLetters(of pages: [PDFPage]) throws(TextFileError) {
        let scalars = pages.prefix(20).flatMap(\.pieces).flatMap(\.plain.unicodeScalars)
        let unknown = scalars.count {
            $0 == "\u{FFFD}" || [.control, .privateUse].contains($0.properties.generalCategory)
        }
        guard unknown * 4 <= scalars.count else {
            throw TextFileError(
                "the PDF's fonts do not say which letters they show; export it again, or run text recognition on it")
        }
    }

    private func listing(_ options: String...) throws(TextFileError) -> [UInt8] {
        let (status, output) = try run(
            "pdftohtml",
            ["-xml", "-i", "-stdout", "-zoom", "\(PDFPage.unitsPerPoint)"] + options + [ChildProcess.inheritedPath])
        let messages = String(decoding: output.prefix(4_096), as: UTF8.self)
        let exitCode = status & 0x7F == 0 ? status >> 8 : nil
        switch exitCode {
        case 0 where !PDFListing.reportsLostContent(output): return output
        case 126, 127: throw TextFileError("the server lacks pdftohtml; ask the operator to install poppler-utils")
        case _ where messages.contains("Incorrect password") || messages.contains("security handler"):
            throw .needsPassword
        case _ where messages.contains("Copying of text"):
            throw TextFileError("the PDF is encrypted and forbids copying its text; save a copy without protection")
        case nil where status & 0x7F != SIGSEGV: throw .tooComplex
        default: throw Self.damaged
        }
    }

    private func run(_ program: String, _ arguments: [String]) throws(TextFileError) -> (status: Int32, output: [UInt8])
    {
        // Messages go to the same file, and must not land within a line.
        let command = ["/usr/bin/stdbuf", "--output=L", "/usr/bin/\(program)", "-l", "\(Self.pageLimit + 1)"]
        do {
            let (status, output) = try Self.limits.run(command + arguments, on: bytes)
            return (status, Array(output))
        } catch {
            throw .notStarted(error)
        }
    }
}
