package import Foundation

/// The resources of a process that reads an untrusted file. Sizes are in bytes.
package struct ChildLimits: Sendable {
    /// The largest input that needs no child, if its size bounds the cost of reading it.
    package static let bytesInProcess = 256 << 10

    /// A child ends after this multiple of its processor time, so that a busy machine rarely changes a result.
    private static let elapsedFactor = 4
    private static let niceness: Int32 = 10

    package let memory: Int
    package let processorSeconds: Int
    /// On each file that it writes, and so on its output.
    package let output: Int

    package init(memory: Int, processorSeconds: Int, output: Int) {
        self.memory = memory
        self.processorSeconds = processorSeconds
        self.output = output
    }

    /// Returns a command that runs another package's program within the limits, at the usual priority.
    package func confining(_ command: [String]) -> [String] {
        ["/usr/bin/prlimit", "--data=\(memory)", "--cpu=\(processorSeconds)", "--fsize=\(output)", "--core=0"] + command
    }

    /// Runs another package's program within the limits, with the input at ``ChildProcess/inheritedPath``.
    /// It blocks the thread.
    /// - Returns: the wait status, and the standard output mixed with the standard error.
    package func run(
        _ command: [String], on input: [UInt8]
    ) throws(ChildProcess.StartFailure) -> (status: Int32, output: Data) {
        let source = try ChildProcess.unnamedFile(with: input)
        let result = try ChildProcess.unnamedFile()
        let lowered = ["/usr/bin/nice", "-n", "\(Self.niceness)"] + confining(command)
        let status = wait(for: lowered, reading: source, writing: result)
        do {
            try result.seek(toOffset: 0)
            return (status, try result.read(upToCount: output) ?? Data())
        } catch {
            throw ChildProcess.StartFailure(reason: error.localizedDescription)
        }
    }

    /// Runs a command that applies the limits itself, and returns its wait status.
    func wait(for command: [String], reading source: FileHandle, writing result: FileHandle) -> Int32 {
        withExtendedLifetime((source, result)) {
            ChildProcess.runBlocking(
                command, inheriting: source.fileDescriptor, output: result.fileDescriptor,
                seconds: processorSeconds * Self.elapsedFactor)
        }
    }

    /// Lowers the limits and the priority of the calling process for good.
    func applyToThisProcess() {
        _ = nice(Self.niceness)
        let limits = [(RLIMIT_CPU, processorSeconds), (RLIMIT_DATA, memory), (RLIMIT_FSIZE, output), (RLIMIT_CORE, 0)]
        for (resource, value) in limits {
            var limit = rlimit(rlim_cur: rlim_t(value), rlim_max: rlim_t(value))
            // It fails only if the present limit is lower.
            setrlimit(__rlimit_resource_t(resource.rawValue), &limit)
        }
    }
}
