import ChildProcesses
import Foundation

extension ChildProcess {
    /// Starts `command` with standard output and standard error appended to `logFile`.
    static func start(_ command: [String], logFile: String) async throws -> ChildProcess {
        let log = open(logFile, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0o600)
        guard log >= 0 else {
            throw CommandFailure(.failed, "\(logFile) cannot be opened: \(String(cString: strerror(errno)))")
        }
        defer { close(log) }
        do {
            return try await start(command, in: .inherited, output: log)
        } catch let failure as StartFailure {
            throw CommandFailure(.failed, "\(command[0]) cannot be started: \(failure.reason)")
        }
    }

    /// How the process ended, as "exited with status 1"; nil while it runs.
    var ending: String? {
        guard let status else { return nil }
        let signal = status & 0x7F
        return signal == 0 ? "exited with status \((status >> 8) & 0xFF)" : "was killed by signal \(signal)"
    }

    static func readPID(_ file: String) -> pid_t? {
        (try? String(contentsOfFile: file, encoding: .utf8)).flatMap { pid_t($0.trimmingCharacters(in: .newlines)) }
    }

    /// Whether process `pid` is running with this argument. A stale pid may belong to an unrelated process.
    static func isRunning(_ pid: pid_t, withArgument argument: String) -> Bool {
        guard let bytes = try? FileHandle(forReadingAtPath: "/proc/\(pid)/cmdline")?.readToEnd() else { return false }
        return bytes.split(separator: 0).contains(Data(argument.utf8))
    }
}
