import AppCore
import Foundation
import Synchronization

/// A file without a name, so that neither a crash nor an erasure leaves its content behind.
final class TemporaryFile: Sendable {
    private static let budget = TransferBudget(total: 12 << 30, perClient: 8 << 30)
    private static let reservationSize = 32 << 20

    let handle: FileHandle
    private let owner: String
    private let state = Mutex<(size: Int, reservations: [TransferBudget.Reservation])>((0, []))
    private let copy = Mutex<TransferBudget.Reservation?>(nil)

    var path: String { "/proc/self/fd/\(handle.fileDescriptor)" }
    var size: Int { state.withLock { $0.size } }

    init(for owner: String) throws {
        let name = FileManager.default.temporaryDirectory.appending(path: "tandem-import-\(UUID())").path
        let descriptor = open(name, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { throw Self.unwritable }
        unlink(name)
        handle = FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
        self.owner = owner
    }

    func append(_ bytes: [UInt8]) throws {
        try state.withLock { state in
            while state.reservations.count * Self.reservationSize < state.size + bytes.count {
                state.reservations.append(try Self.budget.reserve(Self.reservationSize, for: owner))
            }
            do { try handle.write(contentsOf: bytes) } catch { throw Self.unwritable }
            state.size += bytes.count
        }
    }

    /// Counts a copy of its records in the budget while this file exists. It replaces an earlier size.
    func reserveCopy(of bytes: Int) throws {
        copy.withLock { $0 = nil }
        let reservation = try Self.budget.reserve(bytes, for: owner)
        copy.withLock { $0 = reservation }
    }

    func read(from offset: Int, limit: Int) throws -> [UInt8] {
        var bytes = [UInt8](repeating: 0, count: min(limit, size - offset))
        guard pread(handle.fileDescriptor, &bytes, bytes.count, offset) == bytes.count else {
            throw Problem.unavailable("The server cannot read its temporary file.")
        }
        return bytes
    }

    private static var unwritable: Problem {
        .unavailable("The server's folder for temporary files is full or cannot be written.")
    }
}
