import CSpawn
import Foundation
import Synchronization

/// Runs another program, which receives SIGINT if the task is cancelled or this process dies.
package enum ChildProgram {
    /// The path under which the child can open the file or folder that it inherits.
    package static let inheritedPath = "/proc/self/fd/\(SPAWN_DIRECTORY_DESCRIPTOR)"

    /// Returns the program's wait status, or -1 if no process was created.
    /// - Parameter output: receives standard output and standard error.
    package static func run(
        _ command: [String], as owner: (user: uid_t, group: gid_t) = (geteuid(), getegid()), niceness: Int32? = nil,
        inheriting file: Int32, output: Int32
    ) async -> Int32 {
        let child = Mutex<(id: pid_t, isCancelled: Bool)>((-1, false))
        return await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                Thread.detachNewThread {
                    // On Linux this affects only the calling thread and its children.
                    if let niceness { _ = nice(niceness) }
                    let process = child.withLock { child in
                        if !child.isCancelled { child.id = spawn(command, owner, file, output) }
                        return child.id
                    }
                    var status: Int32 = -1
                    while process > 0, waitpid(process, &status, 0) < 0, errno == EINTR {}
                    child.withLock { $0.id = -1 }
                    continuation.resume(returning: status)
                }
            }
        } onCancel: {
            child.withLock { child in
                child.isCancelled = true
                if child.id > 0 { kill(child.id, SIGINT) }
            }
        }
    }

    private static func spawn(
        _ command: [String], _ owner: (user: uid_t, group: gid_t), _ file: Int32, _ output: Int32
    ) -> pid_t {
        let arguments = command.map { (text: String) in strdup(text) }
        let environment = ["PATH=/usr/bin:/bin", "LC_ALL=C.UTF-8"].map { (text: String) in strdup(text) }
        defer { for text in arguments + environment { free(text) } }
        return spawn_child(arguments + [nil], environment + [nil], owner.user, owner.group, file, output)
    }
}
