import Foundation
import NIOCore
import NIOPosix
import OperatorCommands
import Testing

@Suite struct DevSupervisionTests {
    private let folder = ScratchFolder()

    private func append(_ text: String) throws {
        let handle = try #require(FileHandle(forWritingAtPath: folder["n1.log"]))
        try handle.seekToEnd()
        try handle.write(contentsOf: Data(text.utf8))
    }

    @Test func `five short runs in a row are a crash loop, and a long run resets the count`() {
        var policy = RestartPolicy()
        let decisions = [1, 1, 1, 1, 10, 9, 0, 1, 1, 1].map { policy.shouldRestart(afterRunOf: .seconds($0)) }
        #expect(decisions == Array(repeating: true, count: 9) + [false])
    }

    @Test func `a restart waits two seconds, unless the environment names a valid delay`() throws {
        #expect(try RestartPolicy.delay(in: [:]) == .seconds(2))
        #expect(try RestartPolicy.delay(in: ["TANDEM_RESTART_MILLISECONDS": "250"]) == .milliseconds(250))
        for text in ["-1", "60001", "2s", ""] {
            #expect(throws: CommandFailure.self) { try RestartPolicy.delay(in: ["TANDEM_RESTART_MILLISECONDS": text]) }
        }
    }

    @Test func `an excerpt has the last lines of this run only, without control characters`() throws {
        try folder.create("n1.log", "an earlier run\n")
        let log = ChildLog(file: folder["n1.log"])
        #expect(log.excerpt().hasPrefix("It wrote nothing"))
        try append((1...30).map { "line \($0)\n" }.joined() + "\u{1B}[2Jlast")
        #expect(log.lines().first == "line 1")
        let lines = log.excerpt().split(separator: "\n").dropFirst()
        #expect(lines.count == 20 && lines.first == "  line 12" && lines.last == "  ?[2Jlast")
    }

    @Test func `a large log is rotated before a run`() throws {
        try folder.create("n1.log", String(repeating: "x", count: Int(ChildLog.rotationBytes) + 1))
        let log = ChildLog(file: folder["n1.log"])
        #expect(try folder.read("n1.log.1").utf8.count > ChildLog.rotationBytes)
        try folder.create("n1.log", "new\n")
        #expect(log.lines() == ["new"])
    }

    @Test func `a port in use is reported with its purpose`() async throws {
        let server = try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .bind(host: "127.0.0.1", port: 0).get()
        let port = try #require(server.localAddress?.port)
        let text = failure { try PortCheck.require(port, for: "the web app") }
        try await server.close()
        #expect(text.hasPrefix("Port \(port), needed for the web app, is in use."))
    }
}
