import Foundation

/// Work on an untrusted file that runs in a child of the same program, so that it can exhaust or crash only itself.
///
/// The program must have a subcommand named ``ChildProcess/taskCommand`` that calls ``serve()``.
package protocol FileTask: Codable, Sendable {
    associatedtype Output: Codable, Sendable

    static var limits: ChildLimits { get }

    /// Does the work in the calling process.
    func perform(on content: [UInt8]) -> Output
}

extension ChildProcess {
    /// Its argument is a task's ``FileTask/name``.
    package static let taskCommand = "file-task"
}

extension FileTask {
    package static var name: String { "\(Self.self)" }

    /// Blocks the thread until the child ends.
    /// - Returns: nil if the child has exceeded a limit or has crashed.
    /// - Throws: if the cause is not the file, so that another attempt can succeed.
    package func performInChild(on content: [UInt8]) throws(ChildProcess.StartFailure) -> Output? {
        guard let request = try? JSONEncoder().encode(self) else {
            throw ChildProcess.StartFailure(reason: "\(Self.name) cannot be encoded")
        }
        let command = ["/proc/self/exe", ChildProcess.taskCommand, Self.name]
        let (status, output) = try Self.limits.wait(for: command, on: [Array(request) + [0], content])
        let signal = status & 0x7F
        if status > 0, ![0, SIGINT, SIGTERM].contains(signal) { return nil }
        guard status == 0, let result = try? JSONDecoder().decode(Output.self, from: output) else {
            throw ChildProcess.StartFailure(reason: "the process for \(Self.name) has ended with the status \(status)")
        }
        return result
    }

    /// Does the child's part. It lowers the limits of the calling process for good.
    package static func serve() throws {
        limits.applyToThisProcess()
        // Libraries print their errors, which must stay out of the JSON.
        let output = FileHandle(fileDescriptor: dup(STDOUT_FILENO))
        let null = open("/dev/null", O_WRONLY)
        for stream in [STDOUT_FILENO, STDERR_FILENO] { dup2(null, stream) }
        let input = try Data(contentsOf: URL(filePath: ChildProcess.inheritedPath), options: .alwaysMapped)
        let end = input.firstIndex(of: 0) ?? input.endIndex
        let task = try JSONDecoder().decode(Self.self, from: input[..<end])
        let result = task.perform(on: Array(input[end...].dropFirst()))
        try output.write(contentsOf: JSONEncoder().encode(result))
    }
}
