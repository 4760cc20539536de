import ChildProcesses
import Foundation

extension ChildProcess {
    private static let niceness: Int32 = 5

    /// Runs a command at a low priority with its input at ``inheritedPath``, and returns its wait status and its
    /// output.
    package static func filter(
        _ bytes: [UInt8], through command: [String], outputLimit: Int
    ) async throws -> (status: Int32, output: [UInt8]) {
        let input = try unnamedFile()
        let output = try unnamedFile()
        defer { for file in [input, output] { try? file.close() } }
        try input.write(contentsOf: bytes)
        let status = await run(
            command, niceness: niceness, inheriting: input.fileDescriptor, output: output.fileDescriptor)
        try Task.checkCancellation()
        try output.seek(toOffset: 0)
        return (status, Array(try output.read(upToCount: outputLimit) ?? Data()))
    }

    /// Returns a temporary file that a crash cannot leave behind.
    private static func unnamedFile() throws -> FileHandle {
        let path = FileManager.default.temporaryDirectory.appending(path: "tandem-\(UUID())").path
        let file = open(path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard file >= 0 else {
            throw Problem.conflict("The server cannot create a temporary file: \(String(cString: strerror(errno))).")
        }
        unlink(path)
        return FileHandle(fileDescriptor: file, closeOnDealloc: true)
    }
}
