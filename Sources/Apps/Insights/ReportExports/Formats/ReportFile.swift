import Foundation
import Reporting
import Synchronization

/// A report in a temporary file that has no name, so that even a killed process leaves nothing on the disk.
final class ReportFile: Sendable {
    private let file: FileHandle
    private let writer: Mutex<(any ReportWriter)?>

    /// Runs `body` with a new file, and releases the file afterwards.
    static func with(
        _ outline: ReportOutline, as format: ExportFormat, _ body: (ReportFile) async throws -> Void
    ) async throws {
        let file = try ReportFile(outline, format)
        // Releasing an unfinished workbook blocks.
        defer { DispatchQueue.global().async { file.writer.withLock { $0 = nil } } }
        try await body(file)
    }

    private init(_ outline: ReportOutline, _ format: ExportFormat) throws {
        let path = NSTemporaryDirectory() + "tandem-export-\(UUID())"
        let descriptor = open(path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { throw WriteError(description: "\(path): \(String(cString: strerror(errno)))") }
        unlink(path)
        file = FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
        writer = Mutex(try format.writer(outline, path: "/proc/self/fd/\(descriptor)"))
    }

    func add(_ page: ReportPage) async throws {
        try await onThread { writer in
            for row in page.rows { try writer?.add(page.columns.map { row[$0] }) }
        }
    }

    func finish() async throws { try await onThread { try $0?.finish() } }

    /// Returns the next bytes of the finished file, or nil at its end.
    func read(upTo count: Int) async throws -> [UInt8]? {
        let bytes = try await onThread { [file] _ in Array(try file.read(upToCount: count) ?? Data()) }
        return bytes.isEmpty ? nil : bytes
    }

    /// Avoids NIO's small thread pool, where seconds of layout would delay sign-ins and attachments.
    private func onThread<Value: Sendable>(
        _ body: @escaping @Sendable ((any ReportWriter)?) throws -> Value
    ) async throws -> Value {
        try await withCheckedThrowingContinuation { continuation in
            DispatchQueue.global().async {
                continuation.resume(with: Result { try self.writer.withLock { try body($0) } })
            }
        }
    }
}
