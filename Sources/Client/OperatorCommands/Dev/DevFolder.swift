import ChildProcesses
import Foundation

/// The folder of a development stack, locked against a second `tandemctl dev`.
struct DevFolder: Sendable {
    /// An absolute path without symbolic links.
    let path: String
    /// `dev.pid`. The kernel releases its lock when this process ends, however it ends.
    private let lock: FileHandle

    private var dataDirectory: String { path + "/data" }
    private var stateFile: String { dataDirectory + "/dev.json" }

    /// Creates the folder if it is missing, and locks it.
    init(locking directory: String) throws {
        do {
            try FileManager.default.createDirectory(atPath: directory, withIntermediateDirectories: true)
        } catch {
            throw CommandFailure(.failed, "The folder \(directory) cannot be created: \(error.localizedDescription)")
        }
        path = URL(filePath: directory).resolvingSymlinksInPath().path
        let descriptor = open(path + "/dev.pid", O_RDWR | O_CREAT | O_CLOEXEC, 0o644)
        guard descriptor >= 0 else {
            throw CommandFailure(.failed, "The folder \(path) is not writable: \(String(cString: strerror(errno)))")
        }
        lock = FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
        guard flock(descriptor, LOCK_EX | LOCK_NB) == 0 else {
            let owner = ChildProcess.readPID(path + "/dev.pid").map { " (process \($0))" } ?? ""
            throw CommandFailure(
                .failed, "Another tandemctl dev\(owner) is running in \(path). Stop it, or use another --dir.")
        }
        try lock.truncate(atOffset: 0)
        try lock.write(contentsOf: Data("\(getpid())\n".utf8))
    }

    /// Empties `dev.pid` instead of removing it: a new file would be a second, independent lock.
    func unlock() {
        try? lock.truncate(atOffset: 0)
        try? lock.close()
    }

    /// Returns nil if the folder has no data yet.
    func readState() throws -> DevState? {
        guard let bytes = FileManager.default.contents(atPath: stateFile) else { return stateOfUnmanagedNodes() }
        guard let state = try? JSONDecoder().decode(DevState.self, from: bytes),
            DevLayout.nodeCounts.contains(state.nodes)
        else {
            throw CommandFailure(
                .failed, "\(stateFile) is damaged. Restore it, or delete \(path) to start again. Nothing was started.")
        }
        return state
    }

    func write(_ state: DevState) throws {
        try FileManager.default.createDirectory(atPath: dataDirectory, withIntermediateDirectories: true)
        try PrivateFile.replace(stateFile, with: Array(try JSONEncoder().encode(state)))
    }

    /// Adopts the data of nodes that ran with `cluster-config/three-nodes`, as in earlier releases of `make run`.
    private func stateOfUnmanagedNodes() -> DevState? {
        guard FileManager.default.fileExists(atPath: dataDirectory + "/n1") else { return nil }
        return DevState(nodes: 3, sample: .pending)
    }
}
