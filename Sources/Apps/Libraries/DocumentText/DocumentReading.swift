import ChildProcesses
import TextFiles

/// Reads a PDF or Word file. A small one can unpack to more than the machine's memory.
package struct DocumentReading: FileTask {
    package enum Output: Codable, Sendable {
        case read(Document)
        case refused(reason: String)
    }

    package static let limits = ChildLimits(memory: 512 << 20, processorSeconds: 60, output: 128 << 20)

    let format: Document.Format

    package func perform(on content: [UInt8]) -> Output {
        do {
            return .read(format == .pdf ? try PDFFile(content).document() : try WordFile(content).document())
        } catch {
            return .refused(reason: error.reason)
        }
    }

    /// Blocks the thread while a child process reads the file.
    func document(in content: [UInt8]) throws(TextFileError) -> Document {
        let output: Output?
        do { output = try performInChild(on: content) } catch { throw .notStarted(error) }
        switch output {
        case .read(let document): return document
        case .refused(let reason): throw TextFileError(reason)
        case nil: throw .tooComplex
        }
    }
}
