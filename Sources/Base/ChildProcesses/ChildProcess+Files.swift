package import Foundation

extension ChildProcess {
    /// Returns a temporary file for a child's input or output, which a crash cannot leave behind.
    package static func unnamedFile(with content: [UInt8] = []) throws(StartFailure) -> FileHandle {
        let path = FileManager.default.temporaryDirectory.appending(path: "tandem-\(UUID())").path
        let file = open(path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard file >= 0 else { throw StartFailure(reason: String(cString: strerror(errno))) }
        unlink(path)
        let handle = FileHandle(fileDescriptor: file, closeOnDealloc: true)
        do { try handle.write(contentsOf: content) } catch { throw StartFailure(reason: error.localizedDescription) }
        return handle
    }
}
