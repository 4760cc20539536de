import ChildProcesses
import Foundation
import TextFiles

extension Document {
    package enum Format: String, Sendable, Codable {
        case pdf, word
    }

    package static let byteLimit = 32 << 20
    private static let zipMark: [UInt8] = [0x50, 0x4B, 3, 4]
    /// Starts a compound file: a document of Office 97 to 2003, or an encrypted one of any version.
    private static let compoundMark: [UInt8] = [0xD0, 0xCF, 0x11, 0xE0]

    /// Reads a file that should have this format, in a child process.
    /// - Throws: a clause with the cause and the remedy.
    package init(_ bytes: [UInt8], as format: Format) throws(TextFileError) {
        guard !bytes.isEmpty else { throw TextFileError("the file is empty") }
        guard bytes.count <= Self.byteLimit else {
            throw TextFileError("the file is larger than \(Self.byteLimit >> 20) MB; split it or remove its pictures")
        }
        let actual = Self.format(of: bytes)
        guard actual == format else { throw Self.refusal(of: bytes, is: actual, named: format) }
        self = try DocumentReading(format: format).document(in: bytes)
    }

    /// Tells a PDF file or a ZIP archive by its first bytes. A PDF's mark may follow a few others.
    package static func format(of bytes: [UInt8]) -> Format? {
        if bytes.starts(with: zipMark) { return .word }
        return bytes.prefix(1_024).firstRange(of: Array("%PDF-".utf8)) == nil ? nil : .pdf
    }

    private static func refusal(of bytes: [UInt8], is actual: Format?, named: Format) -> TextFileError {
        let advice = "open it and save it as a Word document (.docx) or as PDF"
        if actual == .pdf { return TextFileError("this is a PDF file; change the ending of its name to .pdf") }
        if actual == .word {
            return TextFileError("this is no PDF file, but a Word file or another archive; correct its name's ending")
        }
        if bytes.starts(with: compoundMark) {
            let isEncrypted = Data(bytes).range(of: Data("EncryptedPackage".utf8.flatMap { [$0, 0] })) != nil
            return isEncrypted
                ? .needsPassword : TextFileError("this is a file of Word 97-2003 (.doc) or an older Office; \(advice)")
        }
        if bytes.starts(with: "{\\rtf".utf8) { return TextFileError("this is an RTF file; \(advice)") }
        return TextFileError(
            "this is no \(named == .pdf ? "PDF" : "Word") file, or its start is damaged; check its name's ending")
    }
}

extension TextFileError {
    static let needsPassword = TextFileError("the document is encrypted; save a copy without a password")
    static let tooComplex = TextFileError(
        "the document is too large or complex to be read in \(DocumentReading.limits.processorSeconds) seconds and "
            + "\(DocumentReading.limits.memory >> 20) MB of memory; split it into several files")
    static let tooMuchText = TextFileError(
        "the document has more than \(Document.textLimit >> 20) MB of text; split it into several files")

    static func notStarted(_ failure: ChildProcess.StartFailure) -> TextFileError {
        TextFileError("the server cannot read files at present (\(failure.reason)); try again later")
    }
}
