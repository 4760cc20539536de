import ChildProcesses
import NIOCore
import NIOPosix
import Synchronization

/// The threads that parse, convert and mask untrusted files. Each kind of work has its own, so that it delays no other.
///
/// Only a small input whose size bounds its cost is read on these threads themselves. All others need a `FileTask`.
package final class FileWork: Sendable {
    /// Masking of long texts, in child processes.
    package static let masking = FileWork("long texts", threads: halfOfCores, waiting: 100)
    /// PDF files, Word files and calendars, in child processes.
    package static let documents = FileWork("documents", threads: 4, waiting: 100)
    /// Conversions, in child processes.
    package static let pictures = FileWork("pictures", threads: halfOfCores, waiting: 200)
    /// Tables and web pages.
    package static let imports = FileWork("imported files", threads: 8, waiting: 1_000)

    private static let small = FileWork("small files", threads: System.coreCount, waiting: 5_000)
    private static let large = FileWork("large files", threads: halfOfCores, waiting: 1_000)
    private static let smallLimit = 64 << 10
    private static var halfOfCores: Int { max(2, System.coreCount / 2) }

    private let subject: String
    private let pool: NIOThreadPool
    private let pendingLimit: Int
    private let pending = Atomic(0)

    private init(_ subject: String, threads: Int, waiting: Int) {
        self.subject = subject
        pool = NIOThreadPool(numberOfThreads: threads)
        pendingLimit = threads + waiting
        pool.start()
    }

    /// Returns the threads for reading this many bytes.
    package static func forSize(_ bytes: Int) -> FileWork { bytes <= smallLimit ? small : large }

    /// - Throws: a 503 ``Problem`` if too much work waits already, or a child process cannot run.
    package func run<Value: Sendable>(_ work: @escaping @Sendable () throws -> Value) async throws -> Value {
        let count = pending.add(1, ordering: .relaxed).newValue
        defer { pending.subtract(1, ordering: .relaxed) }
        guard count <= pendingLimit else {
            throw Problem.unavailable("The server is busy with other \(subject). Try again in a minute.")
        }
        do {
            return try await pool.runIfActive(work)
        } catch let failure as ChildProcess.StartFailure {
            throw Problem.unavailable("The server cannot read \(subject) at present: \(failure.reason).")
        }
    }
}
