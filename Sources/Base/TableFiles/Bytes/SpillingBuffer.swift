import Glibc
import TextFiles

/// Collects bytes in memory, and in an unlinked temporary file once they are many.
final class SpillingBuffer {
    private static let memoryLimit = 2 << 20

    private var pending: [UInt8] = []
    private var descriptor: Int32?
    private(set) var size = 0

    /// - Parameter descriptor: an empty file that gets all bytes. The buffer takes it over.
    init(descriptor: Int32? = nil) { self.descriptor = descriptor }

    deinit {
        if let descriptor { close(descriptor) }
    }

    func append(_ bytes: [UInt8]) throws(TextFileError) {
        pending += bytes
        size += bytes.count
        if pending.count >= Self.memoryLimit { try flush() }
    }

    func finish() throws(TextFileError) -> ByteFile {
        guard let descriptor else { return ByteFile(pending) }
        try flush()
        self.descriptor = nil
        return ByteFile(descriptor: descriptor, size: size)
    }

    private func flush() throws(TextFileError) {
        let file = if let descriptor { descriptor } else { try Self.makeFile() }
        descriptor = file
        while !pending.isEmpty {
            let count = write(file, pending, pending.count)
            guard count > 0 else { throw .system("the unpacked text cannot be written to a temporary file") }
            pending.removeFirst(count)
        }
    }

    private static func makeFile() throws(TextFileError) -> Int32 {
        let folder = getenv("TMPDIR").map { String(cString: $0) } ?? "/tmp"
        let path = "\(folder)/tandem-table-\(UInt64.random(in: 0...UInt64.max))"
        let file = open(path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard file >= 0 else { throw .system("unpacking needs a temporary file in \(folder)") }
        unlink(path)
        return file
    }
}
