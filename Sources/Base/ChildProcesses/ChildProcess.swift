import CSpawn
import Foundation
import Synchronization

/// Another program, which receives a signal if this process dies.
package final class ChildProcess: Sendable {
    package typealias Owner = (user: UInt32, group: UInt32)

    /// What a child shares with this process.
    package enum Context: Sendable {
        /// The same user, folder and environment, in a process group of its own. Its parent-death signal is SIGTERM.
        case inherited
        /// Nothing but one open file or folder, at ``ChildProcess/inheritedPath``. Its parent-death signal is SIGINT.
        case isolated(owner: Owner, file: Int32)
    }

    /// No process was created, or the machine has kept it from its work.
    package struct StartFailure: Error {
        package let reason: String
    }

    private struct State {
        var status: Int32?
        var waiters: [CheckedContinuation<Int32, Never>] = []
    }

    /// The path under which an isolated child can open the file or folder that it inherits.
    package static let inheritedPath = "/proc/self/fd/\(SPAWN_DIRECTORY_DESCRIPTOR)"

    package let pid: Int32
    private let state = Mutex(State())

    private init(pid: pid_t) { self.pid = pid }

    /// The wait status, or nil while the process runs.
    package var status: Int32? { state.withLock { $0.status } }

    /// Starts a program. If it cannot be executed, the process exits with 127 or 126.
    /// - Parameter output: receives standard output and standard error.
    /// - Throws: ``StartFailure``.
    package static func start(
        _ command: [String], in context: Context, niceness: Int32? = nil, output: Int32
    ) async throws -> ChildProcess {
        try await withCheckedThrowingContinuation { continuation in
            // The parent-death signal fires when the spawning thread ends (prctl(2)), so each child has its own.
            Thread.detachNewThread {
                // On Linux this affects only the calling thread and its children.
                if let niceness { _ = nice(niceness) }
                let result = spawn(command, context, output).map(ChildProcess.init)
                continuation.resume(with: result)
                if case .success(let child) = result { child.reap() }
            }
        }
    }

    /// Runs an isolated program, which receives SIGINT if the task is cancelled.
    /// - Returns: its wait status, or -1 if no process was created.
    package static func run(
        _ command: [String], as owner: Owner = (geteuid(), getegid()), niceness: Int32? = nil, inheriting file: Int32,
        output: Int32
    ) async -> Int32 {
        let context = Context.isolated(owner: owner, file: file)
        guard !Task.isCancelled, let child = try? await start(command, in: context, niceness: niceness, output: output)
        else { return -1 }
        return await withTaskCancellationHandler {
            await child.wait()
        } onCancel: {
            child.send(SIGINT)
        }
    }

    /// Runs an isolated program and blocks the thread until it ends. The program is killed after the time limit.
    /// - Returns: its wait status, or -1 if no process was created.
    static func runBlocking(_ command: [String], inheriting file: Int32, output: Int32, seconds: Int) -> Int32 {
        let context = Context.isolated(owner: (geteuid(), getegid()), file: file)
        guard case .success(let pid) = spawn(command, context, output) else { return -1 }
        let child = ChildProcess(pid: pid)
        DispatchQueue.global().asyncAfter(deadline: .now() + .seconds(seconds)) { child.send(SIGKILL) }
        child.reap()
        return child.status ?? -1
    }

    /// Returns the wait status once the process has ended, even if the task is cancelled.
    package func wait() async -> Int32 {
        await withCheckedContinuation { continuation in
            state.withLock { state in
                guard let status = state.status else { return state.waiters.append(continuation) }
                continuation.resume(returning: status)
            }
        }
    }

    /// Sends a signal, unless the process has ended.
    package func send(_ signal: Int32, toGroup: Bool = false) {
        state.withLock { state in
            if state.status == nil { kill(toGroup ? -pid : pid, signal) }
        }
    }

    /// Blocks until the process ends. Its id is released only under the lock, so no signal can reach a stranger.
    private func reap() {
        var information = siginfo_t()
        while waitid(P_PID, id_t(pid), &information, WEXITED | WNOWAIT) < 0, errno == EINTR {}
        state.withLock { state in
            var status: Int32 = -1
            waitpid(pid, &status, WNOHANG)
            for waiter in state.waiters { waiter.resume(returning: status) }
            state = State(status: status)
        }
    }

    /// Another user may have no access to the folder of this process.
    private static func temporaryFolder(in context: Context) -> String {
        guard case .isolated(let owner, _) = context, owner.user == geteuid() else { return "/tmp" }
        return FileManager.default.temporaryDirectory.path
    }

    private static func spawn(_ command: [String], _ context: Context, _ output: Int32) -> Result<pid_t, StartFailure> {
        let arguments = command.map { (text: String) in strdup(text) } + [nil]
        let variables = ["PATH=/usr/bin:/bin", "LC_ALL=C.UTF-8", "TMPDIR=\(temporaryFolder(in: context))"]
        let environment = variables.map { (text: String) in strdup(text) } + [nil]
        defer { for text in arguments + environment { free(text) } }
        let pid: pid_t
        switch context {
        case .inherited: pid = start_child(arguments, output, SIGTERM, nil)
        case .isolated(let owner, let file):
            pid = environment.withUnsafeBufferPointer {
                var isolation = child_isolation(
                    environment: $0.baseAddress, user: owner.user, group: owner.group, file: file)
                return start_child(arguments, output, SIGINT, &isolation)
            }
        }
        return pid > 0 ? .success(pid) : .failure(StartFailure(reason: String(cString: strerror(errno))))
    }
}
