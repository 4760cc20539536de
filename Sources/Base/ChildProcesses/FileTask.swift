package import Foundation

/// A ``StreamingTask`` whose input and result fit into memory.
package protocol FileTask: StreamingTask {
    associatedtype Output

    /// Does the work in the calling process.
    func perform(on content: [UInt8]) -> Output
}

extension FileTask {
    package func perform(onFileAt path: String, writingTo _: FileHandle) throws -> Output {
        perform(on: try Self.content(at: path))
    }

    /// Blocks the thread until the child ends.
    /// - Returns: nil if the child has exceeded a limit or has crashed.
    /// - Throws: if the cause is not the file, so that another attempt can succeed.
    package func performInChild(on content: [UInt8]) throws(ChildProcess.StartFailure) -> Output? {
        try performInChild(onFile: ChildProcess.unnamedFile(with: content))?.output
    }

    /// Uses a child only above ``ChildLimits/bytesInProcess``. It is for work whose cost follows from the input's size.
    package func performWithinLimits(on content: [UInt8]) throws(ChildProcess.StartFailure) -> Output? {
        guard content.count > ChildLimits.bytesInProcess else { return perform(on: content) }
        return try performInChild(on: content)
    }
}
