import Glibc
public import NodeLog

/// The data directory of a node on the machine's own file system.
///
/// Used by one thread at a time; a second one for snapshots opens a disk of its own on the same folder.
public final class POSIXDisk: Disk {
    /// A lack of file descriptors is waited out for a minute, in steps of 50 ms.
    private static let openAttempts = 1_200
    private static let openPauseMicroseconds: UInt32 = 50_000

    private let root: String
    private var lockDescriptor: Int32 = -1

    /// - Parameter root: the data directory; it is made if it is not there, its parent is not.
    public init(root: String) throws(DiskError) {
        self.root = root
        guard mkdir(root, 0o700) == 0 || errno == EEXIST else { throw Self.error("making", root) }
    }

    /// Durably creates a data directory that only its owner can enter, and any missing parents.
    static func createRoot(_ path: String, mode: mode_t = 0o700) throws(DiskError) {
        guard access(path, F_OK) != 0 else { return }
        let parents = path.split(separator: "/").dropLast().joined(separator: "/")
        let parent = path.hasPrefix("/") ? "/" + parents : parents.isEmpty ? "." : parents
        if parent != path { try createRoot(parent, mode: 0o755) }
        guard mkdir(path, mode) == 0 || errno == EEXIST else { throw error("making", path) }
        try POSIXDisk(root: parent).syncDirectory("")
    }

    deinit {
        guard lockDescriptor >= 0 else { return }
        // Closing is not enough: a child process that is starting has a copy of the descriptor, which keeps the lock.
        flock(lockDescriptor, LOCK_UN)
        Glibc.close(lockDescriptor)
    }

    public func open(_ path: String, creating: Bool) throws(DiskError) -> any DiskFile {
        let flags = O_RDWR | O_CLOEXEC | (creating ? O_CREAT : 0)
        let descriptor = openDescriptor(path, flags)
        guard descriptor >= 0 else { throw Self.error("opening", path) }
        return POSIXFile(descriptor: descriptor, path: path, fullPath: full(path))
    }

    public func createDirectory(_ path: String) throws(DiskError) {
        guard mkdir(full(path), 0o700) == 0 || errno == EEXIST else { throw Self.error("making", path) }
    }

    public func list(_ path: String) throws(DiskError) -> [String] {
        guard let directory = Self.waitingForDescriptor({ opendir(full(path)) }) else {
            if errno == ENOENT { return [] }
            throw Self.error("listing", path)
        }
        defer { closedir(directory) }
        var names: [String] = []
        errno = 0
        while let entry = readdir(directory) {
            let name = withUnsafeBytes(of: &entry.pointee.d_name) { raw in
                String(decoding: raw.prefix { $0 != 0 }, as: UTF8.self)
            }
            if name != ".", name != ".." { names.append(name) }
            errno = 0
        }
        guard errno == 0 else { throw Self.error("listing", path) }
        return names.sorted()
    }

    public func rename(_ path: String, to newPath: String) throws(DiskError) {
        guard Glibc.rename(full(path), full(newPath)) == 0 else { throw Self.error("renaming", path) }
    }

    public func remove(_ path: String) throws(DiskError) {
        guard unlink(full(path)) == 0 else { throw Self.error("removing", path) }
    }

    public func syncDirectory(_ path: String) throws(DiskError) {
        let descriptor = openDescriptor(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        guard descriptor >= 0 else { throw Self.error("opening", path) }
        defer { Glibc.close(descriptor) }
        guard fsync(descriptor) == 0 else { throw Self.syncError(full(path)) }
    }

    public func freeBytes() throws(DiskError) -> UInt64 {
        var status = statvfs()
        guard statvfs(root, &status) == 0 else { throw Self.error("measuring", root) }
        return UInt64(status.f_bavail).multipliedReportingOverflow(by: UInt64(status.f_frsize)).partialValue
    }

    public func lock(_ path: String) throws(DiskError) {
        guard lockDescriptor < 0 else { return }
        let descriptor = openDescriptor(path, O_RDWR | O_CREAT | O_CLOEXEC)
        guard descriptor >= 0 else { throw Self.error("opening", path) }
        guard flock(descriptor, LOCK_EX | LOCK_NB) == 0 else {
            let isHeld = errno == EWOULDBLOCK
            let error = Self.error("locking", path)
            Glibc.close(descriptor)
            throw isHeld ? .locked(path) : error
        }
        lockDescriptor = descriptor
    }

    private func full(_ path: String) -> String { path.isEmpty ? root : "\(root)/\(path)" }

    private func openDescriptor(_ path: String, _ flags: Int32) -> Int32 {
        Self.waitingForDescriptor {
            let descriptor = Glibc.open(full(path), flags, 0o600)
            return descriptor >= 0 ? descriptor : nil
        } ?? -1
    }

    /// Repeats `open` while the process or the machine has no free descriptor, which is not a fault of the disk.
    private static func waitingForDescriptor<Handle>(_ open: () -> Handle?) -> Handle? {
        for _ in 1..<openAttempts {
            if let handle = open() { return handle }
            guard errno == EMFILE || errno == ENFILE else { return nil }
            usleep(openPauseMicroseconds)
        }
        return open()
    }

    /// The error of a sync that has just failed. It is never `full`, because a sync must not be retried.
    static func syncError(_ path: String) -> DiskError {
        let code = errno
        let advice: String =
            switch code {
            case ENOSPC, EDQUOT: "free space or raise the quota"
            case EINVAL, ENOTSUP: "this file system cannot sync it; use a local one such as ext4 or XFS"
            default: "check the disk and the kernel's log"
            }
        return .failedSync(path, reason: "\(String(cString: strerror(code))) (\(advice))")
    }

    /// Converts the `errno` of the last call.
    static func error(_ operation: String, _ path: String) -> DiskError {
        let code = errno
        if code == ENOSPC || code == EDQUOT { return .full(path) }
        if code == ENOENT { return .notFound(path) }
        return .failed(operation: operation, path: path, reason: String(cString: strerror(code)))
    }
}
