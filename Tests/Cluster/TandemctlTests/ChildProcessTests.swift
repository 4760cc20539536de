import ChildProcesses
import Foundation
import Testing

@Suite struct ChildProcessTests {
    private let null = FileHandle(forUpdatingAtPath: "/dev/null")

    /// Uses a file, because the children of other tests would inherit a pipe and keep it open.
    private func output(of command: [String], in context: ChildProcess.Context) async throws -> (Int32, String) {
        let url = FileManager.default.temporaryDirectory.appending(path: "tandem-child-\(UUID().uuidString)")
        try Data().write(to: url)
        defer { try? FileManager.default.removeItem(at: url) }
        let file = try FileHandle(forWritingTo: url)
        let status = try await ChildProcess.start(command, in: context, output: file.fileDescriptor).wait()
        try file.close()
        return (status >> 8, try String(contentsOf: url, encoding: .utf8))
    }

    @Test func `an isolated child has only its file and a fixed environment`() async throws {
        let file = try #require(null).fileDescriptor
        let script = "pwd; echo $PATH $HOME; readlink \(ChildProcess.inheritedPath); exit 4"
        let context = ChildProcess.Context.isolated(owner: (geteuid(), getegid()), file: file)
        #expect(try await output(of: ["/bin/sh", "-c", script], in: context) == (4, "/\n/usr/bin:/bin\n/dev/null\n"))
    }

    @Test func `a program that is missing says so in its output`() async throws {
        let expected = "failed to execute no-such-program: No such file or directory\n"
        #expect(try await output(of: ["no-such-program"], in: .inherited) == (127, expected))
    }

    @Test func `a signal right after the start is not lost`() async throws {
        let child = try await ChildProcess.start(
            ["sleep", "900"], in: .inherited, output: #require(null).fileDescriptor)
        child.send(SIGTERM, toGroup: true)
        #expect(await child.wait() == SIGTERM)
        #expect(child.status == SIGTERM)
    }

    @Test func `cancelling a run interrupts the child`() async throws {
        let file = try #require(null).fileDescriptor
        let run = Task { await ChildProcess.run(["/bin/sleep", "900"], inheriting: file, output: file) }
        try await Task.sleep(for: .milliseconds(50))
        run.cancel()
        #expect([SIGINT, -1].contains(await run.value))
    }
}
