import ChildProcesses
import TextFiles

/// The result of reading a file, or the reason for its refusal.
package enum PageOutcome<Value: Codable & Sendable>: Codable, Sendable {
    case read(Value)
    case refused(TextFileError)
}

/// Reads a page, a sitemap or another file of text: a small one in the calling process, and a large one in a child.
package protocol PageTask: FileTask where Output == PageOutcome<Value> {
    associatedtype Value: Codable, Sendable

    /// Does the work in the calling process.
    func parse(_ content: [UInt8]) throws(TextFileError) -> Value
}

extension PageTask {
    package static var limits: ChildLimits { DocumentReading.limits }

    package func perform(on content: [UInt8]) -> PageOutcome<Value> {
        do { return .read(try parse(content)) } catch { return .refused(error) }
    }

    /// Blocks the thread.
    /// - Parameter isPacked: whether the size says nothing about the cost, so that a child is always needed.
    /// - Throws: a `TextFileError` if the cause is the file.
    package func read(_ content: [UInt8], isPacked: Bool = false) throws -> Value {
        switch try isPacked ? performInChild(on: content) : performWithinLimits(on: content) {
        case .read(let value): return value
        case .refused(let error): throw error
        case nil: throw TextFileError.tooComplex
        }
    }
}
