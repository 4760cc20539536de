import ChildProcesses
import Foundation

/// Runs one child process, and restarts it when it exits.
actor ProcessSupervisor {
    /// The time between SIGTERM and SIGKILL. A node limits its own shutdown to 20 s.
    static let stopTimeout: Duration = .seconds(25)

    private enum Phase {
        case stopped
        case running(ChildProcess, since: ContinuousClock.Instant)
        case restarting(at: ContinuousClock.Instant)
        case abandoned
    }

    let name: String
    private let command: [String]
    private let pidFile: String
    private var phase = Phase.stopped
    private var policy = RestartPolicy()
    /// Until the process has been ready once, an exit is an error and no reason for a restart.
    private var hasBeenReady = false
    private(set) var log: ChildLog

    init(name: String, program: String, layout: DevLayout, testClock: Bool) {
        let command = [program, "--config", layout.configurationFile(name)] + (testClock ? ["--test-clock"] : [])
        self.init(name: name, command: command, layout: layout)
    }

    init(name: String, command: [String], layout: DevLayout) {
        self.name = name
        self.command = command
        pidFile = layout.pidFile(name)
        log = ChildLog(file: layout.logFile(name))
    }

    /// Whether the process was given up after a crash loop.
    var isAbandoned: Bool { if case .abandoned = phase { true } else { false } }

    func start() async throws {
        log = ChildLog(file: log.file)
        let process = try await ChildProcess.start(command, logFile: log.file)
        phase = .running(process, since: .now)
        try "\(process.pid)\n".write(toFile: pidFile, atomically: true, encoding: .utf8)
    }

    func markReady() { hasBeenReady = true }

    /// Handles an exit or a restart that is due. Throws if the process exited before it was ever ready.
    func poll(restartDelay: Duration) async throws {
        switch phase {
        case .running(let process, let since):
            guard let ending = process.ending else { return }
            phase = .stopped
            unlink(pidFile)
            guard hasBeenReady else {
                throw CommandFailure(.failed, "\(name) \(ending) before it was ready. \(log.excerpt())")
            }
            if policy.shouldRestart(afterRunOf: .now - since) {
                phase = .restarting(at: .now + restartDelay)
                Console.complain("\(name) \(ending); restarting it in \(restartDelay). See \(log.file)")
            } else {
                phase = .abandoned
                Console.complain(
                    "\(name) \(ending). It ended \(RestartPolicy.shortRunLimit) times in a row within "
                        + "\(RestartPolicy.shortRun) of starting, and is not restarted again. \(log.excerpt())")
            }
        case .restarting(let time) where time <= .now:
            try await start()
        case .stopped, .restarting, .abandoned:
            break
        }
    }

    /// Stops the process and waits for it, even if the calling task is cancelled.
    /// - Parameter isUrgent: returns true to kill the process without waiting any longer.
    func stop(isUrgent: @escaping @Sendable () -> Bool = { false }) async {
        let previous = phase
        phase = .stopped
        hasBeenReady = false
        guard case .running(let process, _) = previous else { return }
        process.send(SIGTERM)
        let wait = Task { [name] in
            var deadline: ContinuousClock.Instant? = .now + Self.stopTimeout
            while process.status == nil {
                if let time = deadline, time <= .now || isUrgent() {
                    Console.complain("\(name) has not stopped yet, and is killed.")
                    process.send(SIGKILL, toGroup: true)
                    deadline = nil
                }
                try? await Task.sleep(for: .milliseconds(10))
            }
        }
        await wait.value
        unlink(pidFile)
    }
}
