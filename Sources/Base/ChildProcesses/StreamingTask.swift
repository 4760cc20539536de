package import Foundation

/// Work on an untrusted file that runs in a child of the same program, so that it can exhaust or crash only itself.
///
/// The program must have a subcommand named ``ChildProcess/taskCommand`` that calls ``serve()``. The child finds the task
/// as JSON in the file that is its standard output. It replaces that by its data, its output as JSON, and the data's size.
package protocol StreamingTask: Codable, Sendable {
    associatedtype Output: Codable, Sendable

    static var limits: ChildLimits { get }

    /// Does the work in the calling process.
    /// - Parameter data: takes the part of the result that is too large for JSON.
    /// - Throws: only if the cause is not the file.
    func perform(onFileAt path: String, writingTo data: FileHandle) throws -> Output
}

extension ChildProcess {
    /// Its argument is a task's ``StreamingTask/name``.
    package static let taskCommand = "file-task"
}

extension StreamingTask {
    package static var name: String { String(reflecting: Self.self) }

    /// Blocks the thread until the child ends.
    /// - Returns: nil if the child has exceeded a limit or has crashed. The data is an unnamed file.
    /// - Throws: if the cause is not the file, so that another attempt can succeed.
    package func performInChild(
        onFile source: FileHandle
    ) throws(ChildProcess.StartFailure) -> (output: Output, data: FileHandle)? {
        guard let request = try? JSONEncoder().encode(self) else {
            throw ChildProcess.StartFailure(reason: "\(Self.name) cannot be encoded")
        }
        let exchange = try ChildProcess.unnamedFile(with: Array(request) + [0])
        let command = ["/proc/self/exe", ChildProcess.taskCommand, Self.name]
        let status = Self.limits.wait(for: command, reading: source, writing: exchange)
        let signal = status & 0x7F
        if status > 0, ![0, SIGINT, SIGTERM].contains(signal) { return nil }
        guard status == 0, let output = try? Self.takeOutput(from: exchange) else {
            throw ChildProcess.StartFailure(reason: "the process for \(Self.name) has ended with the status \(status)")
        }
        return (output, exchange)
    }

    /// Does the child's part. It lowers the limits of the calling process for good.
    package static func serve() throws {
        limits.applyToThisProcess()
        // Libraries print their errors, which must stay out of the result.
        let exchange = FileHandle(fileDescriptor: dup(STDOUT_FILENO))
        let null = open("/dev/null", O_WRONLY)
        for stream in [STDOUT_FILENO, STDERR_FILENO] { dup2(null, stream) }
        try exchange.seek(toOffset: 0)
        let request = try exchange.readToEnd() ?? Data()
        let task = try JSONDecoder().decode(Self.self, from: request[..<(request.lastIndex(of: 0) ?? 0)])
        try exchange.truncate(atOffset: 0)
        let output = try task.perform(onFileAt: ChildProcess.inheritedPath, writingTo: exchange)
        let size = try exchange.seekToEnd()
        try exchange.write(contentsOf: JSONEncoder().encode(output))
        try exchange.write(contentsOf: withUnsafeBytes(of: size) { Data($0) })
    }

    /// Returns the whole input.
    package static func content(at path: String) throws -> [UInt8] {
        try Data(contentsOf: URL(filePath: path), options: .alwaysMapped).withUnsafeBytes { Array($0) }
    }

    /// Leaves only the data in the file.
    private static func takeOutput(from exchange: FileHandle) throws -> Output? {
        let width = UInt64(MemoryLayout<UInt64>.size)
        let end = try exchange.seekToEnd()
        guard end > width else { return nil }
        try exchange.seek(toOffset: end - width)
        guard let size = try exchange.readToEnd()?.withUnsafeBytes({ $0.loadUnaligned(as: UInt64.self) }),
            size < end - width
        else { return nil }
        try exchange.seek(toOffset: size)
        let json = try exchange.read(upToCount: Int(end - width - size)) ?? Data()
        try exchange.truncate(atOffset: size)
        return try JSONDecoder().decode(Output.self, from: json)
    }
}
